// Draws invented scans in which some words lie under correction tape, a streaky marker or something harmless.
import { fileURLToPath } from 'node:url';
import { type Canvas, createCanvas, GlobalFonts, type SKRSContext2D } from '@napi-rs/canvas';
import { greyOf } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import type { PlacedImage } from '#pipeline/readers/ocr/render/placed-image.ts';
import type { Box } from '#schemas/pages.ts';

const faces = { sans: 'LiberationSans-Regular.ttf', bold: 'LiberationSans-Bold.ttf', serif: 'FoxitSerif.pfb' } as const;
for (const [name, file] of Object.entries(faces))
  GlobalFonts.registerFromPath(fileURLToPath(import.meta.resolve(`pdfjs-dist/standard_fonts/${file}`)), `Scan-${name}`);

/** Draws on a box, in pixels of 300 dpi. */
export type Cover = (pen: SKRSContext2D, box: Box) => void;

export const film =
  (colour: string): Cover =>
  (pen, box) => {
    pen.fillStyle = colour;
    pen.fillRect(...box);
  };

/** `through` is the share of the ink that shows. */
export const tape = (through: number, colour = '255,255,255'): Cover => film(`rgba(${colour},${1 - through})`);

/** `widths` are those of the dark and the light streaks in turn. */
export const streaky =
  ({ degrees = 0, widths = [6, 3], dark = 0.65, light = 0.15, colour = '0,0,0' } = {}): Cover =>
  (pen, [left, top, width, height]) => {
    pen.save();
    pen.beginPath();
    pen.rect(left, top, width, height);
    pen.clip();
    pen.translate(left, top);
    pen.rotate((degrees * Math.PI) / 180);
    const reach = width + height;
    for (let [at, y] = [0, -reach]; y < reach; y += widths[at % widths.length] ?? 1, at += 1) {
      pen.fillStyle = `rgba(${colour},${at % 2 === 0 ? dark : light})`;
      pen.fillRect(-reach, y, 2 * reach, widths[at % widths.length] ?? 1);
    }
    pen.restore();
  };

/** The words in square brackets are covered. */
export type CoveredLine = string | readonly [string, Cover];

export interface Sheet {
  readonly dpi?: number;
  readonly paper?: string;
  readonly face?: keyof typeof faces;
  /** Of the covered words. */
  readonly ink?: string;
}

export interface CoveredScan {
  readonly canvas: Canvas;
  readonly placed: PlacedImage;
  readonly words: readonly { readonly text: string; readonly box: Box; readonly isCovered: boolean }[];
}

export function coveredScan(lines: readonly CoveredLine[], sheet: Sheet = {}): CoveredScan {
  const { dpi = 300, paper = '#fff', face = 'sans', ink = '#111' } = sheet;
  const [width, height] = [1650, 210 + 90 * lines.length];
  const canvas = createCanvas((width * dpi) / 300, (height * dpi) / 300);
  const pen = canvas.getContext('2d');
  pen.scale(dpi / 300, dpi / 300);
  film(paper)(pen, [0, 0, width, height]);
  pen.font = `46px Scan-${face}`;
  const words = lines.flatMap((line, row) => {
    const [marked, cover] = typeof line === 'string' ? [line] : line;
    const [before = '', covered = ''] = marked.split(/[[\]]/);
    const text = marked.replace(/[[\]]/g, '');
    const [xOf, y] = [(at: number) => 150 + pen.measureText(text.slice(0, at)).width, 150 + 90 * row];
    const own = Array.from(text.matchAll(/\S+/g), ({ 0: word, index }) => {
      const isCovered = index >= before.length && index < before.length + covered.length;
      pen.fillStyle = isCovered ? ink : '#111';
      pen.fillText(word, xOf(index), y);
      const { width: wide, actualBoundingBoxAscent: above, actualBoundingBoxDescent: below } = pen.measureText(word);
      const box: Box = [0.24 * xOf(index), 0.24 * (y - above), 0.24 * wide, 0.24 * (above + below)];
      return { text: word, box, isCovered };
    });
    cover?.(pen, [Math.round(xOf(before.length)) - 5, y - 42, Math.round(pen.measureText(covered).width) + 10, 56]);
    return own;
  });
  const image = greyOf(canvas.data(), canvas.width, canvas.height, 4);
  const size = { pageWidth: 0.24 * width, pageHeight: 0.24 * height };
  return { canvas, words, placed: { image, left: 0, top: 0, scaleX: dpi / 72, scaleY: dpi / 72, ...size } };
}
