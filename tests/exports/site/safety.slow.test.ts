// Blacked-out words and text that nobody has cleared stay off the site, whatever the options of an import.
import fs from 'node:fs';
import path from 'node:path';
import { deflateSync } from 'node:zlib';
import { createCanvas } from '@napi-rs/canvas';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { chanceOf } from '#fixtures/chance.ts';
import { content, onePage } from '#fixtures/hostile/raw-pdf.ts';
import { openPreview } from '#pipeline/jobs/reextract/preview.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import type { GreyImage } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { engines, modelsFor } from '#tests/pipeline/ocr/engines.ts';
import { linesAt, rendered, wholePage, withImage } from '#tests/pipeline/ocr/pictured.ts';
import { emptyFolder } from '../exporting.ts';
import { openImporter } from './importer.ts';
import { everyText, publish, storeWith } from './publishing.ts';

const add = await openImporter();

const item = (year: number, first: string, second: string): string =>
  linesAt(760, [
    'Minutes of the Otterfield Parish Council',
    `Date: 12 March ${year}`,
    'Present: Alma Quill, Bruno Marlow',
    '1. Repair of the roof',
    `The Clerk reported that ${first} had written about the roof of the hall.`,
    `It was resolved that the invoice of ${second} be paid before the summer.`,
    '2. Planning appeal',
  ]);
/** The image has a box over the first name. */
const appeal = `${item(2022, 'Thackeray', 'Winslow')} ${linesAt(600, ['Zebrowski'])} ${linesAt(600, ['has appealed.'], 130)}`;
const blackedOut = await rendered(`${appeal} 57 596 60 15 re f`);
const searchable = withImage(`${wholePage} 3 Tr ${appeal}`, blackedOut);
const stamped = withImage(
  `${wholePage} ${linesAt(820, ['Copy made by the county archive'])}`,
  await rendered(item(2023, 'Pemberton', 'Radcliffe')),
);
const pasted = withImage(
  `${item(2024, 'Hargreaves', 'Lockwood')} q 595 0 0 80 0 520 cm /Im Do Q ${linesAt(480, ['The meeting ended.'])}`,
  await rendered(linesAt(810, ['Resolved that the appeal of Sutcliffe be opposed.']), 200, 80),
);

function scanOf(entries: string, data: Uint8Array): Uint8Array {
  const image = { entries: `/Subtype /Image /ColorSpace ${entries}`, data };
  return onePage(content(`${wholePage} 3 Tr ${appeal}`), [image], { resources: '/XObject << /Im 6 0 R >>' });
}

/** Black and white, with `factor` times the resolution. */
function enlarged({ width, height, pixels }: GreyImage, factor: number): Uint8Array {
  const rowBytes = Math.ceil((width * factor) / 8);
  const bits = new Uint8Array(rowBytes * height * factor).fill(255);
  for (const [at, grey] of pixels.entries())
    for (let i = 0; grey < 128 && i < factor * factor; i++) {
      const [x, y] = [(at % width) * factor + (i % factor), Math.floor(at / width) * factor + Math.floor(i / factor)];
      const byte = y * rowBytes + (x >> 3);
      bits[byte] = (bits[byte] ?? 0) & ~(128 >> (x & 7));
    }
  const size = `/Width ${width * factor} /Height ${height * factor}`;
  return scanOf(`/DeviceGray ${size} /BitsPerComponent 1 /Filter /FlateDecode`, deflateSync(bits));
}

const jpeg = (data: Uint8Array): Uint8Array =>
  scanOf('/DeviceRGB /Width 600 /Height 850 /BitsPerComponent 8 /Filter /DCTDecode', data);

function whiteJpeg(): Uint8Array {
  const canvas = createCanvas(600, 850);
  const context = canvas.getContext('2d');
  context.fillStyle = 'white';
  context.fillRect(0, 0, 600, 850);
  return canvas.encodeSync('jpeg');
}

async function siteOf(store: Store, out = emptyFolder(), unreviewed = false): Promise<string> {
  await publish(store, out, { unreviewed });
  return fs.existsSync(out) ? everyText(out).toLowerCase() : '';
}

describe('a name that is blacked out in a searchable scan', () => {
  it('is found in an image of 62 megapixels, and the rest is published', async () => {
    const store = await storeWith();
    const { record, text } = await add(store, enlarged(blackedOut, 4)).extract();
    expect([record.extraction.pages[0]?.unchecked, text.includes('Zebrowski')]).toEqual([undefined, false]);
    expect(await siteOf(store, emptyFolder(), true)).toContain('thackeray');
  });

  it.each<[string, string, () => Uint8Array, Partial<Configuration>]>([
    ['without OCR', 'ocr-off', () => searchable, { ocr: 'never' }],
    ['over the limit', 'too-large', () => searchable, { ocrLimits: { imageMegapixels: 1 } }],
    [
      'over the limit of forced OCR',
      'too-large',
      () => searchable,
      { ocr: 'force', ocrLimits: { imageMegapixels: 1 } },
    ],
    ['with a damaged image', 'not-rendered', () => jpeg(Buffer.from('not a JPEG')), {}],
    ['with a damaged image and forced OCR', 'not-rendered', () => jpeg(Buffer.from('not a JPEG')), { ocr: 'force' }],
    ['with an image that shows none of the text', 'misaligned', () => jpeg(whiteJpeg()), {}],
  ])('withholds its page %s, even if it is cleared', async (_, cause, pdf, options) => {
    const store = await storeWith();
    const { extract, correct } = add(store, pdf());
    expect((await extract(options)).record.extraction.pages[0]?.unchecked).toBe(cause);
    await correct({ op: 'clear' });
    const report = await publish(store, emptyFolder(), { unreviewed: true });
    expect(report).toMatchObject({ published: 0, leftOut: [{ reason: 'not-cleared', unchecked: true }] });
  });

  it('can be masked, and the page then released', async () => {
    const store = await storeWith();
    const { extract, correct } = add(store, searchable);
    await extract({ ocr: 'never' });
    await correct({ op: 'mask', selection: { quote: 'Zebrowski' } });
    await correct({ op: 'release', page: 1 });
    await correct({ op: 'clear' });
    const site = await siteOf(store);
    expect([site.includes('thackeray'), site.includes('zebrowski')]).toEqual([true, false]);
  });
});

describe.each(
  engines.flatMap((engine) => [
    [engine, 'a stamped scan', stamped, 'Pemberton'] as const,
    [engine, 'a pasted picture', pasted, 'Sutcliffe'] as const,
  ]),
)('when %s adds the text of %s', (engine, _, pdf, name) => {
  beforeAll(() => void vi.stubEnv('MINUTEBOOK_OCR_MODELS', modelsFor(engine)));
  afterAll(() => void vi.unstubAllEnvs());
  const whole = { from: { page: 1, side: 0, y: 0 }, to: null };
  const unpublished = { document: false, passages: [], emptyPages: [] };
  it.each([
    ['a clearance', null],
    ['a clearance of 0.5.0', { formatVersion: '1.1.0', changes: [{ op: 'clear', ...whole, unpublished }] }],
    ['a review of 0.3.0', { formatVersion: '1.0.0', changes: [{ op: 'review', ...whole, facts: [], closed: [] }] }],
  ])('%s lapses, and holds again for the earlier text', async (_, stored) => {
    const store = await storeWith();
    const { id, extract, correct } = add(store, pdf);
    await extract({ ocr: 'never' });
    const data = { author: 'Zelda', time: '2024-04-01T10:00:00Z', ...stored };
    if (stored) await appendInput(store, id, () => ({ kind: 'correction', at: whole.from, data }));
    else await correct({ op: 'clear' });
    expect(isCleared((await extract()).record)).toBe(true);
    // `reextract` previews its changes in such a store.
    const preview = await openPreview(store);
    await preview.fetch(id);
    const previewed = await add(preview.store, pdf).extract({}).finally(preview.close);
    expect(isCleared(previewed.record)).toBe(false);
    const { record, text } = await extract({});
    expect(isCleared(record)).toBe(false);
    expect(record.review?.newText?.map(({ start, end }) => text.slice(start, end)).join(' ')).toContain(name);
    expect(isCleared((await extract({ ocr: 'never', split: false })).record)).toBe(true);
  });
});

const optionSets: Partial<Configuration>[] = [
  {},
  { ocr: 'never' },
  { ocr: 'force' },
  { ocr: 'never', tagger: false },
  { ocrLimits: { imageMegapixels: 1 }, split: false },
];
const documents = [
  { pdf: searchable, names: ['Thackeray', 'Winslow', 'Zebrowski'] },
  { pdf: stamped, names: ['Pemberton', 'Radcliffe'] },
  { pdf: pasted, names: ['Hargreaves', 'Lockwood', 'Sutcliffe'] },
];

it.each([1, 2, 3])('the site has no name that is masked or was not public at clearance (seed %i)', async (seed) => {
  const random = chanceOf(seed);
  const [store, out, preview] = [await storeWith(), path.join(emptyFolder(), 'site'), path.join(emptyFolder(), 'site')];
  const states = await Array.fromAsync(documents, async ({ pdf, names }) => {
    const document = add(store, pdf);
    const { text } = await document.extract(random.pick(optionSets));
    return { ...document, names, text, seen: [] as string[], masks: new Map<string, number>() };
  });
  const steps: string[] = [];
  let published = 0;
  for (let round = 0; round < 10; round++) {
    const cleared = [];
    for (const state of states) {
      const { id, names, masks, correct } = state;
      const step = random.pick([
        'extract',
        'extract',
        'mask',
        'unmask',
        'release',
        'clear',
        'clear',
        'review',
      ] as const);
      const [name, options] = [random.pick(names), random.pick(optionSets)];
      steps.push(`${id.slice(0, 4)} ${step} ${step === 'extract' ? JSON.stringify(options) : name}`);
      const number = masks.get(name);
      if (step === 'extract') state.text = (await state.extract(options)).text;
      else if (step === 'mask' && !number && state.text.includes(name)) {
        const { undoable } = await correct({ op: 'mask', selection: { quote: name }, everywhere: random.maybe(0.5) });
        masks.set(name, undoable ?? 0);
      } else if (step === 'unmask' && number) {
        await correct({ op: 'undo', number });
        masks.delete(name);
      } else if (step === 'release') await correct({ op: 'release', page: 1 }).catch(expectNothingToRelease);
      else if (step === 'clear' || step === 'review') {
        await correct(step === 'review' ? { op: step, clear: true } : { op: step });
        cleared.push(state);
      }
    }
    const all = cleared.length > 0 ? await siteOf(store, preview, true) : '';
    for (const state of cleared) state.seen = state.names.filter((name) => all.includes(name.toLowerCase()));
    const site = await siteOf(store, out);
    for (const { names, seen, masks } of states) {
      const shown = names.filter((name) => site.includes(name.toLowerCase()));
      published += shown.length;
      expect(
        shown.filter((name) => masks.has(name) || !seen.includes(name)),
        steps.join('\n'),
      ).toEqual([]);
    }
  }
  expect(published).toBeGreaterThan(0);
});

function expectNothingToRelease(error: Error): void {
  expect(error.message).toContain('is not withheld as unchecked');
}
