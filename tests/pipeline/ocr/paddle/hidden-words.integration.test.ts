import { loadImage } from '@napi-rs/canvas';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { type GreyImage, greyOf, turned } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { coveredScan, tape } from '../covered-scans.ts';
import { worn } from '../old-pages.ts';
import { marked, type Stroke, typescripts, typewritten } from '../typescripts.ts';
import { scanOf } from './scan-file.ts';
import { testModels } from './test-models.ts';

const pool = await openOcrPool({ size: 1 });
beforeAll(() => void vi.stubEnv('MINUTEBOOK_OCR_MODELS', testModels()));
afterAll(async () => {
  vi.unstubAllEnvs();
  await pool.close();
});

async function read(image: GreyImage, language: 'dan' | 'deu' = 'dan', dpi?: number) {
  const { words, failed } = await pool.recognise({
    path: scanOf(image, dpi),
    page: 1,
    images: 1,
    languages: [language],
    paddle: true,
  });
  expect(failed).toBeNull();
  const textOf = (some: typeof words) => some.map(({ text }) => text).join(' ');
  return { text: textOf(words), withheld: textOf(words.filter(({ underMarker }) => underMarker)) };
}

it.each(['dan', 'deu'] as const)('reads a worn typescript in %s, but not where it is blacked out', async (language) => {
  const text = typescripts[language];
  const typed = worn(await typewritten(text, { heavyStops: true, ticks: [3] }));
  const name = text[4].lastIndexOf(' ') + 1;
  const page = marked(typed, { grey: 25, rows: [4, 4], columns: [name, text[4].length] });
  expect((await read(page, language)).text).toBe(text.join(' ').replace(text[4], text[4].slice(0, name - 1)));
});

const overDate = { rows: [1, 1], columns: [20, 34] } as const;

it.each<[string, Stroke, RegExp]>([
  ['a date', { ...overDate, grey: 65 }, /17|marts|977/],
  ['two digits', { rows: [1, 1], columns: [20.2, 21.8], grey: 65 }, /17/],
  ['a block', { rows: [2, 5], columns: [0, 38], grey: 70 }, /formand|gaard|Thyg|Regnskab/],
])('does not read %s under a black marker, although the scan shows it', async (_, stroke, hidden) => {
  const { text } = await read(marked(await typewritten(typescripts.dan), stroke));
  expect(text).toContain('torsdag');
  expect(text).not.toMatch(hidden);
});

it.each([
  ['highlighter', { grey: 160 }, ''],
  ['a dark marker', { grey: 95 }, '17. marts 1977'],
  ['a photocopied dark marker', { grey: 125, grainy: true }, '17. marts 1977'],
])('reads a date through %s, and withholds it if the marker is dark', async (_, stroke, withheld) => {
  const page = marked(await typewritten(typescripts.dan), { ...overDate, ...stroke });
  expect(await read(page)).toEqual({ text: typescripts.dan.join(' '), withheld });
});

it('withholds a block under a dark marker, also on a page that lies on its side', async () => {
  const page = turned(marked(await typewritten(typescripts.dan), { rows: [2, 5], columns: [0, 38], grey: 110 }), 90);
  expect((await read(page)).withheld).toBe(typescripts.dan.slice(2, 6).join(' '));
});

it.each([
  [
    'not Ida 17 not',
    [
      'It was resolved that the gate be [not] bought.',
      'A letter from [Ida] was read.',
      'The fee of flat [17] was waived.',
      'It was resolved that the bench be [not] painted.',
    ],
  ],
  ['Ali Emil', ['A letter from [Ali] was read.', 'A card from [Emil] bore no date.']],
  [
    'Ali Emil jail',
    ['A letter from [Ali] was read.', 'A card from [Emil] bore no date.', 'The man is in [jail] since June.'],
  ],
  ['jail', ['The man is in [jail] since June.']],
  ['ill Jill', ['The tenant was [ill] during May.', 'A letter from [Jill] about the pond.']],
])('keeps the short words "%s" under white tape on tinted paper apart, and withholds them', async (withheld, lines) => {
  const covered = lines.map((line) => [line, tape(0.1)] as const);
  const sheet = { dpi: 200, paper: '#f4f1e8', face: 'serif' } as const;
  const { canvas } = coveredScan(['Minutes of the Parish Council', ...covered], sheet);
  const pen = canvas.getContext('2d');
  pen.resetTransform();
  pen.drawImage(await loadImage(canvas.toBuffer('image/jpeg', 70)), 0, 0);
  expect(await read(greyOf(canvas.data(), canvas.width, canvas.height, 4), 'dan', sheet.dpi)).toEqual({
    text: `Minutes of the Parish Council ${lines.join(' ').replace(/[[\]]/g, '')}`,
    withheld,
  });
});

it.each([
  { dpi: 200, paper: '#dde6f0', face: 'sans' },
  { dpi: 200, paper: '#dde6f0', face: 'serif' },
] as const)('gives a narrow letter after another one to its own word at the edge of tape on %j', async (sheet) => {
  const lines = ['We will [jilt] it later.', 'The tenant [Ivan Kohl] left.'];
  const { placed } = coveredScan(
    ['Minutes of the Parish Council', ...lines.map((line) => [line, tape(0.2)] as const)],
    sheet,
  );
  expect(await read(placed.image, 'dan', sheet.dpi)).toEqual({
    text: 'Minutes of the Parish Council We will jilt it later. The tenant Ivan Kohl left.',
    withheld: 'jilt Ivan Kohl',
  });
});
