import fs from 'node:fs';
import { PDFDocument } from '@cantoo/pdf-lib';
import * as fc from 'fast-check';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { openSource } from '#pipeline/jobs/intake/files/open.ts';
import { folderOfPages, joinedFolders } from '#pipeline/readers/formats/page-folders.ts';
import { gapsIn, inNaturalOrder } from '#pipeline/readers/formats/page-order.ts';
import { folderWith, image } from './folder.ts';

const [photo, png, tiff, twoPages] = [
  image('exif-rotated.jpg'),
  image('transparent.png'),
  image('lzw-rgb.tif'),
  image('g4-two-pages.tif'),
];
const ordered = (names: string[]) => inNaturalOrder(names.map((name) => ({ name }))).map(({ name }) => name);
const list = (path: string, joinPages = true) => listSources([path], null, { joinPages });

/** The PDF of the first document in a folder with these files. */
async function pdfOf(files: Record<string, Uint8Array>, maxBytes = 1e6, joinPages = true) {
  const [source] = (await list(folderWith(files), joinPages)).sources;
  if (!source) throw new Error('Nothing was listed.');
  const { original, release } = await openSource(source, { maxBytes });
  const bytes = fs.readFileSync(original.path);
  await release();
  return bytes;
}

it.each([
  ['1.jpg', '2.jpg', '10.jpg'],
  ['Side 9.JPG', 'side_010.png', 'SIDE-11.tif'],
  ['scan.jpg', 'scan (2).jpg', 'scan (10).jpg'],
  ['2.jpg', '2a.jpg', '2b.jpg', '3.jpg'],
  ['b2-p10.tif', 'b10-p2.tif', 'b10-p10.tif'],
])('orders %s, %s and %s', (...names) => {
  expect(ordered(names.toReversed())).toEqual(names);
});

it.each([
  ['1 2 10', ['3-9']],
  ['1 3 5', ['2', '4']],
  ['2 3 4', ['1']],
  ['IMG_0412 IMG_0413 IMG_0415', ['414']],
  ['p1of4 p2of4 p4of4', ['3']],
  ['1r 1v 2r 2v 4r', ['3']],
  ['00348812 00348813 00348815', ['348814']],
  ['back cover p1 p2', []],
  ['1950-03-p1 1950-03-p2 1950-06-p1', []],
  ['20240101_101502 20240101_101519 20240101_101544', []],
])('finds the gaps in %s', (names, gaps) => {
  expect(gapsIn(names.split(' ').map((name) => `${name}.jpg`))).toEqual(gaps);
});

it('accounts for every number of a shuffled folder, as a page or a gap', async () => {
  const numbers = fc.uniqueArray(fc.integer({ min: 2, max: 150 }), { minLength: 1 });
  const property = fc.property(numbers, fc.nat(4), (present, digits) => {
    const names = ordered([...present, 1].map((number) => `p${String(number).padStart(digits, '0')}.png`));
    const missing = gapsIn(names).flatMap((gap) => {
      const [from = 0, to = from] = gap.split('-').map(Number);
      return Array.from({ length: to - from + 1 }, (_, index) => from + index);
    });
    const all = Array.from({ length: Math.max(...present) }, (_, index) => index + 1);
    expect(names.map((name) => Number.parseInt(name.slice(1), 10))).toEqual(all.filter((n) => !missing.includes(n)));
  });
  await fc.assert(property, { seed: 1 });
});

it('joins each folder, and keeps stray files apart', async () => {
  const files = {
    'a/1.tif': tiff,
    'a/1.jpg': photo,
    'a/4.png': png,
    'a/Thumbs.db': Buffer.from('x'),
    'a/index.pdf': Buffer.from('%PDF-'),
    'a/b/1.jpg': photo,
  };
  for (const given of [folderWith(files), `${folderWith({ 'in.zip': zipSync(files) })}/in.zip`]) {
    const { sources, skipped } = await list(given);
    expect(sources.map(({ relative }) => relative)).toEqual(['a', 'a/b', 'a/index.pdf']);
    expect(joinedFolders(sources)).toEqual([
      { path: `${given}/a`, images: 2, gaps: ['2-3'], pdfs: 1 },
      { path: `${given}/a/b`, images: 1, gaps: [], pdfs: 0 },
    ]);
    expect(skipped).toEqual([
      { path: `${given}/a/1.jpg`, reason: 'same page in another format' },
      { path: `${given}/a/Thumbs.db`, reason: 'not a PDF by its name' },
    ]);
  }
});

it('makes a PDF that depends only on the images and their order, and holds their bytes', async () => {
  const pdf = await pdfOf({ '1.tif': twoPages, '2.png': png, '10.jpg': photo });
  const pages = (await PDFDocument.load(pdf)).getPages();
  expect(pages).toHaveLength(4);
  expect(pages[3]?.getWidth()).toBe(561.33);
  for (const source of [twoPages, png, photo]) expect(pdf.includes(source)).toBe(true);
  expect(await pdfOf({ 'x.zip': zipSync({ 'y/c.jpg': photo, 'y/b.png': png, 'y/a.tif': twoPages }) })).toEqual(pdf);
  expect(await pdfOf({ '1.tif': twoPages, '20.png': png, '10.jpg': photo })).not.toEqual(pdf);
  expect(await pdfOf({ '1.jpg': photo })).toEqual(await pdfOf({ '1.jpg': photo }, 1e6, false));
});

it('fails a folder with the name of a damaged or unlisted image, and limits its size', async () => {
  await expect(pdfOf({ '1.png': png, '2.jpg': photo.subarray(0, 200) })).rejects.toThrow(/2\.jpg.*incomplete/);
  const zip = Buffer.from(zipSync({ '1.png': png, '2.jpg': photo }, { level: 0 }));
  // The flag of the last entry that says it is encrypted.
  zip.writeUInt8(1, zip.lastIndexOf('PK\x01\x02') + 8);
  zip.writeUInt32LE(photo.length - 12, zip.lastIndexOf('PK\x01\x02') + 24);
  await expect(pdfOf({ 'x.zip': zip })).rejects.toThrow(/2\.jpg.*password/);
  const files = { '1.png': png, '2.png': png };
  await expect(pdfOf(files, 2 * png.length - 1)).rejects.toThrow(/fileBytes.*together/);
  await expect(pdfOf(files, 2 * png.length)).rejects.toMatchObject({ code: 'limit' });
});

it('suggests joining only for several images of one page', async () => {
  const hint = async (files: Record<string, Uint8Array>) =>
    folderOfPages((await list(folderWith(files), false)).sources);
  expect(await hint({ '1.jpg': photo, '2.png': png })).toMatchObject({ images: 2 });
  expect(await hint({ 'x.zip': zipSync({ '1.tif': tiff, '2.tif': tiff }) })).toMatchObject({ images: 2 });
  expect(await hint({ '1.tif': twoPages, '2.tif': twoPages, 'a/1.jpg': photo, 'b/1.jpg': photo })).toBeNull();
  expect(await hint({ '1.tif': tiff.subarray(0, 9), '2.tif': tiff })).toBeNull();
});
