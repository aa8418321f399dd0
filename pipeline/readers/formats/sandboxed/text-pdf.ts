// Writes lines of text as a PDF, with the files that they come from as attachments.
// The hash of the output is the document's id. So the font is Courier, which needs neither a font file nor metrics.
import { closeSync, openSync } from 'node:fs';
import { glyph, startFont } from '#pipeline/readers/pdf/writing/glyphless-font.ts';
import { addCompressed, numbers, type PdfFile, startPdf } from '#pipeline/readers/pdf/writing/objects.ts';
import { attachmentEntries, attachSource } from './attachments.ts';
import { checkPages, checkSize } from './problems.ts';

/** In points, from the top left. */
export interface TextPage {
  readonly width: number;
  readonly height: number;
  readonly lines: readonly TypedLine[];
  readonly strokes?: readonly Stroke[];
}

/** From one point to another. */
export type Stroke = readonly [x1: number, y1: number, x2: number, y2: number];

export interface TypedLine {
  /** From `printable`. */
  readonly text: string;
  readonly x: number;
  readonly baseline: number;
  readonly struck?: true | undefined;
  /** 1 for bold, plus 2 for italic. */
  readonly font?: number;
}

export interface TextFile {
  readonly bytes: Buffer;
  readonly extension: 'txt' | 'xml' | 'hocr' | 'md' | 'html' | 'docx' | 'doc' | 'rtf' | 'odt';
  readonly pages: readonly TextPage[];
}

/** In points: the smallest page, and its type. */
export const a4 = { width: 595, height: 842, margin: 57, size: 10, leading: 13 } as const;

/** The width of every character, in font sizes. */
export const pitch = 0.6;

/** By `TypedLine.font`: the name in the page's resources, and the standard font. */
export const fonts = [
  ['Text', 'Courier'],
  ['Bold', 'Courier-Bold'],
  ['Italic', 'Courier-Oblique'],
  ['BoldItalic', 'Courier-BoldOblique'],
] as const;

/** The characters of codes 128 to 159 in WinAnsiEncoding. Its other codes are those of Unicode. */
export const winAnsi = '€ ‚ƒ„…†‡ˆ‰Š‹Œ Ž  ‘’“”•–—˜™š›œ žŸ';
const inFont = (character: string): boolean => /^[ -~¡-ÿ]$/.test(character) || winAnsi.includes(character);

/** A page with a larger share of its letters as boxes would be of no use to a reader. */
const maxMissingLetters = 0.2;

/** Composes accents, and replaces or drops characters that only affect the layout. Tabs stay. */
export function printable(line: string): string {
  // Composing takes time that grows with the square of a letter's accents.
  if (/(?<!\p{M})\p{M}{100}/u.test(line)) throw new Error('a letter has 100 accents or more');
  return line
    .normalize('NFC')
    .replace(/[\uFB00-\uFB06]/g, (ligature) => ligature.normalize('NFKC'))
    .replace(/[\u2010\u2011\u2212]|\u00AD$/g, '-')
    .replace(/[\u00A0\u2000-\u200A\u202F\u205F\u3000]/g, ' ')
    .replace(/(?!\t)[\p{Cc}\u00AD\u200B-\u200F\u202A-\u202E\u2060-\u2069\uFEFF]/gu, '');
}

export function writeTextPdf(
  files: readonly TextFile[],
  { output, maxBytes }: { readonly output: string; readonly maxBytes: number },
): void {
  const pages = files.flatMap((file) => file.pages);
  checkPages(pages.length, 'text');
  checkLetters(pages);
  const descriptor = openSync(output, 'w');
  try {
    addText(startPdf(descriptor, { onSize: (size) => checkSize(size, maxBytes, 'PDF of the text') }), pages, files);
  } finally {
    closeSync(descriptor);
  }
}

export function textPdf(pages: readonly TextPage[], files: readonly TextFile[]): Buffer {
  checkLetters(pages);
  const parts: Uint8Array[] = [];
  addText(startPdf(parts, {}), pages, files);
  return Buffer.concat(parts);
}

function addText(pdf: PdfFile, pages: readonly TextPage[], files: readonly TextFile[]): void {
  const isStyled = pages.some(({ lines }) => lines.some(({ font }) => font));
  const couriers = fonts.slice(0, isStyled ? fonts.length : 1).map(([name, base]) => {
    const font = pdf.add(`/Type /Font /Subtype /Type1 /BaseFont /${base} /Encoding /WinAnsiEncoding`);
    return `/${name} ${font}`;
  });
  const boxes = startFont(pdf);
  const resources = `/Resources << /Font << ${couriers.join(' ')} /Box ${boxes.reference} >> >>`;
  const references = pages.map(({ width, height, lines, strokes: rules = [] }) => {
    const operators = lines.map((line) => operatorsOf(line, height, boxes.encode));
    const strokes = [
      ...lines.filter(({ struck }) => struck).map((line) => strikethrough(line, height)),
      ...rules.map(([x1, y1, x2, y2]) => `${numbers([x1, height - y1])} m ${numbers([x2, height - y2])} l S`),
    ];
    const contents = addCompressed(pdf, ['0.4 w BT', ...operators, 'ET', ...strokes].join('\n'));
    const size = numbers([width, height]);
    return pdf.add(`/Type /Page /Parent ${pdf.tree} /MediaBox [0 0 ${size}] /Contents ${contents} ${resources}`);
  });
  boxes.finish();
  const attached = files.map(({ bytes, extension }, index) =>
    attachSource(pdf, bytes, extension, files.length > 1 ? index + 1 : null),
  );
  pdf.finish(references, attachmentEntries(attached));
}

function checkLetters(pages: readonly TextPage[]): void {
  let [all, missing] = [0, 0];
  for (const { text } of pages.flatMap(({ lines }) => lines))
    for (const [letter] of text.matchAll(/[\p{L}\p{N}]/gu)) {
      all += 1;
      if (!inFont(letter)) missing += 1;
    }
  if (all === 0) throw new Error('it has no text');
  if (missing > maxMissingLetters * all) throw new Error('it is not in the Latin alphabet. Save it as PDF');
}

function strikethrough({ text, x, baseline }: TypedLine, height: number): string {
  const y = height - baseline + a4.size / 4;
  return `${numbers([x, y])} m ${numbers([x + [...text].length * pitch * a4.size, y])} l S`;
}

/** A character that Courier lacks is drawn as an empty box, which still reads as that character. */
function operatorsOf(
  { text, x, baseline, font = 0 }: TypedLine,
  height: number,
  boxOf: (text: string) => string,
): string {
  const [name] = fonts[font] ?? fonts[0];
  const shown = Array.from(text, (character) => {
    if (!inFont(character))
      return `> Tj /Box 1 Tf 1 Tr ${(100_000 * pitch) / glyph.width} Tz ${boxOf(character)} Tj /${name} 1 Tf 0 Tr 100 Tz <`;
    return (character > 'ÿ' ? 128 + winAnsi.indexOf(character) : character.charCodeAt(0)).toString(16);
  });
  return `/${name} 1 Tf ${numbers([a4.size, 0, 0, a4.size, x, height - baseline])} Tm <${shown.join('')}> Tj`;
}
