import { createRequire } from 'node:module';
import { createCanvas, GlobalFonts, type SKRSContext2D } from '@napi-rs/canvas';
import { afterAll, expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { openTesseractJs } from '#pipeline/readers/ocr/engine/tesseract-js.ts';
import { wordsInPoints } from '#pipeline/readers/ocr/postprocess/line-words.ts';
import { greyOf } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { readImage, tesseractReader } from '#pipeline/readers/ocr/read-image.ts';
import { emptyInfo, emptyPageModel } from '#tests/empty-record.ts';

GlobalFonts.registerFromPath(
  createRequire(import.meta.url).resolve('pdfjs-dist/standard_fonts/LiberationSans-Regular.ttf'),
  'Scan',
);
const engine = openTesseractJs();
afterAll(() => engine.close());

const [width, height, scale] = [600, 400, 3];
const first = [
  '1. Repair of the roof',
  'The clerk said that the roof of the hall was old',
  'and the members agreed to pay for the work.',
];
const second = [
  '2. Painting of the gate',
  'The members asked for three more quotations',
  'and deferred the matter to the next meeting.',
];

function write(
  context: SKRSContext2D,
  lines: string[],
  x: number,
  y: number,
  { size = 11, colour = 'black', degrees = 0 } = {},
) {
  context.save();
  context.translate(x, y);
  context.rotate((degrees * Math.PI) / 180);
  Object.assign(context, { font: `${size}px Scan`, fillStyle: colour });
  for (const [row, line] of lines.entries()) context.fillText(line, 0, 15 * row);
  const end = x + context.measureText(lines[0] ?? '').width;
  context.restore();
  return end;
}

async function scanned(draw: (context: SKRSContext2D) => void) {
  const context = createCanvas(width * scale, height * scale).getContext('2d');
  context.scale(scale, scale);
  draw(context);
  const image = greyOf(
    context.getImageData(0, 0, width * scale, height * scale).data,
    width * scale,
    height * scale,
    4,
  );
  const reading = await readImage(
    { image, scaleX: scale, scaleY: scale, left: 0, top: 0, pageWidth: width, pageHeight: height },
    tesseractReader(engine),
    ['eng'],
  );
  const page = { ...emptyPageModel(1), width, height, ...wordsInPoints(reading) };
  const { record, text } = await extractPages({ info: emptyInfo(1), pages: [page] });
  return { record, body: text.split('\n\f')[0]?.replaceAll('\n', ' ') };
}

it('reads an open book whose pages are skewed differently', async () => {
  const { body } = await scanned((context) => {
    write(context, first, 30, 80, { degrees: 2 });
    write(context, second, 335, 84, { degrees: -1.5 });
  });
  expect(body).toBe([...first, ...second].join(' '));
});

it('reads through a diagonal watermark, and reads the watermark', async () => {
  const { body, record } = await scanned((context) => {
    write(context, ['DRAFT'], 170, 330, { size: 100, colour: '#aaaaaa', degrees: -35 });
    write(context, first, 180, 200);
  });
  expect([body, record.approvalStatus]).toEqual([first.join(' '), 'draft']);
});

it('reads highlighted words, and figures without their footnote marks', async () => {
  const { body } = await scanned((context) => {
    context.fillStyle = '#999999';
    context.fillRect(90, 84, 110, 15);
    write(context, first, 30, 80);
    write(context, ['2'], write(context, ['The motion carried 6-1'], 30, 125), 121, { size: 7 });
  });
  expect(body).toBe(`${first.join(' ')} The motion carried 6-1`);
});
