// Builds the lines and regions of a transcription from the text and coordinates that every format gives.
import { enclosing } from '#extractors/layout/model.ts';
import type { Box } from '#schemas/pages.ts';
import type { Point, TranscribedLine, TranscribedRegion, TranscribedWord } from '../model.ts';

/** What a file calls a word. It may also be a part of one, or several. */
export interface Piece {
  readonly text: string;
  readonly spelled?: string | undefined;
  readonly box?: Box | undefined;
  readonly bold?: boolean | undefined;
  readonly struck?: boolean | undefined;
  readonly blackened?: boolean | undefined;
}

/** No page is larger in any unit, and sums of such numbers stay finite. */
const maxCoordinate = 1e7;

export function numberIn(text: string | undefined): number | undefined {
  const value = text?.trim() ? Number(text.replace(',', '.')) : Number.NaN;
  return Math.abs(value) <= maxCoordinate ? value : undefined;
}

/** From `1,2 3,4` or `1 2 3 4`. */
export function pointsIn(text = ''): Point[] {
  const numbers = text.split(/[\s,()]/).flatMap((part) => numberIn(part) ?? []);
  return numbers.flatMap((y, index): Point[] => (index % 2 ? [[numbers[index - 1] ?? 0, y]] : []));
}

/** Undefined unless the points span an area. */
export function boxAround(points: readonly Point[]): Box | undefined {
  const box = points.length > 1 ? enclosing(points.map(([x, y]): Box => [x, y, 0, 0])) : undefined;
  return box && box[2] > 0 && box[3] > 0 ? box : undefined;
}

export function sizeOf(width: number | undefined, height: number | undefined): { size?: Point } {
  return width && height && width > 0 && height > 0 ? { size: [width, height] } : {};
}

export function tokensOf(text: string): string[] {
  return text
    .normalize('NFC')
    .replaceAll('ſ', 's')
    .replace(/\u00AD(?=\s{0,100}$)/u, '-')
    .replace(/\p{Cf}|\p{Cs}/gu, '')
    .split(/[\s\p{Cc}]/u)
    .filter((token) => token !== '');
}

/**
 * The words are those of `text`. They get the boxes of the pieces only if these spell the same text, since editors
 * correct a line and leave its old words in the file.
 */
export function lineOf(
  text: string,
  pieces: readonly Piece[],
  geometry: { readonly box: Box | undefined; readonly baseline: readonly Point[] },
): TranscribedLine[] {
  const tokens = tokensOf(text);
  if (tokens.length === 0) return [];
  const spelled = pieces.map((piece) => ({ piece, tokens: tokensOf(piece.text) }));
  const isSame = spelled.flatMap((one) => one.tokens).join('') === tokens.join('');
  const owners = isSame
    ? spelled.flatMap(({ piece, tokens: own }) =>
        Array<Piece>(own.join('').length).fill(own.length > 1 ? { ...piece, box: undefined } : piece),
      )
    : [];
  let end = 0;
  const words = tokens.map((token) => {
    end += token.length;
    return wordOf(token, [...new Set(owners.slice(end - token.length, end))]);
  });
  // If it is not known which words were redacted, all are.
  if (!isSame && pieces.some(({ blackened }) => blackened)) for (const word of words) word.blackened = true;
  const boxes = pieces.flatMap(({ box }) => (box ? [box] : []));
  const box = geometry.box ?? (boxes.length > 0 ? enclosing(boxes) : undefined);
  return [{ ...(box && { box }), ...(geometry.baseline.length > 1 && { baseline: [...geometry.baseline] }), words }];
}

function wordOf(text: string, pieces: readonly Piece[]): TranscribedWord {
  const boxes = pieces.flatMap(({ box }) => (box ? [box] : []));
  const spelled =
    pieces.some((piece) => piece.spelled) && pieces.flatMap((piece) => tokensOf(piece.spelled ?? piece.text)).join('');
  return {
    text,
    ...(spelled && { spelled }),
    ...(boxes.length > 0 && boxes.length === pieces.length && { box: enclosing(boxes) }),
    ...(pieces[0]?.bold && { bold: true }),
    ...(pieces[0]?.struck && { struck: true }),
    ...(pieces.some(({ blackened }) => blackened) && { blackened: true }),
  };
}

/** By the region types of PAGE, and the labels that Transkribus and eScriptorium (SegmOnto) give them in ALTO. */
export function furnitureOf(label: string | undefined): TranscribedRegion['furniture'] {
  const type = label?.toLowerCase().replace(/[^a-z]/g, '') ?? '';
  if (/^(?:pagenumber|pagination|numberingzone)/.test(type)) return 'page-number';
  if (/^(?:marginal|margintext)/.test(type)) return 'margin';
  return /^(?:header$|footer$|catchword|signaturemark|runningtitle|quiremarks)/.test(type) ? 'running-line' : undefined;
}

/** The name of Transkribus for a redaction, as a tag and as a type of region. */
export const isBlackening = (label: string | undefined): boolean => /^blackening/i.test(label ?? '');

/** A redaction that has neither a place nor words of its own covers the page. */
export function redactedArea(
  box: Box | undefined,
  isEmpty: boolean,
  size: Point = [maxCoordinate, maxCoordinate],
): Box[] {
  return box || isEmpty ? [box ?? [0, 0, ...size]] : [];
}

export function regionOf(
  lines: TranscribedLine[],
  box: Box | undefined,
  furniture: TranscribedRegion['furniture'],
): TranscribedRegion[] {
  return lines.length > 0 ? [{ ...(box && { box }), ...(furniture && { furniture }), lines }] : [];
}

export function producerOf(text: string | undefined): string | null {
  return tokensOf(text?.slice(0, 100) ?? '').join(' ') || null;
}
