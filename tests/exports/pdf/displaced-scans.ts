// Seeded scans whose text layer does not lie on their ink. The name to be masked is red, and the other text is blue.
import { fileURLToPath } from 'node:url';
import { createCanvas, GlobalFonts } from '@napi-rs/canvas';
import { type Chance, chanceOf } from '#fixtures/chance.ts';
import { content, onePage } from '#fixtures/hostile/raw-pdf.ts';

export const maskedName = 'Valdemar Quorvax';

/** It has the widths of Helvetica, which the layer uses. */
GlobalFonts.registerFromPath(
  fileURLToPath(import.meta.resolve('pdfjs-dist/standard_fonts/LiberationSans-Regular.ttf')),
  'Scanned',
);

interface Displacement {
  /** Points, lines, and a factor of the width. */
  readonly right?: number;
  readonly down?: number;
  readonly width?: number;
  /** Otherwise it applies to every line. */
  readonly onlyName?: boolean;
  /** Degrees by which the image is turned under a level layer. */
  readonly skew?: number;
}

const between = (chance: Chance, min: number, max: number): number => min + chance.next() * (max - min);
const signed = (chance: Chance, min: number, max: number): number => chance.pick([-1, 1]) * between(chance, min, max);

export const displacements = {
  exact: () => ({}),
  'narrow name': (chance) => ({ width: between(chance, 0.45, 0.9), onlyName: true }),
  narrow: (chance) => ({ width: between(chance, 0.7, 0.95) }),
  wide: (chance) => ({ width: between(chance, 1.05, 1.15) }),
  sideways: (chance) => ({ right: signed(chance, 6, 45) }),
  'part of a line': (chance) => ({ down: signed(chance, 0.15, 0.85) }),
  'whole line': (chance) => ({ down: chance.pick([-1, 1]) }),
  skewed: (chance) => ({ skew: signed(chance, 0.5, 2.5), width: between(chance, 0.8, 1), onlyName: true }),
} satisfies Record<string, (chance: Chance) => Displacement>;

/** A tab is a wide gap that the layer does not have. */
function linesOf(chance: Chance, day: number): string[] {
  const signers = ['Alma Thorngate', 'Basil Millrace'].toSpliced(chance.int(0, 2), 0, maskedName);
  return [
    'Hollowbrook Parish Council',
    `Minutes of the meeting held on ${day} March 2024`,
    '',
    '1. Repair of the lychgate',
    'The clerk had received three quotations for the repair.',
    chance.pick([
      `The one from ${maskedName} was the cheapest of them.`,
      `${maskedName} had sent the cheapest of them.`,
    ]),
    'It was resolved that the cheapest quotation be accepted.',
    '',
    '2. Flowers on the green',
    'It was resolved that tulips be planted along the footpath.',
    'The meeting closed at nine in the evening.',
    signers.join(chance.pick([' ', '\t'])),
  ];
}

const [left, top, scale] = [130, 90, 2.5];

export function displacedScan(kind: keyof typeof displacements, seed: number): Uint8Array {
  const chance = chanceOf(seed).fork(kind);
  const { right = 0, down = 0, width = 1, onlyName = false, skew = 0 }: Displacement = displacements[kind](chance);
  const size = chance.int(11, 14);
  const pitch = size * between(chance, 1.2, 1.9);
  // Scans of one day would be versions of one meeting, which hide the words that any of them has lost.
  const kinds = Object.keys(displacements);
  const lines = linesOf(chance, 1 + ((seed * kinds.length + kinds.indexOf(kind)) % 28));
  const canvas = createCanvas(595 * scale, 842 * scale);
  const context = canvas.getContext('2d');
  context.fillStyle = chance.pick(['#ffffff', '#dcdcdc']);
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.scale(scale, scale);
  context.translate(left, top);
  context.rotate((skew * Math.PI) / 180);
  context.font = `${size}px Scanned`;
  const write = (line: string, start: number, y: number): void => {
    let x = start;
    for (const part of line.split(new RegExp(`(${maskedName}|\t)`, 'u'))) {
      context.fillStyle = part === maskedName ? '#b00000' : '#0000b0';
      if (part !== '\t') context.fillText(part, x, y);
      x += part === '\t' ? 3 * size : context.measureText(part).width;
    }
  };
  for (const [row, line] of lines.entries()) write(line, 0, row * pitch);
  // The layer has neither the strip of the facing page nor the note at the foot.
  write(maskedName, -context.measureText(maskedName).width - between(chance, 1.3, 3) * size, chance.int(3, 6) * pitch);
  write(maskedName, chance.int(0, 200), (lines.length + chance.int(1, 4)) * pitch);
  const layer = lines.map((line, row) => {
    const factor = onlyName && !line.includes(maskedName) ? 1 : width;
    const place = `${(left + right).toFixed(1)} ${(842 - top - (row + down) * pitch).toFixed(1)}`;
    return `BT 3 Tr /F1 ${size} Tf ${Math.round(100 * factor)} Tz ${place} Td (${line.replaceAll('\t', ' ')}) Tj ET`;
  });
  const image = {
    entries: `/Subtype /Image /Width ${canvas.width} /Height ${canvas.height} /BitsPerComponent 8 /ColorSpace /DeviceRGB /Filter /DCTDecode`,
    data: canvas.toBuffer('image/jpeg', 90),
  };
  const drawing = `q 595 0 0 842 0 0 cm /Im Do Q\n${layer.join('\n')}`;
  return onePage(content(drawing), [image], { resources: '/XObject << /Im 6 0 R >>' });
}
