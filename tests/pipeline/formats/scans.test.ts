import fs from 'node:fs';
import { inflateSync } from 'node:zlib';
import { expect, it } from 'vitest';
import type { PageImage } from '#pipeline/readers/formats/sandboxed/page-image.ts';
import { pngPage } from '#pipeline/readers/formats/sandboxed/png.ts';
import { wrapScan } from '#pipeline/readers/formats/sandboxed/scan.ts';
import { tiffPages } from '#pipeline/readers/formats/sandboxed/tiff.ts';
import { sha256 } from '../samples.ts';
import { folderWith, image } from './folder.ts';

function quarters({ data, height }: PageImage) {
  const samples = inflateSync(data);
  const row = samples.length / height;
  return [12.25, 12.75, 36.25, 36.75].map((at) => (samples.readUInt8(at * row) < 128 ? '#' : '.')).join('');
}

function wrapped(scan: Buffer, maxBytes = 1e6) {
  const folder = folderWith({ scan });
  wrapScan(Buffer.from(`${folder}/scan`), { kind: 'wrap', output: `${folder}/pdf`, maxBytes }, () => {});
  return fs.readFileSync(`${folder}/pdf`);
}

it.each(['g4-white-is-zero', 'g3-fax', 'lzw-reversed-bits', 'lzw-rgb', 'lzw-cmyk', 'jpeg-grey', 'jpeg-ycbcr'])(
  'decodes %s.tif and keeps its bytes',
  (name) => {
    expect([...tiffPages(image(`${name}.tif`))].map(quarters)).toEqual(['#...']);
    expect(wrapped(image(`${name}.tif`)).includes(image(`${name}.tif`))).toBe(true);
  },
);

it.each(['jpeg-cmyk', 'cmyk-16-bit', 'deflate-padded-strip', 'rgb-unspecified-sample', 'rgb-alpha', 'grey-alpha'])(
  'decodes %s.tif',
  (name) => {
    expect([...tiffPages(image(`${name}.tif`))].map(quarters)).toEqual(['#...']);
  },
);

it('decodes CCITT type 2 whose rows end in a dark border', () => {
  const rows = [...tiffPages(image('ccitt-rle-dark-border.tif'))].map(({ data }) => inflateSync(data).toString('hex'));
  const [black, white] = ['00'.repeat(8), 'ff'.repeat(8)];
  expect(rows).toEqual([(black + black + white + black).repeat(24) + (white + white + white + black).repeat(24)]);
});

it('rejects samples that it would misread, with advice', () => {
  const file = image('cmyk-16-bit.tif');
  const bits = file.indexOf(Buffer.from('0010001000100010', 'hex'));
  file.write('0004000400040004', bits, 'hex');
  expect(() => wrapped(file)).toThrow(/colour format is not supported. Save it as/);
});

it('decodes every page', () => {
  expect([...tiffPages(image('g4-two-pages.tif'))].map(quarters)).toEqual(['#...', '...#']);
});

it('puts a transparent PNG on white', () => {
  expect(quarters(pngPage(image('transparent.png')))).toBe('#...');
});

it('reads a PNG whose comment has a wrong checksum, and refuses one whose pixels have', () => {
  const file = image('transparent.png');
  const comment = Buffer.from('\0\0\0\x03tEXta\0b\0\0\0\0', 'latin1');
  expect(pngPage(Buffer.concat([file.subarray(0, 33), comment, file.subarray(33)]))).toEqual(pngPage(file));
  const start = file.indexOf('IDAT');
  file.writeUInt32BE(0, start + 4 + file.readUInt32BE(start - 4));
  expect(() => pngPage(file)).toThrow(/crc/i);
});

it('turns a photo upright on a page as high as A4, and stretches a fax', () => {
  expect(wrapped(image('exif-rotated.jpg')).toString()).toContain('561.33 0 0 842.00 0 0 cm 0 -1 1 0 0 1 cm');
  expect(wrapped(image('g3-fax.tif')).toString()).toContain('/MediaBox [0 0 280.67 842.00]');
});

const formats = ['g4-two-pages.tif', 'jpeg-grey.tif', 'exif-rotated.jpg', 'transparent.png'];

it('gives the ids that stores already hold', () => {
  expect(formats.map((name) => sha256(wrapped(image(name))).slice(0, 12))).toEqual([
    'e33ff4e9a874',
    '8ec13b2cc8fb',
    '3dc1a93a2afa',
    'a003e5c3306d',
  ]);
});

it.each(['g4-two-pages.tif', 'exif-rotated.jpg', 'transparent.png'])('rejects half of %s', (name) => {
  expect(() => wrapped(image(name).subarray(0, image(name).length / 2))).toThrow(/incomplete/);
});

it('rejects a circular list of pages', () => {
  const file = image('lzw-rgb.tif');
  const start = file.readUInt32LE(4);
  file.writeUInt32LE(start, start + 2 + 12 * file.readUInt16LE(start));
  expect(() => wrapped(file)).toThrow(/list of pages/);
});

it('limits pixels and output', () => {
  const file = image('transparent.png');
  expect(() => wrapped(file, 100)).toThrow(/fileBytes/);
  file.writeUInt32BE(9e6, 16);
  expect(() => wrapped(file)).toThrow(/more than 80 million/);
});
