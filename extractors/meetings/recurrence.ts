// Finds the openings of a book by its own habit: a line that recurs with rising dates. Page breaks play no part.
import { jaccardIndex } from '../text/similarity.ts';
import { datesIn, isAppendixLabel, isEmphasised, isProse, itemNumber, mentions } from './cues.ts';
import {
  closingAbove,
  type Formula,
  followsClosing,
  formulaAt,
  headingStart,
  namesMeeting,
  signatureDate,
  similarity,
} from './formulas.ts';
import { recordsMeeting } from './front-matter.ts';
import { type Header, headerOf, isItemTitle, startsWithinMeeting } from './headers.ts';
import { rowsAbove } from './model/opening-features.ts';
import { hasCue, isSignatureLine } from './model/row-cues.ts';
import { daysAfter } from './model/sequence.ts';
import type { LearnedHeader } from './openings.ts';
import { foldedText, keyOf, type RowText } from './rows.ts';
import { listsAttendees } from './signals.ts';
import { splitThresholds as t } from './thresholds.ts';

interface Candidate extends Formula {
  /** The learned model's. */
  readonly probability: number;
  /** No sentence of the file precedes it. */
  readonly opensFile: boolean;
}

interface Entry extends Candidate {
  /** With the headings above it. */
  readonly from: number;
  readonly followsClosing: boolean;
  /** How many signs of a start it has: the model's vote, a closing above, attendees, and item 1. */
  readonly signs: number;
}

export interface Recurrence {
  /** In order, with the first meeting's if it has the usual wording. */
  readonly openings: readonly Header[];
  /** All lines of other days that look like openings and are worded like one. */
  readonly alike: readonly Header[];
}

/** `isLenient` lets the wording suffice. It is for a file in which the other searches have found no book. */
export function recurringOpenings(
  text: RowText,
  first: Header,
  learned: readonly LearnedHeader[],
  isLenient: boolean,
): Recurrence {
  const candidates = candidatesOf(text, first, learned);
  const seeds = candidates
    .filter(
      (each) =>
        each.opensFile || each.probability > 0 || (each.date && followsClosing(text, headingStart(text, each.row))),
    )
    .sort((a, b) => Number(b.opensFile) - Number(a.opensFile) || b.probability - a.probability);
  const [chains, alike, tried] = [[] as Entry[][], [] as Entry[], new Set<Candidate>()];
  const isFragment = startsWithinMeeting(text, first);
  const isPlain = !listsAttendees(text, first.rows) && !first.rows.some(isEmphasised);
  let wordings = 0;
  for (const seed of seeds) {
    if (tried.has(seed) || wordings++ >= t.formulas) continue;
    const family = familyOf(seed, candidates);
    for (const each of family) if (similarity(seed, each) >= t.sameFormula) tried.add(each);
    // Not every book is signed. Its first meeting vouches for the wording, if the file has one.
    const isUsual = (each: Entry): boolean =>
      isLenient &&
      (seed.opensFile || isFragment) &&
      (each.probability > 0 || isPlain) &&
      !!each.date &&
      namesMeeting(text, each) &&
      similarity(seed, each) >= t.sameFormula;
    const all = entriesOf(text, family);
    const isUnsigned = all.filter((each) => each.followsClosing).length <= all.length / 2;
    const entries = all.filter((each) => isSupported(each, seed) || (isUnsigned && isUsual(each)));
    const chain = risingChain(text, entries);
    const isOpening =
      (isBook(text, chain) || fillsFile(text, chain.filter(isUsual))) && !isEnclosed(text, first, chain);
    if (isOpening) chains.push(chain);
    const isAlike = (each: Entry): boolean =>
      !!daysBetween(seed, each) &&
      each.from > first.title + t.edgeRows &&
      !text.rows[each.row]?.isRunning &&
      (isSameLead(seed, each) || (each.signs > (daysBetween(seed, each) > 0 ? 1 : 2) && namesMeeting(text, each)));
    if (isOpening || seed.opensFile) alike.push(...entries.filter(isAlike));
  }
  const found: Entry[] = [];
  const weightOf = (chain: readonly Entry[]): number =>
    chain.reduce((sum, each) => sum + (namesMeeting(text, each) ? t.namedWeight : 1), 0);
  for (const chain of chains.sort((a, b) => weightOf(b) - weightOf(a))) {
    // A new clerk may bring a new wording. Amid the usual one, a rarer one more often heads a report.
    const rows = found.map(({ row }) => row);
    const [from, to] = [Math.min(...rows), Math.max(...rows)];
    const isCommon = 2 * chain.length > (chains[0]?.length ?? 0) && chain.slice(1).every((each) => each.followsClosing);
    const own = chain.filter(({ row }) => isCommon || row < from || row > to);
    found.push(...own, ...afterSameClosing(text, own, candidates));
  }
  const headersOf = (entries: Entry[]): Header[] =>
    entries
      .sort((a, b) => a.from - b.from || a.row - b.row)
      .filter(({ from }, i) => i === 0 || from > (entries[i - 1]?.row ?? 0) + 1)
      .map(({ from, row }) => headerOf(text, from, row, text.rows.length));
  return { openings: headersOf(found), alike: headersOf(alike) };
}

function candidatesOf(text: RowText, first: Header, learned: readonly LearnedHeader[]): Candidate[] {
  const probabilities = new Map<number, number>();
  for (const { row, title, probability } of learned)
    for (let at = row - 1; at <= Math.max(row, title) + 2; at++)
      probabilities.set(at, Math.max(probability, probabilities.get(at) ?? 0));
  return text.rows.flatMap((_, at) => {
    const formula = at >= first.from && formulaAt(text, at);
    if (!formula) return [];
    const opensFile = at <= first.title + t.edgeRows && !text.rows.slice(first.from, Math.max(0, at - 1)).some(isProse);
    return { ...formula, probability: probabilities.get(at) ?? 0, opensFile };
  });
}

/** The lines that are worded like the seed; of adjoining ones, the most similar. */
function familyOf(seed: Candidate, candidates: readonly Candidate[]): Candidate[] {
  const family: Candidate[] = [];
  for (const each of candidates.filter((other) => similarity(seed, other) >= t.formulaSimilarity)) {
    const last = family.at(-1);
    if (!last || each.row - last.row > 2) family.push(each);
    else if (similarity(seed, each) > similarity(seed, last)) family.splice(-1, 1, each);
  }
  return family;
}

/** Those that head some text, and are neither a notice nor an appendix. */
function entriesOf(text: RowText, family: readonly Candidate[]): Entry[] {
  const { rows, lexicon } = text;
  const top = family[0]?.opensFile ? family[0].row : 0;
  const above = Math.max(0, top - t.letterheadRows);
  // The signatures that end the previous volume's last meeting recur above every opening too.
  const runsOn = family.some(({ row }) => row - (rows[row]?.pageStart ?? 0) > t.letterheadRows);
  const isEnding = runsOn && recordsMeeting(text, above, top);
  const letterhead = new Set(rows.slice(isEnding ? top : above, top).map((row) => keyOf(text, row)));
  const isUndated = family.filter(({ date }) => date).length < family.length / 2;
  return family.flatMap((candidate, i) => {
    const { row, probability, opensFile } = candidate;
    const [from, end] = [headingStart(text, row, letterhead), family[i + 1]?.row ?? rows.length];
    const body = rows.slice(row, Math.min(end, row + t.headerRows));
    const head = body.slice(0, t.edgeRows);
    const isAttended = listsAttendees(text, body);
    const isNotice =
      rowsAbove(text, row + 1)
        .slice(0, 2)
        .some((at) => hasCue(text, at, 'next') && !hasCue(text, at, 'date of other')) ||
      mentions('agenda', foldedText(head.filter((each) => !isProse(each))), lexicon);
    // A running header with a misread date.
    const isMisread = daysBetween(family[i - 1], family[i + 1]) === 0 && daysBetween(family[i - 1], candidate) !== 0;
    const isAppendix = rows.slice(Math.max(0, from - 1), row + 1).some((each) => isAppendixLabel(each, lexicon));
    const isItem =
      ['previous', 'otherDate', 'item 1', 'later item'].some(
        (cue) => hasCue(text, row, cue) && !hasCue(text, family[0]?.row ?? -1, cue),
      ) || isItemTitle(text, { title: row, opensPage: false });
    if (
      !opensFile &&
      (((isNotice || isMisread || (isItem && probability < t.sureOpening)) && !isAttended) || isAppendix)
    )
      return [];
    if (isUndated && !hasCue(text, row, 'meeting', 'minutes', 'held')) return [];
    if (isSignatureLine(text, row) || foldedText(body).length < t.entryCharacters) return [];
    const isClosed = followsClosing(text, from);
    const restarts = body.slice(0, 2 * t.edgeRows).some((each) => itemNumber(each, lexicon) === 1);
    const signs = [probability >= t.possibleOpening, isClosed, isAttended, restarts].filter(Boolean).length;
    const date = candidate.date ?? (isUndated ? signatureDate(text, row, end) : undefined);
    return { ...candidate, date, from, followsClosing: isClosed, signs };
  });
}

/** The weaker the other signs, the more of the wording must recur. A bare date has hardly any. */
function isSupported(entry: Entry, seed: Formula): boolean {
  if (entry.opensFile || isSameLead(seed, entry)) return true;
  if (entry.line.size < t.formulaRows && entry.probability === 0) return false;
  return entry.probability >= t.sureOpening || entry.signs > (similarity(seed, entry) >= t.sameFormula ? 0 : 1);
}

function isSameLead(one: Formula, other: Formula): boolean {
  return jaccardIndex(one.lead, other.lead) >= t.sameLead;
}

/** NaN if either has no date. */
function daysBetween(one: Formula | undefined, other: Formula | undefined): number {
  return one?.date && other?.date ? daysAfter(one.date, other.date) : Number.NaN;
}

interface Link {
  readonly entry: Entry;
  readonly total: number;
  readonly before: Link | undefined;
}

/** The entries with the most evidence whose dates rise. Those whose date is illegible or the same need more. */
function risingChain(text: RowText, entries: readonly Entry[]): Entry[] {
  const best = (links: readonly Link[]): Link | undefined => links.toSorted((a, b) => b.total - a.total)[0];
  const links: Link[] = [];
  // Of the headings of one day, the first opens the meeting.
  const isRepeated = (entry: Entry, i: number): boolean =>
    daysBetween(entries[i - 1], entry) === 0 &&
    text.rows[entry.from]?.pageStart !== entry.from &&
    entry.signs <= (entries[i - 1]?.signs ?? 0) + 1;
  for (const entry of entries.filter((each, i) => each.date && !isRepeated(each, i))) {
    const before = best(links.slice(-t.formulas).filter((link) => daysBetween(link.entry, entry) > 0));
    links.push({ entry, before, total: (before?.total ?? 0) + 1 + (entry.opensFile ? 4 : entry.signs) });
  }
  const rising = new Set<Entry>();
  for (let link = best(links); link; link = link.before) rising.add(link.entry);
  if (rising.size < t.bookOpenings) return [...rising].reverse();
  const dated = [...rising].reverse();
  return entries.filter((entry) => {
    const next = dated.findIndex(({ row }) => row > entry.row);
    const around = next < 0 ? dated.slice(-2) : dated.slice(Math.max(0, next - 1), next + 1);
    const head = text.rows.slice(entry.from, entry.row + t.edgeRows);
    const isSecondSitting =
      around.slice(next < 0 ? -1 : 0).some((other) => daysBetween(other, entry) === 0) &&
      !text.rows[entry.row]?.isRunning &&
      namesMeeting(text, entry) &&
      !mentions('closedSession', foldedText(head), text.lexicon) &&
      around.some((other) => isClosedAlike(text, entry, other));
    const isIllegible =
      !entry.date && (entry.opensFile || (entry.followsClosing && entry.probability >= t.possibleOpening));
    return rising.has(entry) || isIllegible || isSecondSitting;
  });
}

/** Both follow the same signatures or closing words. */
function isClosedAlike(text: RowText, one: Entry, other: Entry): boolean {
  if (one === other || !one.followsClosing) return false;
  return jaccardIndex(closingAbove(text, one.from), closingAbove(text, other.from)) >= t.formulaSimilarity;
}

/** Lines recur within meetings too, as in the approval of minutes. An opening starts the file, or follows a meeting's end. */
function isBook(text: RowText, chain: readonly Entry[]): boolean {
  const [first, ...later] = chain;
  if (chain.length < t.bookOpenings)
    return !!first?.opensFile && later.some((each) => each.signs > (similarity(first, each) >= t.sameFormula ? 1 : 2));
  const isLikely = (entry: Entry, i: number): boolean =>
    (entry.probability >= t.possibleOpening && entry.signs > 1) ||
    (namesMeeting(text, entry) &&
      [later[i - 1], later[i + 1]].some((other) => other && isClosedAlike(text, entry, other)));
  return first?.opensFile || later.filter(isLikely).length >= later.length / 2;
}

/** They start in the first half of the file, and no meeting with a list of attendees precedes them. */
function fillsFile(text: RowText, chain: readonly Entry[]): boolean {
  const from = chain[0]?.from ?? 0;
  return (
    chain.length >= t.bookOpenings && from < text.rows.length / 2 && !listsAttendees(text, text.rows.slice(0, from))
  );
}

/** The file starts with a later meeting, which has received these minutes. */
function isEnclosed(text: RowText, first: Header, chain: readonly Entry[]): boolean {
  const [entry, last] = [chain[0], chain.findLast(({ date }) => date?.iso)];
  if (!entry || entry.opensFile) return false;
  const own = datesIn(text.rows.slice(first.from, entry.from), text.lexicon);
  const date = first.dates.find((each) => own.includes(each));
  const ageOf = (each?: Entry): number => (Date.parse(date ?? '') - Date.parse(each?.date?.iso ?? '')) / 86_400_000;
  if (date === undefined || ageOf(entry) < 0 || ageOf(last) > 2 * t.enclosureDays) return false;
  return recordsMeeting(text, first.from, entry.from);
}

/** Openings in another wording: they follow the usual signatures, and are dated between two of the chain. */
function afterSameClosing(text: RowText, chain: readonly Entry[], candidates: readonly Candidate[]): Entry[] {
  let next = 0;
  return candidates.flatMap((candidate) => {
    while ((chain[next]?.row ?? Infinity) <= candidate.row) next++;
    const [before, after] = [chain[next - 1], chain[next]];
    if (!before || !after || !(daysBetween(before, candidate) > 0 && daysBetween(candidate, after) > 0)) return [];
    return entriesOf(text, [candidate]).filter(
      (entry) => namesMeeting(text, entry) && [before, after].some((other) => isClosedAlike(text, entry, other)),
    );
  });
}
