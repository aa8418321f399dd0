// Our build of Tesseract beside the published one, on the same pictures.
import { createCanvas, loadImage } from '@napi-rs/canvas';
import { describe, expect, it } from 'vitest';
import { scanOf } from '../../../fixtures/degraded/scan.ts';
import { generateMinutes } from '../../../fixtures/generate.ts';
import type { StyleName } from '../../../fixtures/styles/catalogue.ts';
import { openEngine } from '../../../pipeline/ocr/engine/engine.ts';
import type { OcrLanguage } from '../../../pipeline/ocr/languages.ts';
import { type GreyImage, greyOf } from '../../../pipeline/ocr/preprocess/grey-image.ts';
import { openPublished } from './published-tesseract.ts';

const resolution = 200;

async function scans(style: StyleName): Promise<readonly GreyImage[]> {
  const { pdf } = await generateMinutes(style, 7);
  const { pages } = await scanOf(pdf, { resolution, noise: 8 }, 7, 2);
  return Promise.all(pages.map(({ jpeg }) => pictureOf(jpeg)));
}

async function pictureOf(jpeg: Uint8Array): Promise<GreyImage> {
  const image = await loadImage(jpeg);
  const context = createCanvas(image.width, image.height).getContext('2d');
  context.drawImage(image, 0, 0);
  return greyOf(context.getImageData(0, 0, image.width, image.height).data, image.width, image.height, 4);
}

describe('our build of Tesseract', () => {
  it.each<[OcrLanguage, StyleName]>([
    ['dan', 'da-association'],
    ['eng', 'en-council-rollcall'],
  ])('reads what the published one reads (%s)', async (language, style) => {
    const [ours, published] = [await openEngine(), await openPublished(language)];
    const pictures = await scans(style);
    expect(pictures.map((picture) => ours.read(picture, resolution, [language]))).toEqual(
      pictures.map((picture) => published(picture, resolution)),
    );
  });
});
