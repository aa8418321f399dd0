// Redacted, stamped, faxed and blank scans, and pasted pictures, through real reader and OCR processes.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { pageIssues } from '#extractors/validation/page-checks.ts';
import { pageReading, pipeline } from '#pipeline/pipeline.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { type OcrPool, openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { type GreyImage, turned } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import type { Context } from '#pipeline/stages/stage.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { describeBuild } from '#pipeline/system/config/build.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import type { AutoEngine } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { engines, modelsFor } from './engines.ts';
import { faxed, linesAt, rendered, wholePage, withImage } from './pictured.ts';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-pictures-test-'));
let readers: Awaited<ReturnType<typeof openReaderPool>>;
let pool: OcrPool;
beforeAll(async () => {
  [readers, pool] = [await openReaderPool({ size: 1 }), await openOcrPool({ size: 1 })];
});
afterAll(async () => {
  await Promise.all([readers.close(), pool.close()]);
  fs.rmSync(folder, { recursive: true, force: true });
});

async function read(pdf: Uint8Array, engine: AutoEngine = 'tesseract.js') {
  vi.stubEnv('MINUTEBOOK_OCR_MODELS', modelsFor(engine));
  const sha256 = hash('sha256', pdf);
  const original = { path: path.join(folder, sha256), name: 'minutes.pdf', sha256, size: pdf.length };
  fs.writeFileSync(original.path, pdf);
  const configuration = { ...defaultConfiguration, ocrLanguages: ['eng' as const] };
  const store = openMemoryStore();
  const result = { ranOcr: false, ranPaddle: false, cached: '' };
  const context: Context = {
    store,
    build: describeBuild(pipeline.stages, configuration),
    configuration,
    signal: new AbortController().signal,
    read: (file, signal) => readers.read(file, signal),
    recognise(request, signal) {
      result.ranOcr ||= request.inspection === undefined;
      result.ranPaddle ||= request.paddle === true;
      return pool.recognise(request, signal);
    },
    note: () => undefined,
  };
  const { content } = await pageReading.run(original, context, () => undefined);
  for await (const { key } of store.list('')) result.cached += gunzipSync((await store.get(key)) ?? '').toString();
  const layout = layOut(content);
  const issues = pageIssues(layout, content.info).map(({ code, severity }) => `${severity} ${code}`);
  const marked = content.pages.flatMap(({ words }) => words.filter((word) => word.underMarker).map(({ text }) => text));
  return { ...result, text: layout.text, issues, marked };
}

const prose = [
  'The Board met in the village hall and approved the agenda of the meeting.',
  'The Clerk reported that the roof of the hall had been repaired in the spring.',
  'It was resolved that the invoice of the builder be paid before the summer.',
  'The members thanked the Clerk for all the work that had been done on it.',
];
const minutes = linesAt(700, prose);
/** The name takes x from 200 to 245, on the baseline 600. */
const appeal = [
  minutes,
  linesAt(600, ['The appeal came from']),
  linesAt(600, ['Zebrowski'], 200),
  linesAt(600, ['of Alder Road.'], 260),
].join('\n');
const overName = '197 596 57 15 re f';

describe('a searchable scan', () => {
  it.each([
    ['a black box', `0 g ${overName}`],
    ['a grey box', `0.6 g ${overName}`],
    ['a white box', `1 g ${overName}`],
    ['a marker stroke', '0.2 G 9 w 1 J 199 603 m 252 604 l S'],
  ])('loses the word under %s that is part of its image, without OCR', async (_, box) => {
    const { text, issues, ranOcr } = await read(
      withImage(`${wholePage} 3 Tr ${appeal}`, await rendered(`${appeal} ${box}`)),
    );
    expect(text).toMatch(/came from\s+of Alder Road/u);
    expect(issues).toContain('warning HIDDEN_TEXT');
    expect(ranOcr).toBe(false);
  });

  it.each([
    ['highlighter', 0.7, []],
    ['a dark marker', 0.47, ['Zebrowski']],
  ])('keeps the word under %s, and notes whether it may be redacted', async (_, grey, expected) => {
    const { text, marked } = await read(
      withImage(`${wholePage} 3 Tr ${appeal}`, await rendered(`${grey} g ${overName} 0 g ${appeal}`)),
    );
    expect([text.includes('Zebrowski'), marked]).toEqual([true, expected]);
  });

  it.each(['', '/Rotate 90'])('withholds the word under correction tape (%s)', async (rotation) => {
    const image = await rendered(`${appeal} 1 g ${overName} 0.82 g ${linesAt(600, ['Zebrowski'], 200)}`);
    expect((await read(withImage(`${wholePage} 3 Tr ${appeal}`, image, rotation))).marked).toEqual(['Zebrowski']);
  });

  it('loses it on a page that is displayed sideways', async () => {
    const image = await rendered(`${appeal} ${overName}`);
    const { text } = await read(withImage(`${appeal} ${wholePage}`, image, '/Rotate 90'));
    expect(text).toMatch(/came from\s+of Alder Road/u);
  });

  it.each([
    [
      'light text on a dark bar',
      `0 g 50 592 400 22 re f 1 g ${linesAt(600, ['The appeal came from'])} ${linesAt(600, ['Zebrowski'], 200)} ${linesAt(600, ['of Alder Road.'], 260)} 0 g ${minutes}`,
      false,
    ],
    ['an image that does not line up with the layer', `1 0 0 1 0 -200 cm ${appeal}`, true],
  ])('keeps its words with %s', async (_, drawing, isUnchecked) => {
    const { text, issues } = await read(withImage(`${wholePage} 3 Tr ${appeal}`, await rendered(drawing)));
    expect(text).toContain('Zebrowski');
    expect(issues.includes('warning HIDDEN_TEXT')).toBe(isUnchecked);
  });
});

it.each(engines)('a Redact annotation over a scan keeps its text out of %s and the caches', async (engine) => {
  const mark = '/Annots [<< /Subtype /Redact /Rect [197 596 254 611] >>]';
  const { text, issues, cached, ranPaddle } = await read(withImage(wholePage, await rendered(appeal), mark), engine);
  expect(ranPaddle).toBe(engine === 'paddle');
  expect(text).toMatch(/came from\s+of Alder Road/u);
  expect(cached).toContain('Alder');
  expect(cached).not.toContain('Zebr');
  expect(issues).toContain('warning HIDDEN_TEXT');
});

describe.each(engines)('%s', (engine) => {
  it.each([
    ['a black box', `0 g ${overName}`],
    ['a marker stroke', '0.2 G 9 w 1 J 199 603 m 252 604 l S'],
  ])('does not read the name under %s that is drawn over a scan', async (_, box) => {
    const { text, cached } = await read(withImage(`${wholePage} ${box}`, await rendered(appeal)), engine);
    expect(text).toContain('Alder Road');
    expect(cached).not.toContain('Zebr');
  });
});

describe('a scan is read although it has', () => {
  const stamp = [
    'This is a copy that was made by the archive of the county from the original in its care and it may be used',
    'if the source is given. It was signed with a key of the archive on the day that is shown in the list of files.',
  ];
  it.each([
    ['a stamp at the top', linesAt(825, stamp, 30)],
    ['a stamp at the bottom', linesAt(40, stamp, 30)],
    ['a stamp along the side', `q 0 1 -1 0 0 0 cm ${linesAt(-20, stamp)} Q`],
    ['a signature block in the middle', linesAt(400, [...stamp, ...stamp], 30)],
  ])('%s', async (_, drawing) => {
    const { text } = await read(withImage(`${wholePage} ${drawing}`, await rendered(minutes)));
    expect(text).toContain('invoice of the builder');
  });
});

describe('a picture in a page of text', () => {
  const page = (image: GreyImage, height = 80): Uint8Array =>
    withImage(
      `${minutes} q 595 0 0 ${height} 0 ${600 - height} cm /Im Do Q ${linesAt(300, ['The meeting ended.'])}`,
      image,
    );
  const decision = linesAt(810, ['Resolved that the lamps be replaced.']);

  it.each([
    ['print', decision, 200],
    ['a screenshot', decision, 96],
  ])('is read in its place if it is %s', async (_, drawing, dpi) => {
    const { text } = await read(page(await rendered(drawing, dpi, 80)));
    expect(text).toMatch(/done on it\.\s+Resolved that the lamps be replaced\.\s+The meeting ended/u);
  });

  const photograph: GreyImage = {
    width: 900,
    height: 400,
    pixels: new Uint8Array(900 * 400).map((_, at) => {
      const [x, y] = [at % 900, Math.floor(at / 900)];
      const grain = hash('md5', `${x >> 2} ${(y + x / 7) >> 2}`, 'buffer')[0] ?? 0;
      return 60 + 50 * Math.sin(x / 70) * Math.cos(y / 45) + grain / 2;
    }),
  };
  const scrawl = Array.from(
    { length: 14 },
    (_, at) => `${150 + 20 * at} 835 ${120 + 22 * at} 770 ${140 + 20 * at} ${795 + (at % 3) * 6} c`,
  );
  it.each<[string, () => Promise<Uint8Array>]>([
    ['a photograph', async () => page(photograph, 260)],
    [
      'a logo',
      async () =>
        page(await rendered('100 775 55 55 re f BT /F1 34 Tf 170 790 Td (Otterfield Council) Tj ET', 200, 80)),
    ],
    [
      'a signature',
      async () =>
        page(await rendered(`110 800 m ${scrawl.join(' ')} S ${linesAt(768, ['Ann Holm, Chair'], 120)}`, 200, 80)),
    ],
    [
      'stationery',
      async () =>
        withImage(
          `${wholePage} ${minutes}`,
          await rendered(
            `0.8 g 0 780 595 62 re f 0 g ${linesAt(40, ['Otterfield Town Council, 4 Corn Street, Otterfield'])}`,
          ),
        ),
    ],
  ])('gets no OCR and no issue if it is %s', async (_, pdf) => {
    expect(await read(await pdf())).toMatchObject({ ranOcr: false, issues: [] });
  });

  it('is read if it is a sideways scan under a signature block', async () => {
    const image = turned(await rendered(minutes), 90);
    const { text } = await read(
      withImage(
        `q 595 0 0 421 0 421 cm /Im Do Q ${linesAt(
          300,
          [...prose, ...prose].map((line) => line.replace('builder', 'roofer')),
        )}`,
        image,
      ),
    );
    expect(text).toContain('invoice of the builder');
  });
});

describe('a fax', () => {
  it.each([
    [98, ''],
    [98, linesAt(30, ['Page 1'])],
    [196, ''],
  ])('of 204 × %i dpi is read (%#)', async (dpi, stamp) => {
    const image = faxed(await rendered(minutes, 204), Math.round((842 * dpi) / 72));
    const { text } = await read(withImage(`${wholePage} ${stamp}`, image));
    const words = prose.join(' ').split(' ');
    const found = new Set(text.split(/\s/u));
    expect(words.filter((word) => found.has(word)).length / words.length).toBeGreaterThan(0.9);
  });
});

describe('a scan without words', () => {
  it.each([
    [
      'specks and punch holes',
      '0.95 g 0 0 595 842 re f 0 g 20 300 16 16 re 20 520 16 16 re 200 200 1 1 re 340 610 1.5 1 re f',
      'info',
    ],
    ['a drawing', '2 w 100 300 m 200 600 300 100 480 500 c S', 'warning'],
  ])('that shows %s', async (_, drawing, severity) => {
    expect((await read(withImage(wholePage, await rendered(drawing)))).issues).toEqual([
      `${severity} PAGE_WITHOUT_TEXT`,
    ]);
  });
});
