import { createCanvas } from '@napi-rs/canvas';
import { expect, it } from 'vitest';
import { compressed } from '#pipeline/public/pdf-writer/sandboxed/compression.ts';

/** A white page with black strokes in a window of the given share of its height. */
function pageWith(share: number, [light, dark]: readonly [string, string]) {
  const canvas = createCanvas(800, 1_100);
  const context = canvas.getContext('2d');
  context.fillStyle = '#ffffff';
  context.fillRect(0, 0, 800, 1_100);
  const paper = context.createLinearGradient(0, 0, 800, 0);
  paper.addColorStop(0, light);
  paper.addColorStop(1, dark);
  context.fillStyle = paper;
  context.fillRect(0, 0, 800, share * 1_100);
  context.fillStyle = '#000000';
  for (let x = 50; x < 750; x += 9.5) context.fillRect(x, 10, 2.3, 18);
  return canvas;
}

it.each([0.04, 0.2, 1])('keeps the tones of shaded paper that fills %d of a page', (share) => {
  expect(compressed(pageWith(share, ['#e8e8e8', '#c8c8c8'])).palette).toBeNull();
});

it('uses a palette for print on white paper', () => {
  expect(compressed(pageWith(1, ['#ffffff', '#fafafa'])).palette).not.toBeNull();
});
