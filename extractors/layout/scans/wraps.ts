// Decides by its words whether a sentence wraps on a scan, where lines are ragged and sizes, weights and indents uneven.
//
//        The secretary was asked to write to the          ← the next word would have fitted
//   County Engineer about the state of the bridge at
//   Millbrook.
import { isProse, opensEntry } from '../line-measures.ts';
import { type Line, right } from '../model.ts';
import { layoutThresholds } from '../thresholds.ts';
import { endsOpen, endsSentence } from '../transcriptions/transcriptions.ts';
import { endsBroken } from '../word-breaks.ts';
import { median } from './scan.ts';
import { scanParagraphThresholds as t } from './thresholds.ts';

/** Points by which two lines with the same indent may differ. */
export function indentTolerance({ scanned, size }: Line): number {
  return Math.max(layoutThresholds.indentPt, scanned ? t.indentEm * size : 0);
}

/** The distance (points) at which the sentences of a typed column wrap, be it single, double or triple spacing. */
export function scannedSpacing(lines: readonly Line[]): number | undefined {
  const distances = lines.flatMap((line, i) => {
    const above = lines[i - 1];
    if (!above?.typewritten || above.page !== line.page || !isProse(above) || !startsLowercase(line)) return [];
    const distance = line.baseline - above.baseline;
    return distance > 0 && distance <= t.maxSpacingEm * line.size ? distance : [];
  });
  return distances.length >= t.spacingSample ? median(distances) : undefined;
}

/**
 * True if `line` plainly continues the paragraph. `edge` is the right edge of the paragraph's column, and `spacing` the
 * usual distance of its lines, or null across the break of a page or column.
 */
export function wrapsOnScan(paragraph: readonly Line[], line: Line, edge: number, spacing: number | null): boolean {
  const above = paragraph.at(-1);
  if (!above?.scanned || !line.scanned || above.text.endsWith(':')) return false;
  const distance = spacing === null ? 1 : (line.baseline - above.baseline) / spacing;
  const share = above.box[2] / (edge - above.box[0]);
  if (distance <= 0 || distance > layoutThresholds.spacedOutGap) return false;
  const isOpen = endsBroken(above.text) || (endsOpen(above.text) && !above.text.endsWith(','));
  const isEnded = endsSentence(above.text) || above.text.endsWith(';');
  const isClose = distance <= layoutThresholds.paragraphGap;
  const room = edge - right(above.box) - (line.words[0]?.word.box[2] ?? 0);
  const isFull = share >= t.wrapShare && room <= (above.typewritten ? t.slackEm : 1) * above.size;
  if (startsLowercase(line)) {
    if (isEnded || !isClose)
      return isFull && (isClose || !isEnded) && isRunningText(above) && !startsAlike(paragraph, line);
    if (isOpen) return share >= t.openWrapShare;
    return share >= t.wrapShare && above.words.length > 2 && (isFull || !startsAlike(paragraph, line));
  }
  if (!isClose || !isSameType(above, line) || opensPart(line, isOpen || isInitial(above))) return false;
  if (spacing !== null && !keepsIndent(paragraph, line)) return false;
  if (!isEnded) return (isFull || (isOpen && share >= t.wrapShare)) && isRunningText(above);
  return spacing !== null && above.typewritten && isFull && isBelowIndent(paragraph, line) && isRunningText(line);
}

/** A speck may precede the word, but not a list mark. */
function startsLowercase({ text }: Line): boolean {
  return /^[,.'‘’~_|]?\p{Ll}/u.test(text) && !opensEntry(text) && !/^[oe] \p{Lu}/u.test(text);
}

/** The entries of a list in lowercase, such as those that each begin with "that". */
function startsAlike([first]: readonly Line[], line: Line): boolean {
  return first?.words[0]?.word.text === line.words[0]?.word.text;
}

/** Unlike a row of names or a title in capitals. */
function isRunningText({ words }: Line): boolean {
  return words.filter(({ word }) => /^\p{Ll}{2}/u.test(word.text)).length >= t.lowercaseWords;
}

function isSameType(above: Line, line: Line): boolean {
  return above.bold === line.bold && Math.max(above.size, line.size) <= t.sameSize * Math.min(above.size, line.size);
}

/** The line ends with a title or an initial, so a name follows. */
function isInitial({ text }: Line): boolean {
  return /(?:^| )\p{Lu}\p{Ll}{0,2}\.$/u.test(text.slice(-5)) && !endsSentence(text);
}

/** A label, a heading in capitals, or the entry of a list. An initial is none if the line above calls for a name. */
function opensPart({ text }: Line, expectsName: boolean): boolean {
  if (opensEntry(text)) return !(expectsName && /^\p{Lu}\. \p{Lu}/u.test(text));
  if (expectsName) return false;
  return (
    !/^["“„«(]?[\p{Lu}\d\p{Sc}]/u.test(text) ||
    /^\P{Ll}{1,200}$|^[\p{L} ]{3,24}:|^\d{1,2}(?:\.\d{1,2}){0,3} \p{Lu}/u.test(text)
  );
}

/** It begins where the line above does, or left of a first line. */
function keepsIndent(paragraph: readonly Line[], line: Line): boolean {
  const shift = line.box[0] - (paragraph.at(-1) ?? line).box[0];
  const maxOutdent = paragraph.length === 1 ? layoutThresholds.deepIndentPt : indentTolerance(line);
  return shift <= indentTolerance(line) && -shift <= maxOutdent;
}

/** The paragraph begins with an indent, so a line without one begins no other. */
function isBelowIndent([first]: readonly Line[], line: Line): boolean {
  return first !== undefined && !opensEntry(first.text) && first.box[0] - line.box[0] > indentTolerance(line);
}
