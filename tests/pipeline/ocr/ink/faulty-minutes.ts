// Draws one page of invented minutes in which a "not" or a sum is easily lost.
import path from 'node:path';
import { createCanvas, GlobalFonts, type SKRSContext2D } from '@napi-rs/canvas';
import { chanceOf } from '#fixtures/chance.ts';
import { scanPdf } from '#fixtures/degraded/scan.ts';
import { scanned } from '#fixtures/degraded/scanner.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';

const lines = [
  'Oakmere Parish Council',
  'Minutes of the meeting held on 9 June 1958',
  'Present: Ada Finch, Boris Plum, Cora Reed.',
  '',
  '1. Bus shelter',
  'Resolved that the bench be mended for £275.',
  'The motion was carried by 6 votes to 1.',
  '',
  '2. Footpath',
  'The request for a gate was not approved.',
];
const [sumRow, notRow] = [5, 9];
const [beforeNot, afterNot] = ['The request for a gate was ', ' approved.'];
const sheet = { width: 460, height: 280, left: 70, top: 50, leading: 19 };
const yOf = (row: number) => sheet.top + row * sheet.leading;

interface Pen {
  readonly context: SKRSContext2D;
  xAfter(text: string): number;
  type(text: string, x: number, y: number, grey?: number): void;
  /** Erases a row and types it again. A part is text, or text with its grey. */
  retype(row: number, ...parts: (string | [string, number])[]): void;
}

export const faults = {
  none: () => undefined,
  'pale word': ({ retype }) => retype(notRow, beforeNot, ['not', 195], afterNot),
  'pale digit': ({ retype }) => retype(sumRow, 'Resolved that the bench be mended for £27', ['5', 190], '.'),
  'spaced word': ({ retype }) => retype(notRow, `${beforeNot} n o t ${afterNot}`),
  'underlined word': ({ context, xAfter }) =>
    context.fillRect(xAfter(beforeNot), yOf(notRow), xAfter('not') - sheet.left, 0.9),
  'underlined line': ({ context, xAfter }) =>
    context.fillRect(sheet.left, yOf(sumRow), xAfter(lines[sumRow] ?? '') - sheet.left, 0.9),
  'inserted word': ({ retype, type, xAfter }) => {
    retype(notRow, beforeNot.trim(), afterNot);
    type('not', xAfter(beforeNot) - 12, yOf(notRow) - 9.5);
  },
  'blotted word': ({ context, xAfter }) => {
    for (let x = xAfter(beforeNot); x < xAfter(`${beforeNot}not`) - 2; x += 2)
      context.fillRect(x, yOf(notRow) - 7, 1.5, 7);
  },
  stamp: ({ context, xAfter }) => {
    context.translate(xAfter('Resolved that the bench be mended'), yOf(sumRow) + 9);
    context.rotate(-0.18);
    Object.assign(context, { font: '18px Stamp', fillStyle: '#555', strokeStyle: '#555', lineWidth: 1.2 });
    context.fillText('ENTERED', 0, 0);
    context.strokeRect(-8, -22, 105, 32);
  },
  'pale item beside show-through': ({ context, retype, type }) => {
    for (const row of [notRow - 1, notRow]) retype(row, [lines[row] ?? '', 175]);
    context.transform(-1, 0, 0, 1, sheet.width, 0);
    for (const row of [1, 2]) type('The clerk read the accounts of the year', 60, yOf(row) + 7, 195);
  },
  'sheet beneath': ({ context, type }) => {
    context.filter = 'blur(1.6px)';
    for (const row of [2, 3, 6, 10]) type('Resolved that the pound be sold.', sheet.left, yOf(row) + 7, 175);
  },
  negative: ({ context }) => {
    Object.assign(context, { globalCompositeOperation: 'difference', fillStyle: '#e8e8e8' });
    context.fillRect(0, 0, sheet.width, sheet.height);
  },
  'facing page': ({ context, type }) => {
    for (const row of lines.keys()) type(row % 2 ? 'was not agreed' : 'lost by 4 to 3', sheet.width - 38, yOf(row));
    context.fillStyle = '#777';
    context.fillRect(sheet.width - 52, 0, 5, sheet.height);
  },
  logo: ({ context }) => {
    context.arc(290, 34, 24, 0, 7);
    context.lineWidth = 3;
    context.stroke();
    context.font = '14px Stamp';
    context.fillText('OPC', 275, 40);
  },
} satisfies Record<string, (pen: Pen) => unknown>;
export type Fault = keyof typeof faults;

export function faultyMinutes(fault: Fault, font = 'FoxitFixed.pfb', resolution = 200): Uint8Array {
  const fonts = path.join(packageRoot, 'node_modules/pdfjs-dist/standard_fonts');
  GlobalFonts.registerFromPath(path.join(fonts, font), font);
  GlobalFonts.registerFromPath(path.join(fonts, 'LiberationSans-Bold.ttf'), 'Stamp');
  const scale = resolution / 72;
  const canvas = createCanvas(Math.round(sheet.width * scale), Math.round(sheet.height * scale));
  const context = canvas.getContext('2d');
  context.scale(scale, scale);
  const erase = (top: number, height: number) => {
    Object.assign(context, { globalCompositeOperation: 'source-over', fillStyle: 'white' });
    context.fillRect(0, top, sheet.width + 1, height);
  };
  const type: Pen['type'] = (text, x, y, grey = 30) => {
    const colour = `rgb(${grey}, ${grey}, ${grey})`;
    Object.assign(context, { globalCompositeOperation: 'darken', fillStyle: colour, strokeStyle: colour });
    context.fillText(text, x, y);
    context.strokeText(text, x, y);
  };
  const xAfter = (text: string) => sheet.left + context.measureText(text).width;
  const retype: Pen['retype'] = (row, ...parts) => {
    erase(yOf(row) - 12, 17);
    let before = '';
    for (const [text, grey] of parts.map((part) => (typeof part === 'string' ? ([part] as const) : part))) {
      type(text, xAfter(before), yOf(row), grey);
      before += text;
    }
  };
  Object.assign(context, { font: `12px "${font}"`, lineWidth: 0.25 });
  erase(0, sheet.height + 1);
  for (const [row, line] of lines.entries()) retype(row, line);
  faults[fault]({ context, xAfter, type, retype });
  const wear = { resolution, skew: 0.4, blur: 0.5, noise: 3, jpeg: 80 };
  return scanPdf([scanned(canvas, wear, chanceOf(1958))], wear);
}
