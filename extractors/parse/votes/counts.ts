// Reads the printed counts of a vote.
//
//   carried 6-0   ·   med 12 stemmer for og 3 imod   ·   Ayes 7, Noes 0   ·   4 out of 5 directors

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { spelledNumbers } from '#extractors/text/number-words.ts';
import { findPhrases, hasPhrase, openingOf, type PhraseMatch } from '#extractors/text/phrases/matcher.ts';
import { type WordKeys, wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { wholeNumberOf } from '#extractors/text/whole-numbers.ts';
import type { Vote } from '#schemas/record.ts';
import { freeNumbers, type LabelledCount, labelledCounts, year } from './labelled-counts.ts';
import { lonePairIn } from './lone-pairs.ts';
import { voteMatchers } from './matchers.ts';
import { isTitle } from './names.ts';
import { type CountKey, countersOf, optionsOf } from './options.ts';
import { figuresBesideResult } from './result-figures.ts';
import { tallyText } from './tally-text.ts';

export type VoteCounts = Vote['counts'];

export interface FoundCounts {
  readonly counts: VoteCounts;
  /** The numbers are those of the winning and the losing side: "with 38 votes against 12". */
  readonly sided: boolean;
  readonly spans: readonly Span[];
  /** The other reading of "3 Ja 11 Nein 4", in which each label follows its number. */
  readonly alternative?: VoteCounts;
}

export const noCounts: VoteCounts = { yes: null, no: null, abstain: null, absent: null };

/** One number above this, without the other side, is an amount or a reference. */
const mostVotes = 20_000;

/** Caches the last sentence, because several rules read its counts. */
const latest = perLexicon((): { folded: string; found: FoundCounts | null } => ({ folded: '', found: null }));

/** The counts in folded text that starts at the given document offset; null if there are none. */
export function countsIn(folded: string, offset: number, lexicon: Lexicon, keys: WordKeys): FoundCounts | null {
  const kept = latest(lexicon);
  if (kept.folded !== folded) {
    kept.found = numbersIn(folded, lexicon, keys);
    kept.folded = folded;
  }
  const { found } = kept;
  if (found === null || offset === 0) return found;
  return { ...found, spans: found.spans.map(({ start, end }) => ({ start: start + offset, end: end + offset })) };
}

function numbersIn(folded: string, lexicon: Lexicon, known: WordKeys): FoundCounts | null {
  // Three figures in brackets are a tally within a sentence too: "(6/0/1)".
  const { 0: figures = folded, index: start = 0 } = /\(\d{1,3}([-:/])\d{1,2}\1\d\)/u.exec(folded) ?? {};
  const alone = lonePairIn(figures);
  if (alone)
    return { counts: { ...noCounts, ...alone }, sided: false, spans: [{ start, end: start + figures.length }] };
  const headed = headedTally(folded, lexicon);
  if (headed) return headed;
  const { text, printed } = tallyText(folded, lexicon);
  const keys = text === folded ? known : wordKeys(text);
  const [labelled = [], other] = labelledCounts(text, lexicon, keys).map(entriesOf);
  const found = countsOf(withPhrases(labelled, text, lexicon, keys));
  if (!found) return null;
  const alternative = other && countsOf(other)?.counts;
  const differs = alternative && hasBothSides(alternative) && alternative.yes !== found.counts.yes;
  return { ...found, spans: found.spans.map(printed), ...(differs && { alternative }) };
}

/** "Vote on the motion: 1-4.": the word for a vote and its subject stand before the figures. */
function headedTally(folded: string, lexicon: Lexicon): FoundCounts | null {
  const [, lead = '', figures = ''] = /^([^:]{4,80}): (\d{1,3}(?: ?- ?\d{1,3}){1,2})\.?$/u.exec(folded) ?? [];
  const { headings, subjects } = voteMatchers(lexicon);
  if (!lead || !openingOf(headings, lead) || !hasPhrase(subjects, lead) || isDate(figures)) return null;
  // "Vote on the motion (against-for): 1-4" has labels of its own.
  if (/\p{L}[-/]\p{L}/u.test(lead)) return null;
  const start = lead.length + 2;
  const counts = { ...noCounts, ...Object.fromEntries(tallyValues(figures)) };
  return { counts, sided: false, spans: [{ start, end: start + figures.length }] };
}

interface CountEntry extends Span {
  /** See `FoundCounts`. */
  readonly sided: boolean;
  readonly values: readonly (readonly [CountKey, number])[];
  /** Of entries that overlap, the higher one is kept: the number of counts that are read together. */
  readonly rank: number;
}

/** Numbers of the first, completed by the second. */
export function filledIn(a: VoteCounts, b: VoteCounts): VoteCounts {
  return { yes: a.yes ?? b.yes, no: a.no ?? b.no, abstain: a.abstain ?? b.abstain, absent: a.absent ?? b.absent };
}

export function hasBothSides({ yes, no }: VoteCounts): boolean {
  return yes !== null && no !== null;
}

/** Labels for both sides outrank every phrase, and a label with a colon outranks a phrase with as many counts. */
function entriesOf(pairs: readonly LabelledCount[]): CountEntry[] {
  const keys = new Set(pairs.map(({ key }) => key));
  const rank = keys.has('yes') && keys.has('no') ? Infinity : keys.size;
  return pairs.flatMap(({ start, end, key, value, binding }) =>
    key ? [{ start, end, sided: false, values: [[key, value] as const], rank: rank + (binding > 1 ? 0.5 : 0) }] : [],
  );
}

/** Adds the counts that have no label of their own: "carried 6-0", "with 12 votes against 3". */
function withPhrases(labelled: readonly CountEntry[], text: string, lexicon: Lexicon, keys: WordKeys): CountEntry[] {
  const matchers = voteMatchers(lexicon);
  const all = [
    ...findPhrases(matchers.counts, text, keys).flatMap((match) => valuesOf(match, text, lexicon)),
    ...labelled,
  ];
  const hasBoth = all.some(({ rank }) => rank >= 2);
  const bare = hasBoth ? undefined : figuresBesideResult(text, lexicon, keys);
  if (bare) all.push({ ...bare, sided: bare.isWorded, values: tallyValues(bare.figures.join('-')), rank: 2 });
  if (all.length === 0) return [];
  // "A majority of 6" is no count, but "a majority of 6-4" is.
  const barred = findPhrases(matchers.noCounts, text, keys).filter(
    (bar) => holdsNumbers(bar, text, lexicon) && !/^-\d/u.test(text.slice(bar.end)),
  );
  const kept: CountEntry[] = [];
  for (const entry of all.sort((a, b) => b.rank - a.rank || a.start - b.start)) {
    const rivals = entry.rank === Infinity ? kept : [...kept, ...barred];
    if (!rivals.some((other) => overlaps(other, entry))) kept.push(entry);
  }
  return kept.sort((a, b) => a.start - b.start);
}

/** The first count of each option. */
function countsOf(entries: readonly CountEntry[]): FoundCounts | null {
  const counts = { ...noCounts };
  const used = entries.filter(({ values }) => {
    const isNew = values.some(([key]) => counts[key] === null);
    for (const [key, value] of values) counts[key] ??= value;
    return isNew;
  });
  return used.length ? { counts, sided: used.some(({ sided }) => sided), spans: used } : null;
}

/** "with ~13~ votes": the numbers that count votes, although no label or phrase says for which option. */
export function unassignedCounts(span: Span, { folded, lexicon }: Segmented): Span[] {
  const words = sliceOf(folded, span);
  const { noCounts: barred, shares } = voteMatchers(lexicon);
  const taken = [...(countsIn(words, 0, lexicon, wordKeys(words))?.spans ?? []), ...findPhrases(barred, words)];
  const free = [...words.matchAll(freeNumbers)]
    .map(({ 0: digits, index }) => ({ start: index, end: index + digits.length }))
    .filter((number) => !taken.some((other) => overlaps(other, number)))
    .filter(({ end }) => {
      const noun = /^\s(\p{L}{4,20})/u.exec(words.slice(end))?.[1] ?? '';
      const clause = /^[^\d.,;]{0,40}/u.exec(words.slice(end))?.[0].split(' ') ?? [];
      const isAway = clause.some((word) => optionsOf(lexicon).meaning(word) === 'absent');
      return !isAway && isTitle(noun, lexicon) && countersOf(lexicon).meaning(noun) !== null;
    });
  // The votes for several candidates are not for and against.
  if (free.length > 1 && hasPhrase(shares, words)) return [];
  return free.map(({ start, end }) => ({ start: span.start + start, end: span.start + end }));
}

/** An excluding phrase applies only if its slots hold numbers: "votes pour 1" is not "3 pour 100". */
function holdsNumbers({ slots }: PhraseMatch<true>, folded: string, lexicon: Lexicon): boolean {
  return Object.values(slots).every((place) => numberOf(folded.slice(place.start, place.end), lexicon)?.start === 0);
}

function valuesOf(match: PhraseMatch<true>, folded: string, lexicon: Lexicon): CountEntry[] {
  const values: [CountKey, number][] = [];
  let { start } = match;
  // In "présents : ~27 pour~ : 20" each number follows its own label.
  if (/^: \d\p{L} ?: ?\d/u.test(folded.slice(start - 2, start + 1) + folded.slice(match.end - 1, match.end + 4)))
    return [];
  for (const [slot, place] of Object.entries(match.slots)) {
    const printed = folded.slice(place.start, place.end);
    if (slot === 'tally' && !isDate(printed)) values.push(...tallyValues(printed));
    const key = countedSlots[slot];
    if (!key) continue;
    const number = numberOf(printed, lexicon);
    if (number === null || /^(?:\s?%|[.,]\d| ?[ap]\.?m(?!\p{L}))/u.test(folded.slice(place.end, place.end + 5)))
      return [];
    if (place.start === match.start) start += number.start;
    values.push([key, number.value]);
  }
  const sided = 'won' in match.slots;
  // "le 24 avril ~2023 pour~ visiter le port"
  const isPlausible = ([, value]: [CountKey, number]): boolean =>
    value <= mostVotes && !(year.test(String(value)) && folded.slice(start, match.end).includes(String(value)));
  return values.length > 1 || values.some(isPlausible)
    ? [{ start, end: match.end, values, sided, rank: values.length }]
    : [];
}

const countedSlots: Readonly<Record<string, CountKey>> = {
  yes: 'yes',
  no: 'no',
  abstain: 'abstain',
  absent: 'absent',
  won: 'yes',
  lost: 'no',
};

/** "6-0", "5-1-1", "5-1-1-2": for, against, abstained, absent. */
function tallyValues(printed: string): [CountKey, number][] {
  const keys = ['yes', 'no', 'abstain', 'absent'] as const;
  return printed.split(/[-:/]/u).flatMap((part, i) => {
    const key = keys[i];
    return key ? [[key, Number(part.replace(/\D/gu, ''))] as [CountKey, number]] : [];
  });
}

/** A number in digits or words of the language at the end of what is printed, else null. */
export function numberOf(printed: string, lexicon: Lexicon): { start: number; value: number } | null {
  const value = wholeNumberOf(tallyText(printed, lexicon).text);
  if (value !== null) return { start: 0, value };
  const { meaning } = optionsOf(lexicon);
  const none = lexicon.language.general.none.find(
    (word) => /\p{L}/u.test(word) && meaning(word) === null && endsWithWord(printed, word),
  );
  if (none !== undefined) return { start: printed.length - none.length, value: 0 };
  return spelledNumbers(printed, lexicon.numbers).find(({ end }) => end === printed.length) ?? null;
}

function endsWithWord(printed: string, word: string): boolean {
  return printed === word || printed.endsWith(` ${word}`);
}

/** "Approved 12-10-2022", "approved 01-03-19": no count is a year or has a leading zero. */
function isDate(printed: string): boolean {
  return /(?<!\d)(?:0\d|(?:19|20)\d\d)(?!\d)/u.test(printed);
}
