// Invented minutes for the PDF exports. What must not be published contains "Quorvax" or is drawn in red.
import { createCanvas, loadImage } from '@napi-rs/canvas';
import { scanOf, scanPdf } from '#fixtures/degraded/scan.ts';
import { content, helvetica, type RawObject, rawPdf } from '#fixtures/hostile/raw-pdf.ts';

/** A line of text, a heading after `# `, or the drawing `[red]` or `[blue]`. */
type Row = string;

interface Extras {
  /** Entries of every page and of the catalog. The `objects` are numbered from 5. */
  readonly page?: string;
  readonly catalog?: string;
  readonly objects?: readonly RawObject[];
  /** Operators before each page's content. */
  readonly prefix?: string;
  readonly box?: string;
}

function operatorsOf(rows: readonly Row[]): string {
  let y = 780;
  return rows
    .map((row) => {
      const colour = { '[red]': '1 0 0', '[blue]': '0 0 1' }[row];
      y -= colour ? 50 : row.startsWith('# ') ? 28 : 15;
      if (colour) return `q ${colour} rg 60 ${y} m 400 ${y} l 230 ${y + 36} l f Q`;
      return `BT /${row.startsWith('# ') ? 'F2 13' : 'F1 11'} Tf 60 ${y} Td (${row.replace('# ', '')}) Tj ET`;
    })
    .join('\n');
}

export function minutesPdf(pages: readonly (readonly Row[])[], extras: Extras = {}): Uint8Array {
  const { page = '', catalog = '', objects = [], prefix = '', box = '0 0 595 842' } = extras;
  const first = 5 + objects.length;
  const kids = pages.map((_, index) => `${first + 2 * index} 0 R`).join(' ');
  return rawPdf([
    `<< /Type /Catalog /Pages 2 0 R ${catalog} >>`,
    `<< /Type /Pages /Kids [${kids}] /Count ${pages.length} /MediaBox [${box}] /Resources << /Font << /F1 3 0 R /F2 4 0 R >> >> >>`,
    helvetica,
    helvetica.replace('Helvetica', 'Helvetica-Bold'),
    ...objects,
    ...pages.flatMap((rows, index) => [
      `<< /Type /Page /Parent 2 0 R /Contents ${first + 2 * index + 1} 0 R ${page} >>`,
      content(`${prefix}\n${operatorsOf(rows)}`),
    ]),
  ]);
}

export const header = (date: string): Row[] => [
  '# Hollowbrook Parish Council',
  `# Minutes of the meeting held on ${date}`,
  'Present: Alma Thorngate \\(Chair\\), Basil Millrace, Cora Fennimore',
];

export const openItems = (subject: string): Row[] => [
  '# 1. Minutes of the previous meeting',
  'It was RESOLVED that the minutes be approved as a correct record.',
  `# 2. Repair of the ${subject}`,
  `The clerk had received three quotations for the repair of the ${subject}.`,
  'It was RESOLVED that the cheapest quotation be accepted.',
];

export const closedItem: Row[] = [
  '# 3. Grievance of Quorvax',
  'This item was taken in private.',
  'The members discussed the conduct of Quorvax at length and in some detail.',
  '[red]',
];

export const lastItem: Row[] = [
  '# 4. Flowers on the green',
  'It was RESOLVED that tulips be planted along the footpath in the autumn.',
];

/** Has "Quorvaxton" once whole, and once hyphenated over a page break. */
export const toBeMasked: Row[][] = [
  [
    ...header('4 March 2024'),
    ...openItems('lychgate'),
    '# 3. Complaint about a hedge',
    'A letter from Mrs Quorvaxton about the hedge was read to the members.',
    'The clerk was asked to send a polite answer before the end of May to Mrs Quor-',
  ],
  ['vaxton and to the owner of the hedge.', 'It was RESOLVED that the complaint be noted.', ...lastItem],
];

/** An agenda that describes the closed item, which has drawings and a page without words. */
export const longClosure: Row[][] = [
  [
    ...header('8 April 2024'),
    'Agenda',
    'Minutes of the previous meeting',
    'Repair of the pavilion',
    'Whether to dismiss Quorvax',
    'Flowers on the green',
    ...openItems('pavilion').toSpliced(4, 0, '[blue]'),
    ...closedItem,
  ],
  ['[red]'],
  ['[red]', 'It was RESOLVED that Quorvax be given a written warning.', '[red]', ...lastItem],
];

/** Two meetings that share the second page. */
export const volume: Row[][] = [
  [...header('6 May 2024'), ...openItems('bandstand')],
  [
    '# 3. Allotments',
    'It was RESOLVED that the rhubarb plot be let again.',
    'The meeting closed at 9.05 pm.',
    '# ',
    ...header('3 June 2024'),
    ...openItems('sundial'),
  ],
];

/** A scan of an open book whose pages lie at these angles. */
export async function spreadOf(pages: readonly (readonly Row[])[], skews: readonly number[]): Promise<Uint8Array> {
  const resolution = 150;
  const halves = await Array.fromAsync(pages, async (rows, index) => {
    const scan = await scanOf(minutesPdf([rows]), { resolution, skew: skews[index] ?? 0 }, 1);
    return loadImage(scan.pages[0]?.jpeg ?? new Uint8Array());
  });
  const [width, height] = [halves.reduce((sum, half) => sum + half.width, 0), halves[0]?.height ?? 0];
  const canvas = createCanvas(width, height);
  for (const [index, half] of halves.entries()) canvas.getContext('2d').drawImage(half, index * half.width, 0);
  return scanPdf([{ jpeg: canvas.toBuffer('image/jpeg', 85), width, height }], { resolution });
}
