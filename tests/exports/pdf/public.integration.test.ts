import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { scanOf } from '#fixtures/degraded/scan.ts';
import { hiddenSentences, hiddenText } from '#fixtures/hostile/hidden.ts';
import { content } from '#fixtures/hostile/raw-pdf.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { openRebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import { openPublicPdfs } from '#pipeline/public/pdf/public-pdf.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { meetingsIn } from '#tests/pipeline/volumes/samples.ts';
import { assumeProtected } from '#tests/protected.ts';
import { pdfaViolations } from '#tests/servers/verapdf.ts';
import { type Exported, exported, removeFolders } from '../exporting.ts';
import {
  closedItem,
  header,
  lastItem,
  longClosure,
  minutesPdf,
  openItems,
  spreadOf,
  toBeMasked,
  volume,
} from './documents.ts';
import { colouredPixels, fileOf, imported, ocrText, outlineOf, pdftotext, rawText } from './reading.ts';

const cases = path.join(import.meta.dirname, '../../../fixtures/public');
const secrets = /SECRET|Fiktivsen|grievance|sygemeldt|\b0\d\.?01\.?90|Pollard|Quist|quor|vax|dismiss|warning/iu;
const onePage = [[...header('1 July 2024'), ...openItems('pump'), ...closedItem, ...lastItem]];

let store: Store;
let result: Exported;
let meetings: Awaited<ReturnType<typeof meetingsIn>>;

function meeting(name: string, index = 0): (typeof meetings)[number] {
  const found = meetings.filter(({ file }) => file.name === name)[index];
  if (found === undefined) throw new Error(`${name} was not imported.`);
  return found;
}

const pdfOf = (name: string, index = 0): string => fileOf(result.folder, meeting(name, index).id);

async function scanOn(date: string) {
  const scanned = minutesPdf([[...header(date), ...openItems('pump'), ...closedItem, ...lastItem]]);
  return (await scanOf(scanned, { resolution: 200, skew: 2, turn: 90, noise: 4 }, 1)).pdf;
}

const spreadOn = (date: string) =>
  spreadOf(
    [
      [...header(date), ...openItems('pump')],
      [...lastItem, ...lastItem.slice(1), ...openItems('well').slice(3)],
    ],
    [-2, 3],
  );

beforeAll(async () => {
  store = await imported(
    {
      ...Object.fromEntries(fs.readdirSync(cases).map((name) => [name, fs.readFileSync(path.join(cases, name))])),
      'masked.pdf': minutesPdf(toBeMasked, {
        page: '/Annots [5 0 R]',
        catalog: '/Metadata 7 0 R',
        objects: [
          '<< /Type /Annot /Subtype /Text /Rect [500 700 540 740] /Contents (Ask Quorvax) /AP << /N 6 0 R >> >>',
          { entries: '/Subtype /Form /BBox [0 0 40 40]', data: '1 0 0 rg 0 0 40 40 re f' },
          content('<dc:title>Quorvax</dc:title>'),
        ],
      }),
      'long.pdf': minutesPdf(longClosure),
      'rotated.pdf': minutesPdf(onePage, {
        box: '0 0 1000 800',
        page: '/Rotate 90 /CropBox [100 50 942 645]',
        prefix: '0 1 -1 0 942 50 cm',
      }),
      'scan.pdf': await scanOn('2 July 2024'),
      'spread.pdf': await spreadOn('3 July 2024'),
      'volume.pdf': minutesPdf(volume),
      'hidden.pdf': hiddenText(),
    },
    { 'paddle scan.pdf': await scanOn('4 August 2024'), 'paddle spread.pdf': await spreadOn('5 September 2024') },
  );
  meetings = await meetingsIn(store);
  const rebuilder = openRebuilder({ store, address: store.place });
  const mask = (name: string, quote: string) =>
    saveCorrection({ store, rebuilder }, meeting(name).id, {
      author: 'clerk',
      edits: [{ op: 'mask', selection: { quote, occurrence: 1 }, everywhere: true }],
    });
  await mask('masked.pdf', 'Quorvaxton');
  for (const engine of ['', 'paddle ']) {
    await mask(`${engine}scan.pdf`, 'tulips');
    await mask(`${engine}spread.pdf`, 'quotations');
  }
  await rebuilder.close();
  meetings = await meetingsIn(store);
  result = await exported(store, 'pdf', { onlyPublic: true });
});
afterAll(removeFolders);

describe('a public PDF', () => {
  it.each([
    ['closed-en-a.pdf', 'Otterfield|Martin Whitton|New benches in the park'],
    ['closed-no-a.pdf', 'Kari Nesheim|Nye benker i parken'],
    ['da-cpr.pdf', 'Separatkloakering|bor i byen'],
    ['da-doors.pdf', 'Klitby Kommune|Anna Holm|Separatkloakering'],
    ['da-sagsnr-lukket.pdf', 'Klitby Kommune|Separatkloakering'],
    ['en-exclusion.pdf', 'Playground|Exclusion of the press'],
    ['en-part2.pdf', 'Holmby Parish Council|swings be repaired'],
    ['redact-mark-a.pdf', 'Complaint about a hedge|Mill Lane'],
    ['redacted-scan-a.pdf', 'Shut-off appeal|Alder Road'],
    ['masked.pdf', 'A letter from|owner of the hedge'],
    ['long.pdf', 'Alma Thorngate|cheapest quotation|tulips be planted'],
    ['rotated.pdf', 'Alma Thorngate|cheapest quotation|Flowers on the green'],
    ['scan.pdf', 'Alma Thorngate|cheapest quotation|Flowers on the green'],
    ['paddle scan.pdf', 'Alma Thorngate|cheapest quotation|Flowers on the green'],
  ])('of %s has the open words and no closed or masked one, in its text and its pixels', async (name, open) => {
    const secret = name.endsWith('scan.pdf') ? new RegExp(`${secrets.source}|tulip`, 'iu') : secrets;
    for (const text of [pdftotext(pdfOf(name)), ocrText(pdfOf(name))]) {
      expect(text).not.toMatch(secret);
      for (const words of open.split('|')) expect(text).toContain(words);
    }
    expect(await rawText(pdfOf(name))).not.toMatch(/SECRET|Fiktivsen|Grievance|Quorvax|Helvetica|Annot/u);
  });

  it('is not written for a closed document', () => {
    expect(fs.existsSync(pdfOf('da-whole-lukket-referat.pdf'))).toBe(false);
    expect(result.summary).toMatchObject({ documents: meetings.length - 1, skipped: 0 });
  });

  it('keeps the drawings of open items in colour, and drops those of closed items and notes', () => {
    expect(colouredPixels(pdfOf('long.pdf'), 1).blue).toBeGreaterThan(2_000);
    const pages = [
      ['long.pdf', 1],
      ['long.pdf', 2],
      ['long.pdf', 3],
      ['rotated.pdf', 1],
      ['masked.pdf', 1],
    ] as const;
    expect(pages.map(([name, page]) => colouredPixels(pdfOf(name), page).red)).toEqual([0, 0, 0, 0, 0]);
  });

  it.each(['spread.pdf', 'paddle spread.pdf'])(
    'masks words where they are printed in %s, whose pages are skewed differently',
    (name) => {
      const file = pdfOf(name);
      const halves = [0, 1].map((half) => ocrText(file, '-x', `${1653 * half}`, '-W', '1653'));
      for (const text of halves) expect(text).toMatch(/received three.{0,12}for the repair/u);
      expect(halves.join()).not.toMatch(/tations/u);
      expect(pdftotext(file)).not.toContain('quotations');
    },
  );

  it('shows no hidden text', () => {
    const text = pdftotext(pdfOf('hidden.pdf')) + ocrText(pdfOf('hidden.pdf'));
    expect(text).toContain('Repair of the roof');
    expect(hiddenSentences.filter((sentence) => text.includes(sentence.text.split(' ')[0] ?? ''))).toEqual([]);
  });

  it('shows only its own part of a page that two meetings share', () => {
    const [first, second] = [0, 1].map((index) => pdfOf('volume.pdf', index)) as [string, string];
    for (const read of [pdftotext, ocrText]) {
      expect(new Set(read(first).match(/bandstand|rhubarb|June|sundial/gu))).toEqual(new Set(['bandstand', 'rhubarb']));
      expect(new Set(read(second).match(/bandstand|rhubarb|June|sundial/gu))).toEqual(new Set(['June', 'sundial']));
    }
  });

  it('has bookmarks for the open items, a title and a language', async () => {
    expect(await outlineOf(pdfOf('long.pdf'))).toEqual([
      '1 Minutes of the previous meeting @1',
      '2 Repair of the pavilion @1',
      '4 Flowers on the green @3',
    ]);
    expect(await rawText(pdfOf('long.pdf'))).toMatch(/Hollowbrook Parish Council.{0,40}2024-04-08/u);
    expect(await rawText(pdfOf('long.pdf'))).toContain('/Lang (en)');
  });

  it('is PDF/A-2b', () => {
    expect(pdfaViolations(fs.globSync(path.join(result.folder, '*/*.pdf')))).toEqual([]);
  });

  it('has the same bytes when built again from a store without files, and names its pages', async () => {
    const pdfs = await openPublicPdfs({ ...(await assumeProtected(store)), filePath: () => null });
    onTestFinished(pdfs.close);
    const { ref, ...record } = meeting('volume.pdf', 1);
    const { bytes, pages } = await pdfs.build(record, ref.version);
    expect(pages).toEqual([2]);
    expect(fs.readFileSync(pdfOf('volume.pdf', 1)).equals(bytes)).toBe(true);
  });

  it('is refused if the record was made from another text', async () => {
    const pdfs = await openPublicPdfs(await assumeProtected(store));
    onTestFinished(pdfs.close);
    const { ref, ...record } = meeting('long.pdf');
    const outdated = { ...record, extraction: { ...record.extraction, textSha256: '0'.repeat(64) } };
    await expect(pdfs.build(outdated, ref.version)).rejects.toThrow(/reextract --apply/u);
  });

  it('is listed as removed by --since if it cannot be built again', async () => {
    const { id } = meeting('rotated.pdf');
    const rebuilder = openRebuilder({ store, address: store.place });
    onTestFinished(rebuilder.close);
    const edits = [{ op: 'mask', selection: { quote: 'tulips' } }] as const;
    await saveCorrection({ store, rebuilder }, id, { author: 'clerk', edits });
    const selection = { onlyPublic: true, since: result.summary.cursor };
    const update = await exported(store, 'pdf', selection);
    expect(update.summary).toMatchObject({ documents: 1, skipped: 0 });
    expect(pdftotext(fileOf(update.folder, id))).toMatch(/RESOLVED that\s+be planted/u);
    await store.delete(keys.original(id));
    const failed = await exported(store, 'pdf', selection);
    expect(failed.summary).toMatchObject({ documents: 0, skipped: 1 });
    expect(failed.text('problems.ndjson')).toContain('"code":"store_corrupt"');
    expect(failed.text('removed.ndjson')).toContain('"whole":true');
  });
});
