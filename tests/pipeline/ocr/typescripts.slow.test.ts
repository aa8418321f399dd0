// Invented Danish and German typescripts with the faults of real scans, through the OCR engine.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { chanceOf } from '#fixtures/chance.ts';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { type GreyImage, turned } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { worn } from './old-pages.ts';
import { withImage } from './pictured.ts';
import { marked, sheet, typescripts, typewritten } from './typescripts.ts';

const folder = await mkdtemp(path.join(os.tmpdir(), 'minutebook-typescripts-test-'));
const pool = await openOcrPool({ size: 1, limits: { pageSeconds: 600 } });
afterAll(async () => {
  await pool.close();
  await rm(folder, { recursive: true, force: true });
});

let files = 0;
async function read(image: GreyImage, language: keyof typeof typescripts) {
  files += 1;
  const file = path.join(folder, `${files}.pdf`);
  const [width, height] = [image.width, image.height].map((pixels) => (pixels * 72) / sheet.dpi);
  await writeFile(
    file,
    withImage(`q ${width} 0 0 ${height} 0 0 cm /Im Do Q`, image, `/CropBox [0 0 ${width} ${height}]`),
  );
  const page = await pool.recognise({ path: file, page: 1, images: 1, languages: [language] });
  const rows = Map.groupBy(
    page.words.toSorted((one, other) => one.box[0] - other.box[0]),
    ({ baseline }) => Math.round((baseline - 35) / 20),
  );
  const lines = [...rows]
    .sort(([one], [other]) => one - other)
    .map(([, words]) => words.map(({ text }) => text).join(' '));
  const withheld = page.words.filter(({ underMarker }) => underMarker).map(({ text }) => text);
  return { lines, withheld, unreadInk: page.unreadInk };
}

describe.each(['dan', 'deu'] as const)('a typescript in %s', (language) => {
  const text = typescripts[language];
  const date = text[1].split(' ').slice(-3);
  const overDate = { rows: [1, 1], columns: [text[1].length - date.join(' ').length, text[1].length] } as const;

  it('is read in spite of a worn ribbon, heavy full stops and ticks', async () => {
    const page = worn(await typewritten(text, { heavyStops: true, ticks: [3, 4] }));
    expect(await read(page, language)).toEqual({ lines: text, withheld: [], unreadInk: undefined });
  });

  it.each([
    ['highlighter', { grey: 160 }, []],
    ['photocopied highlighter', { grey: 170, grainy: true }, []],
    ['a dark marker', { grey: 95 }, date],
    ['a photocopied dark marker', { grey: 125, grainy: true }, date],
  ])('has its date read through %s', async (_, stroke, withheld) => {
    const page = marked(await typewritten(text), { ...overDate, ...stroke });
    expect(await read(page, language)).toMatchObject({ lines: text, withheld });
  });

  it('loses the words under a black marker, although the scan shows them', async () => {
    const { lines } = await read(marked(await typewritten(text), { ...overDate, grey: 65 }), language);
    expect(lines).toEqual(text.with(1, text[1].slice(0, overDate.columns[0] - 1) as never));
  });
});

describe('a block of several lines', () => {
  const text = typescripts.dan;
  const block = { rows: [2, 5], columns: [0, 38] } as const;

  it('is not read under a black marker', async () => {
    const { lines } = await read(marked(await typewritten(text), { ...block, grey: 70 }), 'dan');
    expect(lines).toEqual([text[0], text[1], text[6]]);
  });

  it('is withheld under a dark marker, also on a page that lies on its side', async () => {
    const page = turned(marked(await typewritten(text), { ...block, grey: 110 }), 90);
    expect((await read(page, 'dan')).withheld).toEqual(text.slice(2, 6).join(' ').split(' '));
  });
});

it('reports a line that cannot be read', async () => {
  const chance = chanceOf(2);
  const { width, height, pixels } = await typewritten(typescripts.dan.slice(0, 6));
  for (let letter = 0; letter < 30; letter += 1)
    for (let y = 414; y < 430; y += 1)
      for (let x = 110 + 20 * letter; x < 124 + 20 * letter; x += 1)
        pixels[y * width + x] = chance.int(0, 9) < 8 ? 0 : 255;
  const { unreadInk } = await read({ width, height, pixels }, 'dan');
  expect(unreadInk).toEqual([
    [expect.closeTo(40, -1), expect.closeTo(149, -1), expect.closeTo(214, -1), expect.closeTo(6, -1)],
  ]);
});
