// Turns the openings that the model finds into headers. Unlike the rules for titles, it also knows opening sentences.
//
//   Jens Hansen    Peder Madsen
//   Aar 1912 den 3. Maj holdt Sogneraadet     ← opening
//   Møde i Skolen.
import { diceCoefficient } from '../text/similarity.ts';
import { isAppendixLabel, isEmphasised } from './cues.ts';
import { namesMeeting } from './formulas.ts';
import { hasProceedings } from './front-matter.ts';
import { type Header, headerFrom } from './headers.ts';
import type { SplitModel } from './model/linear.ts';
import { rowsAbove } from './model/opening-features.ts';
import { cuesAt, hasCue, isSignatureLine, isSigner } from './model/row-cues.ts';
import { candidatesOf, chooseOpenings, type Opening, scoreRows } from './model/sequence.ts';
import { gapAbove, isInFooter, keyOf, type RowText, wordsOf } from './rows.ts';
import { splitThresholds as t } from './thresholds.ts';

export interface LearnedHeader extends Header, Opening {
  /** Signatures or the closing of a meeting are just above it. */
  readonly followsSignatures: boolean;
}

/** The possible openings after the `first` header, in order. */
export function learnedHeaders(text: RowText, first: Header, model: SplitModel): LearnedHeader[] {
  const scored = scoreRows(text, first.from, model.opening).filter(({ row }) => !isInFooter(text, row));
  const candidates = candidatesOf(text, first.from, scored);
  return chooseOpenings(text, candidates, model.sequence).flatMap(({ row, probability, isChosen }) => {
    if ((!isChosen && probability < t.faintOpening) || isSignatureLine(text, row)) return [];
    const start = afterSignatures(text, row, first);
    const header = headerFrom(text, start, first);
    const above = rowsAbove(text, header.from).slice(0, t.edgeRows);
    const followsSignatures = above.some((at) => isSigner(text, at) || hasCue(text, at, 'adjourned', 'signatures'));
    return { ...header, row: start, probability, isChosen, followsSignatures };
  });
}

/** The later meetings of a minute book, where they follow each other on the page. Null if the file is none. */
export function minuteBookEntries(
  text: RowText,
  first: Header,
  headers: readonly LearnedHeader[],
  least: number = t.bookOpenings,
): LearnedHeader[] | null {
  const { rows, lexicon } = text;
  const possible = headers.filter(
    ({ from, title }) => !rows.slice(from - 1, title + 1).some((row) => isAppendixLabel(row, lexicon)),
  );
  const nearOf = (i: number): LearnedHeader[] => [
    ...possible.slice(Math.max(0, i - t.templates), i),
    ...possible.slice(i + 1, i + t.templates),
  ];
  const isUnsure =
    possible.filter((each) => each.followsSignatures && each.probability >= t.sureOpening).length < t.bookOpenings;
  // Failing sure openings, the chosen ones vouch for each other: a year may start within a meeting.
  const recurs = (each: LearnedHeader, i: number): boolean =>
    isUnsure &&
    namesMeeting(text, each) &&
    nearOf(i).some((other) => other.isChosen && isWordedAlike(text, each, other));
  const sure = possible.filter(
    (each, i) =>
      each.isChosen && (each.probability >= t.sureOpening || isWordedAlike(text, each, first) || recurs(each, i)),
  );
  const signed = sure.filter(({ followsSignatures }) => followsSignatures);
  const clear = sure.filter(
    (each) => each.followsSignatures || (each.probability >= t.sureOpening && isWordedAlike(text, each, first)),
  );
  const midPage = clear.filter(({ opensPage }) => !opensPage).length;
  // Where the pages break is chance, so an opening at the top of one counts too.
  if (clear.length < least || midPage < Math.max(least - 1, sure.length * t.midPageShare)) return null;
  const usual = new Set(
    possible.filter((each, i) => each.probability >= t.sureOpening || (each.isChosen && recurs(each, i))),
  );
  const opensDated = ({ row }: LearnedHeader): boolean =>
    [0, 1, 2].some((i) => hasCue(text, row + i, 'date', 'date of other'));
  const isSigningUsual = signed.length >= t.templateShare * sure.length;
  const isDateUsual = sure.filter(opensDated).length >= t.templateShare * sure.length;
  const entries = possible.filter((each, i) => {
    if (![0, 1, 2].some((k) => hasCue(text, each.row + k, 'meeting', 'minutes', 'held', 'body'))) return false;
    const models = [first, ...nearOf(i).filter((other) => usual.has(other))];
    const isUsual = models.some((other) => isWordedAlike(text, each, other));
    const isDated = opensDated(each) || !isDateUsual;
    if (isSigningUsual && !each.followsSignatures) return each.isChosen && isUsual && isDated;
    if (!isDated) return each.isChosen && isUsual;
    return isUsual ? each.isChosen || each.followsSignatures : each.isChosen && each.probability >= t.sureOpening;
  });
  return entries.length > 0 ? entries : null;
}

/** The meetings of a minute book. Its own heading gives way to the first of them. */
export function withFirst(text: RowText, first: Header, entries: readonly LearnedHeader[]): Header[] {
  const headers = [first];
  for (const header of entries) {
    const current = headers.at(-1) ?? first;
    if (header.from <= current.title) continue;
    if (current === first && !header.followsSignatures && !hasProceedings(text, first.title, header.from))
      headers.pop();
    headers.push(header);
  }
  return headers;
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
