// Draws invented typewritten minutes with the faults of real scans: markers, grain, heavy full stops and ticks.
import { chanceOf } from '#fixtures/chance.ts';
import { rawPdf } from '#fixtures/hostile/raw-pdf.ts';
import type { GreyImage } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { pageImage } from '#pipeline/readers/ocr/render/page-image.ts';
import { openDrawable } from '#pipeline/readers/ocr/render/pdf-drawing.ts';
import { ocrLimits } from '#pipeline/system/limits.ts';

export const typescripts = {
  dan: [
    'Referat af mødet i Ørbæk Vandværk',
    'Afholdt torsdag den 17. marts 1977',
    'Til stede var formanden og kassereren.',
    'Hr. K. Mølgaard',
    'Fru A. Thygesen',
    'Regnskabet blev læst op og godkendt.',
    'Det blev vedtaget at købe en pumpe.',
  ],
  deu: [
    'Niederschrift des Schützenvereins',
    'Sitzung am Dienstag, 24. Oktober 1978',
    'Anwesend waren folgende Mitglieder.',
    'Dr. F. Brückner',
    'Frau H. Löffler',
    'Der Bericht wurde zur Kenntnis genommen.',
    'Der Vorstand beschloss den Ankauf.',
  ],
} as const;

/** Points: Courier of 12 points on a page of 400 by 220. */
const type = { left: 40, top: 185, leading: 20, pitch: 7.2 } as const;
export const sheet = { width: 400, height: 220, dpi: 200 } as const;

export interface Faults {
  readonly heavyStops?: boolean;
  /** The rows that are ticked off. */
  readonly ticks?: readonly number[];
}

export async function typewritten(
  lines: readonly string[],
  { heavyStops, ticks = [] }: Faults = {},
): Promise<GreyImage> {
  const drawing = lines.flatMap((line, row) => {
    const y = type.top - row * type.leading;
    const xOf = (column: number): number => type.left + column * type.pitch;
    const text = Buffer.from(line, 'latin1').toString('hex');
    const stops = [...line.matchAll(/\./gu)].map(
      ({ index }) => `${xOf(index + 0.5)} ${y + 1.6} m ${xOf(index + 0.51)} ${y + 1.6} l`,
    );
    const end = xOf(line.length + 0.6);
    return [
      `0.25 w BT /F 12 Tf 2 Tr ${type.left} ${y} Td <${text}> Tj ET`,
      heavyStops && stops.length > 0 ? `1 J 3.6 w ${stops.join(' ')} S` : '',
      ticks.includes(row) ? `0.6 w ${end} ${y + 3} m ${end + 3} ${y} l ${end + 12} ${y + 9} l S` : '',
    ];
  });
  const pdf = await openDrawable(
    rawPdf([
      '<< /Type /Catalog /Pages 2 0 R >>',
      '<< /Type /Pages /Kids [3 0 R] /Count 1 >>',
      `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 ${sheet.width} ${sheet.height}] /Contents 4 0 R /Resources << /Font << /F 5 0 R >> >> >>`,
      { entries: '', data: drawing.join('\n') },
      '<< /Type /Font /Subtype /Type1 /BaseFont /Courier /Encoding /WinAnsiEncoding >>',
    ]),
    ocrLimits,
  );
  const { image } = (await pageImage(pdf, 1, 0, ocrLimits, sheet.dpi)).placed;
  await pdf.close();
  return image;
}

export interface Stroke {
  /** Of the paper under the marker, 0..255. */
  readonly grey: number;
  /** The first and the last row. */
  readonly rows: readonly [number, number];
  /** The first column, and the one after the last. */
  readonly columns: readonly [number, number];
  /** Draws the grey as black dots, as a photocopier does. */
  readonly grainy?: boolean;
}

/** A marker lets the darker type show through it. */
export function marked({ width, height, pixels }: GreyImage, { grey, rows, columns, grainy }: Stroke): GreyImage {
  const chance = chanceOf(7);
  const dots = (points: number): number => Math.round((points * sheet.dpi) / 72);
  const baselineOf = (row: number): number => sheet.height - type.top + row * type.leading;
  const [from, to] = [dots(type.left + columns[0] * type.pitch - 2), dots(type.left + columns[1] * type.pitch + 2)];
  const result = pixels.slice();
  for (let y = dots(baselineOf(rows[0]) - 11); y < dots(baselineOf(rows[1]) + 4); y += 1)
    for (let at = y * width + from; at < y * width + to; at += 1) {
      const under = ((pixels[at] ?? 255) * grey) / 255;
      if (grainy) result[at] = under > chance.int(0, 254) && (pixels[at] ?? 255) > 127 ? 255 : 0;
      else result[at] = under;
    }
  return { width, height, pixels: result };
}
