import fs from 'node:fs';
import { expect, it } from 'vitest';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { wrapScan } from '#pipeline/readers/formats/sandboxed/scan.ts';
import { pageImage } from '#pipeline/readers/ocr/render/page-image.ts';
import { openDrawable } from '#pipeline/readers/ocr/render/pdf-drawing.ts';
import { ocrLimits } from '#pipeline/system/limits.ts';
import { sha256 } from '../samples.ts';
import { folderWith, image } from './folder.ts';

function wrapped(scan: Buffer) {
  const folder = folderWith({ scan });
  wrapScan(Buffer.from(`${folder}/scan`), { kind: 'wrap', output: `${folder}/pdf`, maxBytes: 1e6 }, () => {});
  return fs.readFileSync(`${folder}/pdf`);
}

function box(type: string, content: Buffer) {
  const head = Buffer.from(`    ${type}`);
  head.writeUInt32BE(8 + content.length);
  return Buffer.concat([head, content]);
}

it.each([
  'grey.jp2',
  'grey-16-bit.jp2',
  'grey-alpha.jp2',
  'rgb-tiled.jp2',
  'rgb-alpha.jp2',
  'cmyk.jp2',
  'sycc.jp2',
  'codestream.j2k',
])('gives OCR the pixels of %s', async (name) => {
  const pdf = await openDrawable(new Uint8Array(wrapped(image(name))), ocrLimits);
  const { placed, damaged } = await pageImage(pdf, 1, 1, ocrLimits).finally(pdf.close);
  const { width, height, pixels } = placed.image;
  const at = (x: number, y: number) => pixels[Math.floor(y * height) * width + Math.floor(x * width)] ?? 0;
  const quarters = [at(0.25, 0.25), at(0.75, 0.25), at(0.25, 0.75), at(0.75, 0.75)];
  expect(quarters.map((grey) => (grey < 128 ? '#' : '.')).join('')).toBe('#...');
  expect(damaged).toBe(false);
});

it('leaves the conversion of sYCC to the reader', () => {
  expect(wrapped(image('sycc.jp2')).toString()).not.toContain('/ColorSpace');
});

it('gives the id that stores already hold', () => {
  expect(sha256(wrapped(image('grey.jp2'))).slice(0, 12)).toBe('011035e7a2cb');
});

it('takes the shape of the page from the resolution', () => {
  const file = image('grey.jp2');
  const start = file.indexOf('jp2h') - 4;
  const end = start + file.readUInt32BE(start);
  // 4,000 pixels a metre down, and 8,000 across.
  const resolution = box('res ', box('resc', Buffer.from('00040001000800010303', 'hex')));
  const header = box('jp2h', Buffer.concat([file.subarray(start + 8, end), resolution]));
  const pdf = wrapped(Buffer.concat([file.subarray(0, start), header, file.subarray(end)]));
  expect(pdf.toString()).toContain('/MediaBox [0 0 280.67 842.00]');
});

it('rejects a truncated file, and a codestream over the pixel limit', () => {
  const file = image('grey.jp2');
  for (const length of [20, 100, file.length - 5])
    expect(() => wrapped(file.subarray(0, length))).toThrow(/incomplete/);
  file.writeUInt32BE(9e6, file.indexOf('jp2c') + 12);
  expect(() => wrapped(file)).toThrow(/more than 80 million/);
});

it('joins the masters of a folder, and skips their JPEG copies', async () => {
  const [master, copy] = [image('grey.jp2'), image('exif-rotated.jpg')];
  const folder = folderWith({ '10.JP2': master, '2.jp2': master, '2.jpg': copy, '3.j2k': image('codestream.j2k') });
  const { sources, skipped } = await listSources([folder], null, { joinPages: true });
  expect(sources.map(({ pages }) => pages?.map(({ name }) => name))).toEqual([['2.jp2', '3.j2k', '10.JP2']]);
  expect(skipped).toMatchObject([{ reason: 'same page in another format' }]);
});
