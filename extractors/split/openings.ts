// Turns the openings that the model finds into headers. Unlike the rules for titles, it also knows opening sentences.
//
//   Jens Hansen    Peder Madsen
//   Aar 1912 den 3. Maj holdt Sogneraadet     ← opening
//   Møde i Skolen.
import { diceCoefficient } from '../text/similarity.ts';
import { isAppendixLabel, isEmphasised } from './cues.ts';
import { type Header, headerFrom } from './headers.ts';
import type { SplitModel } from './model/linear.ts';
import { rowsAbove } from './model/opening-features.ts';
import { cuesAt, hasCue, isSignatureLine } from './model/row-cues.ts';
import { candidatesOf, chooseOpenings, type Opening, scoreRows } from './model/sequence.ts';
import { gapAbove, keyOf, type RowText, wordsOf } from './rows.ts';
import { splitThresholds as t } from './thresholds.ts';

export interface LearnedHeader extends Header, Opening {
  /** Signatures or the closing of a meeting are just above it. */
  readonly followsSignatures: boolean;
}

/** The possible openings after the `first` header, in order. */
export function learnedHeaders(text: RowText, first: Header, model: SplitModel): LearnedHeader[] {
  const candidates = candidatesOf(text, first.from, scoreRows(text, first.from, model.opening));
  return chooseOpenings(text, candidates, model.sequence).flatMap(({ row, probability, isChosen }) => {
    if ((!isChosen && probability < t.faintOpening) || isSignatureLine(text, row)) return [];
    const start = afterSignatures(text, row, first);
    const header = headerFrom(text, start, first);
    const above = rowsAbove(text, header.from).slice(0, t.edgeRows);
    const followsSignatures = above.some((at) => hasCue(text, at, 'names', 'adjourned', 'signatures'));
    return { ...header, row: start, probability, isChosen, followsSignatures };
  });
}

/** The later meetings of a minute book, where they follow each other on the page. Null if the file is none. */
export function minuteBookEntries(
  text: RowText,
  first: Header,
  headers: readonly LearnedHeader[],
): LearnedHeader[] | null {
  const { rows, lexicon } = text;
  const possible = headers.filter(
    ({ from, title }) => !rows.slice(from - 1, title + 1).some((row) => isAppendixLabel(row, lexicon)),
  );
  const sure = possible.filter(
    (each) => each.isChosen && (each.probability >= t.sureOpening || isWordedAlike(text, each, first)),
  );
  const entries = sure.filter(({ opensPage, followsSignatures }) => !opensPage && followsSignatures);
  if (entries.length < Math.max(t.bookOpenings, sure.length * t.midPageShare)) return null;
  const opensDated = ({ row }: LearnedHeader): boolean =>
    [0, 1, 2].some((i) => hasCue(text, row + i, 'date', 'date of other'));
  const isSigningUsual = sure.filter((each) => each.followsSignatures).length >= t.templateShare * sure.length;
  const isDateUsual = sure.filter(opensDated).length >= t.templateShare * sure.length;
  return possible.filter((each, i) => {
    if (![0, 1, 2].some((k) => hasCue(text, each.row + k, 'meeting', 'minutes', 'held', 'body'))) return false;
    const near = possible.slice(Math.max(0, i - t.templates), i + t.templates);
    const models = [first, ...near.filter((other) => other !== each && other.probability >= t.sureOpening)];
    const isUsual = models.some((other) => isWordedAlike(text, each, other));
    const isDated = opensDated(each) || !isDateUsual;
    if (isSigningUsual && !each.followsSignatures) return each.isChosen && isUsual && isDated;
    if (!isDated) return each.isChosen && isUsual;
    return isUsual ? each.isChosen || each.followsSignatures : each.isChosen && each.probability >= t.sureOpening;
  });
}

/** Whether the titles or opening rows of two headers have mostly the same words. */
export function isWordedAlike({ rows, lexicon }: RowText, one: Header, other: Header): boolean {
  const [own = [], others = []] = [one, other].map(({ title }) => wordsOf(rows.slice(title, title + 1), lexicon));
  return own.length > 0 && diceCoefficient(own, others) >= t.templateShare;
}

/** The last signatures of a meeting look like the letterhead of the next, above all at the top of a page. */
function afterSignatures(text: RowText, from: number, first: Header): number {
  const isSignature = (at: number): boolean => {
    const row = text.rows[at];
    if (!row || isEmphasised(row) || first.keys.includes(keyOf(text, row))) return false;
    const isApart = row.pageStart !== at && gapAbove(text.rows, at) > gapAbove(text.rows, at + 1) + t.gapEm / 2;
    return !isApart && cuesAt(text, at).cues.join() === 'names';
  };
  if (!hasCue(text, rowsAbove(text, from)[0] ?? -1, 'names', 'adjourned')) return from;
  let at = from;
  while (at < from + t.headerRows && isSignature(at)) at++;
  return hasCue(text, at, 'meeting', 'held', 'date') ? at : from;
}
