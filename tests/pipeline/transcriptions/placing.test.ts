// Where the words of a transcription lie on the page, and how the layout reads them.
import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { withTranscription } from '#pipeline/readers/formats/transcriptions/apply.ts';
import type {
  TranscribedLine,
  TranscribedPage,
  TranscribedRegion,
} from '#pipeline/readers/formats/transcriptions/model.ts';
import { inlineInputs, packed } from '#pipeline/readers/formats/transcriptions/repository.ts';
import type { Context } from '#pipeline/stages/stage.ts';
import { openNullStore } from '#pipeline/store/objects/null.ts';
import { type PageModel, type ReadDocument, readDocument } from '#schemas/pages.ts';

const scan: PageModel = {
  ...{
    number: 1,
    width: 600,
    height: 800,
    rotation: 0,
    textSource: 'none',
    textTrust: 0,
    ocrConfidence: null,
    failed: null,
  },
  ...{ styles: [], words: [], rules: [], areas: [], links: [] },
  images: [{ box: [0, 0, 600, 800], pixelWidth: 1200, pixelHeight: 1600 }],
};
const info: ReadDocument['info'] = {
  ...{ pageCount: 1, title: null, author: null, creator: null, producer: null, createdAt: null, encrypted: false },
  ...{ attachmentsEmbedded: [], outline: [], pageLabels: null, activeContent: [] },
};

const wordsOf = (text: string) => text.split(' ').map((word) => ({ text: word }));
const line = (text: string, x: number, y: number): TranscribedLine => ({
  box: [x, y, 6 * text.length, 16],
  words: wordsOf(text),
});
const region = (x: number, y: number, ...texts: string[]): TranscribedRegion => ({
  lines: texts.map((text, row) => line(text, x, y + 20 * row)),
});

async function placed(text: Partial<TranscribedPage>, page: Partial<PageModel> = {}, pageCount = 1) {
  const entry = { page: 1, pageCount, name: '1.xml', sha256: '0'.repeat(64), format: 'page', producer: null } as const;
  const content = packed(entry, JSON.stringify({ size: [600, 800], unit: 'pixel', regions: [], ...text }));
  const inputs = inlineInputs([{ ...content, file: '', path: '' }]).map((input) => ({ ...input, number: 1 }));
  const context: Context = Object({ inputs, store: openNullStore(), configuration: { ocr: 'never' } });
  return readDocument.parse(
    await withTranscription({ info, pages: [{ ...scan, ...page }] }, Object({ sha256: '' }), context),
  );
}
const pageOf = async (...args: Parameters<typeof placed>) => (await placed(...args)).pages[0];
const one = [region(60, 100, 'Resolved')];

it.each<[string, Partial<TranscribedPage>, number[]]>([
  ['a larger image', { size: [1200, 1600] }, [30, 50, 24, 8]],
  ['the pixels of the image', { size: undefined }, [30, 50, 24, 8]],
  ['tenths of a millimetre', { size: undefined, unit: 'mm10' }, [17.01, 28.35, 13.61, 4.54]],
  ['the bottom of the page', { upwards: true }, [60, 684, 48, 16]],
])('converts coordinates that refer to %s', async (_, text, box) => {
  expect((await pageOf({ regions: one, ...text }))?.words[0]?.box).toEqual(
    box.map((value) => expect.closeTo(value, 1)),
  );
});

it('ignores a transcription of another image or of other pages, and says why', async () => {
  const pages = [
    await pageOf({ regions: one, size: [800, 600] }),
    await pageOf({ regions: one }, {}, 2),
    await pageOf({ regions: [region(60, 900, 'a')] }),
  ];
  expect(pages.map((page) => [page?.words, page?.ignoredTranscription?.cause])).toEqual([
    [[], 'it was made from an image of other proportions (800 × 600)'],
    [[], expect.stringContaining('2 pages')],
    [[], 'its lines lie outside the page'],
  ]);
});

it('leaves an empty page to OCR', async () => {
  expect(await pageOf({})).toEqual(scan);
});

it('reads sloping lines one after the other, with boxes that follow them', async () => {
  const sloping = (text: string, y: number): TranscribedLine => ({
    box: [50, y - 12, 400, 46],
    baseline: [
      [50, y],
      [450, y + 30],
    ],
    words: wordsOf(text),
  });
  const document = await placed({
    regions: [{ lines: [sloping('The Clerk reported that the', 100), sloping('pond is full of duckweed.', 120)] }],
  });
  expect(layOut(document).text).toBe('The Clerk reported that the pond is full of duckweed.');
  const [first, , , , last] = document.pages[0]?.words ?? [];
  expect((last?.box[1] ?? 0) - (first?.box[1] ?? 0)).toBeGreaterThan(20);
});

it('reads a page that lies on its side', async () => {
  const sideways = (text: string, x: number): TranscribedLine => ({
    box: [x - 4, 200, 16, 200],
    baseline: [
      [x, 200],
      [x, 400],
    ],
    words: wordsOf(text),
  });
  const lines = [sideways('The Clerk reported that the', 400), sideways('pond is full of duckweed.', 380)];
  expect(layOut(await placed({ regions: [{ lines }] })).text).toBe(
    'The Clerk reported that the pond is full of duckweed.',
  );
});

it('keeps marginalia and page numbers out of the body, but not the number of an item', async () => {
  const margin = { ...region(10, 100, '1.', 'done'), furniture: 'margin' } as const;
  const number = { ...region(300, 400, 'xii'), furniture: 'page-number' } as const;
  const layout = layOut(
    await placed({ regions: [margin, region(44, 100, 'Repair of the bench on the', 'green by the church.'), number] }),
  );
  expect(layout.text.slice(0, layout.bodyEnd)).toMatch(/^1\.\sRepair of the bench on the\sgreen by the church\.$/);
  expect(layout.furniture.map(({ kind, line }) => [kind, line.text])).toEqual([
    ['margin', 'done'],
    ['page-number', 'xii'],
  ]);
});

it('reads columns in the order of their regions', async () => {
  const column = (word: string, x: number, y: number) =>
    region(x, y, ...[1, 2, 3, 4].map((row) => `${word} ${word} ${word} ${word}${row}.`));
  const { text } = layOut(await placed({ regions: [column('Left', 40, 107), column('Right', 200, 100)] }));
  expect(text.match(/[A-Za-z]+\d/g)).toEqual([
    'Left1',
    'Left2',
    'Left3',
    'Left4',
    'Right1',
    'Right2',
    'Right3',
    'Right4',
  ]);
});

it('drops a line that a Redact annotation touches', async () => {
  const document = await placed(
    { regions: [region(60, 100, 'From Dexter Oakes', 'Resolved')] },
    { redactionMarks: [[95, 100, 20, 16]] },
  );
  expect(layOut(document).text).not.toMatch(/From|Dexter|Oakes/);
  expect(layOut(document).text).toContain('Resolved');
});
