import fs from 'node:fs';
import { expect, it } from 'vitest';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { wrapScan } from '#pipeline/readers/formats/sandboxed/scan.ts';
import { bytesOf } from '#pipeline/readers/pdf/file-bytes.ts';
import { readLimits } from '#pipeline/system/limits.ts';
import { folderWith, image } from '../formats/folder.ts';

it('reads the same pages from a large scan without loading its images', async () => {
  const large = Buffer.concat([image('exif-rotated.jpg'), Buffer.alloc(2 ** 24, 'x')]);
  const files = { '1.jpg': large, '2.tif': image('g4-two-pages.tif'), '3.png': image('transparent.png') };
  const folder = folderWith(files);
  const images = Object.keys(files).map((name) => ({ name, path: `${folder}/${name}` }));
  const [sparse, whole] = [`${folder}/a.pdf`, `${folder}/b.pdf`];
  wrapScan(Buffer.from(folder), { kind: 'wrap', output: sparse, maxBytes: readLimits.fileBytes, images }, () => {});
  // Another comment in its second line makes it a PDF like any other.
  fs.writeFileSync(whole, fs.readFileSync(sparse).fill(0xe0, 10, 11));
  expect([sparse, whole].map((file) => bytesOf(file)[2 ** 23])).toEqual([0, 'x'.charCodeAt(0)]);
  const readers = await openReaderPool({ size: 1 });
  const [one, other] = await Promise.all([readers.read(sparse), readers.read(whole)]).finally(readers.close);
  expect(one.pages).toHaveLength(4);
  expect(one).toEqual(other);
});
