// Reads the printed counts of a vote.
//
//   carried 6-0   ·   med 12 stemmer for og 3 imod   ·   Ayes 7, Noes 0   ·   4 out of 5 directors
import type { Vote } from '../../../schemas/record.ts';
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import type { BallotOption } from '../../languages/vote-words.ts';
import { spelledNumbers } from '../../text/number-words.ts';
import { keywordSearch } from '../../text/phrases/keyword-search.ts';
import { findPhrases, type PhraseMatch } from '../../text/phrases/matcher.ts';
import { type WordKeys, wordKeys } from '../../text/phrases/word-keys.ts';
import type { Span } from '../../text/span.ts';
import { lonePairIn } from './lone-pairs.ts';
import { voteMatchers } from './matchers.ts';
import { optionsOf } from './options.ts';
import { withDigits } from './spelled-counts.ts';

export type VoteCounts = Vote['counts'];

export interface FoundCounts {
  readonly counts: VoteCounts;
  /** The numbers are those of the winning and the losing side: "with 38 votes against 12". */
  readonly sided: boolean;
  readonly spans: readonly Span[];
}

export const noCounts: VoteCounts = { yes: null, no: null, abstain: null, absent: null };

/** More votes than this are shares, years or amounts. */
const mostVotes = 20_000;

/** Caches the last sentence, because several rules read its counts. */
const latest = perLexicon((): { folded: string; found: FoundCounts | null } => ({ folded: '', found: null }));

/** The counts in folded text that starts at the given document offset; null if there are none. */
export function countsIn(folded: string, offset: number, lexicon: Lexicon, keys: WordKeys): FoundCounts | null {
  const kept = latest(lexicon);
  if (kept.folded !== folded) {
    kept.found = spelledOrNot(folded, lexicon, keys);
    kept.folded = folded;
  }
  const { found } = kept;
  if (found === null || offset === 0) return found;
  return { ...found, spans: found.spans.map(({ start, end }) => ({ start: start + offset, end: end + offset })) };
}

function spelledOrNot(folded: string, lexicon: Lexicon, keys: WordKeys): FoundCounts | null {
  const { text, printedAt } = withDigits(folded, lexicon);
  if (text === folded) return numbersIn(folded, lexicon, keys);
  const found = numbersIn(text, lexicon, wordKeys(text));
  const spans = found?.spans.map(({ start, end }) => ({ start: printedAt(start), end: printedAt(end) })) ?? [];
  return found && { ...found, spans };
}

/** "Venstre (6) stemte imod": the number of a party's members is read as the count. */
const countedParty = /(?<=\p{L}\s)\((\d{1,2})\)(?=\s\p{L})/gu;

function numbersIn(printed: string, lexicon: Lexicon, keys: WordKeys): FoundCounts | null {
  const folded = printed.includes('(') ? printed.replaceAll(countedParty, '  $1') : printed;
  const alone = lonePairIn(folded);
  if (alone) return { counts: { ...noCounts, ...alone }, sided: false, spans: [{ start: 0, end: folded.length }] };
  const listed = listedCounts(folded, lexicon, keys);
  const wordsFirst = !/\d\s{0,2}$/u.test(folded.slice(0, listed[0]?.start ?? 0));
  const paired = listed.filter((entry) => entry.signed || wordsFirst);
  const isList = new Set(paired.flatMap(({ values }) => values.map(([key]) => key))).size > 1;
  // In "Ayes: 4 Nays: Ek", the 4 are no nays.
  const endsInLabel = ({ end }: Span): boolean => wordsFirst && folded[end] === ':';
  const spoken = withoutOverlaps([...spokenCounts(folded, lexicon, keys), ...pastNames(folded, lexicon)]).filter(
    (entry) =>
      !(isList || endsInLabel(entry)) || !listed.some((other) => other.start < entry.end && entry.start < other.end),
  );
  const found = [...spoken, ...listed].sort((a, b) => a.start - b.start);
  const counts = { ...noCounts };
  const spans: Span[] = [];
  let sided = false;
  for (const entry of found) {
    if (entry.values.every(([key]) => counts[key] !== null)) continue;
    for (const [key, value] of entry.values) counts[key] ??= value;
    spans.push({ start: entry.start, end: entry.end });
    sided ||= entry.sided;
  }
  return spans.length ? { counts, sided, spans } : null;
}

interface CountEntry extends Span {
  /** A colon or similar separates the word from the number. */
  readonly signed: boolean;
  /** See `FoundCounts`. */
  readonly sided: boolean;
  readonly values: readonly (readonly [keyof VoteCounts, number])[];
}

function spokenCounts(folded: string, lexicon: Lexicon, keys: WordKeys): CountEntry[] {
  const matchers = voteMatchers(lexicon);
  const matches = findPhrases(matchers.counts, folded, keys);
  if (!matches.length) return [];
  const barred = findPhrases(matchers.noCounts, folded, keys).filter((bar) => holdsNumbers(bar, folded, lexicon));
  const kept = matches.filter((match) => !barred.some((bar) => bar.start < match.end && match.start < bar.end));
  const entries = kept.flatMap((match) => valuesOf(match, folded, lexicon));
  return withoutOverlaps(entries);
}

/** Names in brackets after a number or its word, or votes by party ("11 (9 Ap, 2 SV) mot 16"), where the sentence goes on. */
const namesBetween = /\s\((?:(?=\p{L})[^()\d]{1,300}|(?=\d{1,3}\s?\p{L}{1,5}[,)])[^()]{2,300})\)(?=\s\p{L})/gu;

/** "2 (Ek, Holm) voted against", "got 2 votes (Ek, Holm) and fell": reads the numbers, ignoring the names. */
function pastNames(folded: string, lexicon: Lexicon): CountEntry[] {
  if (!folded.includes('(')) return [];
  const names = [...folded.matchAll(namesBetween)].map((match) => ({ at: match.index, length: match[0].length }));
  if (!names.length) return [];
  const bare = folded.replace(namesBetween, '');
  const printedAt = (at: number) => names.reduce((place, name) => (name.at < place ? place + name.length : place), at);
  return spokenCounts(bare, lexicon, wordKeys(bare)).map((entry) => ({
    ...entry,
    start: printedAt(entry.start),
    end: printedAt(entry.end),
  }));
}

/** An excluding phrase applies only if its slots hold numbers: "votes pour 1" is not "3 pour 100". */
function holdsNumbers({ slots }: PhraseMatch<true>, folded: string, lexicon: Lexicon): boolean {
  return Object.values(slots).every((place) => numberOf(folded.slice(place.start, place.end), lexicon)?.start === 0);
}

/** Of overlapping entries, keeps the one with more numbers, then the earlier: "12 voix pour 2 abstentions". */
function withoutOverlaps(entries: readonly CountEntry[]): CountEntry[] {
  const kept: CountEntry[] = [];
  const ranked = entries.toSorted((a, b) => b.values.length - a.values.length || a.start - b.start);
  for (const entry of ranked)
    if (!kept.some((other) => other.start < entry.end && entry.start < other.end)) kept.push(entry);
  return kept;
}

function valuesOf(match: PhraseMatch<true>, folded: string, lexicon: Lexicon): CountEntry[] {
  const values: [keyof VoteCounts, number][] = [];
  let { start } = match;
  for (const [slot, place] of Object.entries(match.slots)) {
    const printed = folded.slice(place.start, place.end);
    if (slot === 'tally' && !isDate(printed)) values.push(...tallyValues(printed));
    const key = countedSlots[slot];
    if (!key) continue;
    const number = numberOf(printed, lexicon);
    if (number === null) return [];
    if (place.start === match.start) start += number.start;
    values.push([key, number.value]);
  }
  const sided = 'won' in match.slots;
  return values.length && values.every(([, value]) => value <= mostVotes)
    ? [{ start, end: match.end, values, signed: false, sided }]
    : [];
}

const countedSlots: Readonly<Record<string, keyof VoteCounts>> = {
  yes: 'yes',
  no: 'no',
  abstain: 'abstain',
  absent: 'absent',
  won: 'yes',
  lost: 'no',
};

/** "6-0", "5-1-1", "5-1-1-2": for, against, abstained, absent. */
function tallyValues(printed: string): [keyof VoteCounts, number][] {
  const keys = ['yes', 'no', 'abstain', 'absent'] as const;
  return printed.split(/[-:/]/u).flatMap((part, i) => {
    const key = keys[i];
    return key ? [[key, Number(part)] as [keyof VoteCounts, number]] : [];
  });
}

/** A number in digits or words of the language at the end of what is printed, else null. */
export function numberOf(printed: string, lexicon: Lexicon): { start: number; value: number } | null {
  const digits = withDigits(printed, lexicon).text.replace(/^(\d{1,3})[ .](\d{3})$/u, '$1$2');
  if (/^\d{1,6}$/u.test(digits)) return { start: 0, value: Number(digits) };
  const last = spelledNumbers(printed, lexicon.numbers).at(-1);
  if (last?.end === printed.length) return last;
  const { meaning } = optionsOf(lexicon);
  const none = lexicon.language.general.none.find(
    (word) => /\p{L}/u.test(word) && meaning(word) === null && endsWithWord(printed, word),
  );
  return none === undefined ? null : { start: printed.length - none.length, value: 0 };
}

function endsWithWord(printed: string, word: string): boolean {
  return printed === word || printed.endsWith(` ${word}`);
}

/** Option words with what they count; the longest first. */
const optionNumbers = perLexicon((lexicon: Lexicon) => {
  const { source, phrases, meaning } = optionsOf(lexicon);
  const pattern = String.raw`(${source})\s{0,2}([-:=(]?)\s{0,2}\(?(\d{1,4})(?![\d:/]|[.,-]\d)\)?`;
  const before = String.raw`(?<![\d.,:/-])(\d{1,4})\s{1,2}(${source})(?=[\s.,;)-]|$)`;
  return {
    meaning,
    search: keywordSearch(pattern, phrases, { reach: 0, characters: null }),
    searchBefore: keywordSearch(before, phrases, { reach: 6, characters: '0123456789' }),
  };
});

/** "15 yes - 2 no - 1 abstained": numbers before their option words, separated by dashes. */
function countsBefore(folded: string, lexicon: Lexicon, words: WordKeys): CountEntry[] {
  const { meaning, searchBefore } = optionNumbers(lexicon);
  const found = searchBefore(folded, words).flatMap((match): CountEntry[] => {
    const key = countedAs(meaning(match[2] ?? '') ?? undefined);
    const [start, end] = [match.index, match.index + match[0].length];
    return key ? [{ start, end, values: [[key, Number(match[1])]], signed: true, sided: false }] : [];
  });
  const keys = new Set(found.flatMap(({ values }) => values.map(([key]) => key)));
  return keys.has('yes') && keys.has('no') ? found : [];
}

/**
 * "Ayes: 5. Noes: 0": an option word with its number, not "15 for - 2 against", where the dash separates them; without punctuation,
 * and for the short words ("for", "no"), only beside other counts.
 */
function listedCounts(folded: string, lexicon: Lexicon, words: WordKeys): CountEntry[] {
  if (!/\d/u.test(folded)) return [];
  const { meaning, search } = optionNumbers(lexicon);
  const found = search(folded, words);
  const numberFirst = /\d\s{0,2}$/u.test(folded.slice(0, found[0]?.index ?? 0));
  const before = numberFirst && found[0]?.[2] === '-' ? countsBefore(folded, lexicon, words) : [];
  if (before.length > 0) return before;
  const hits = found.map((match) => ({
    start: match.index,
    end: match.index + match[0].length,
    key: countedAs(meaning(match[1] ?? '') ?? undefined),
    signed: match[2] !== '' && !(numberFirst && match[2] === '-'),
    long: (match[1] ?? '').length >= 4,
    value: Number(match[3]),
  }));
  const near = (a: Span, b: Span | undefined) => b !== undefined && Math.abs(b.start - a.end) < 12;
  const kept = hits.filter(
    (hit, i) => hit.key && (hit.signed || near(hit, hits[i + 1]) || (hits[i - 1] && near(hits[i - 1] ?? hit, hit))),
  );
  const keys = new Set(kept.map((hit) => hit.key));
  if (!keys.has('yes') && !keys.has('no')) return [];
  if (keys.size === 1 && !kept.some((hit) => hit.long)) return [];
  return kept.flatMap((hit) =>
    hit.key
      ? [{ start: hit.start, end: hit.end, values: [[hit.key, hit.value] as const], signed: hit.signed, sided: false }]
      : [],
  );
}

/** Which count an option belongs to: blank votes are no votes for or against. */
export function countedAs(option: BallotOption | undefined): keyof VoteCounts | null {
  if (option === 'yes' || option === 'no' || option === 'abstain') return option;
  if (option === 'blank') return 'abstain';
  return option === 'absent' || option === 'excused' ? 'absent' : null;
}

/** "Approved 12-10-2022", "approved 01-03-19": no count is a year or has a leading zero. */
function isDate(printed: string): boolean {
  return /(?<!\d)(?:0\d|(?:19|20)\d\d)(?!\d)/u.test(printed);
}
