// Matches lists of phrases in folded text. Only phrases whose words the text has are tried.
//
//   apologies … (from|on behalf of)      is tried if one word starts with "apol" and another with "from" or "beha"
//
// "First" refers to the order of the list. Callers that try many matchers on one text pass its `keys`.
import { isLetterAt } from '../folding.ts';
import { Phrase, type PhraseMatch } from './phrase.ts';
import { PhraseIndex } from './phrase-index.ts';
import { RecentSearches } from './recent-searches.ts';
import { type WordKeys, wordKeys } from './word-keys.ts';

export type { PhraseMatch };

export type PhraseMatcher<T> = PhraseIndex<Phrase<T>>;

/** Takes `[meaning, phrases]` rows. */
export function phraseMatcher<T>(rows: readonly (readonly [T, readonly string[]])[]): PhraseMatcher<T> {
  return new PhraseIndex(rows.flatMap(([meaning, list]) => list.map((phrase) => new Phrase(meaning, phrase))));
}

/** A matcher of phrases that all mean the same. */
export function listMatcher(phrases: readonly string[]): PhraseMatcher<true> {
  return phraseMatcher([[true, phrases]]);
}

/** The phrases that the text may contain. */
export function candidatePhrases<T>(matcher: PhraseMatcher<T>, folded: string): readonly Phrase<T>[] {
  return matcher.candidates(wordKeys(folded));
}

const [recentMatches, recentTests, recentWholes] = [new RecentSearches(), new RecentSearches(), new RecentSearches()];

const noMatches: readonly never[] = [];

/** All matches, ordered by phrase and then by offset. */
export function findPhrases<T>(matcher: PhraseMatcher<T>, folded: string, keys?: WordKeys): PhraseMatch<T>[] {
  const found = recentMatches.resultOf(allMatches<T>, matcher, folded, keys);
  return found.length === 0 ? [] : found.slice();
}

function allMatches<T>(matcher: PhraseMatcher<T>, folded: string, keys: WordKeys): readonly PhraseMatch<T>[] {
  const found: PhraseMatch<T>[] = [];
  for (const phrase of matcher.candidates(keys)) for (const match of phrase.matches(folded, keys)) found.push(match);
  return found.length === 0 ? noMatches : found;
}

/** The earliest match of the first phrase that occurs. */
export function firstPhrase<T>(
  matcher: PhraseMatcher<T>,
  folded: string,
  keys = wordKeys(folded),
): PhraseMatch<T> | null {
  for (const phrase of matcher.candidates(keys)) {
    const [first] = phrase.matches(folded, keys);
    if (first) return first;
  }
  return null;
}

export function hasPhrase<T>(matcher: PhraseMatcher<T>, folded: string, keys?: WordKeys): boolean {
  return recentTests.resultOf(hasMatch, matcher, folded, keys);
}

function hasMatch(matcher: PhraseMatcher<unknown>, folded: string, keys: WordKeys): boolean {
  for (const phrase of matcher.candidates(keys)) if (phrase.isIn(folded, keys)) return true;
  return false;
}

/** True if a phrase that the index cannot rule out by its keys occurs in the text. */
export function hasUnkeyedPhrase(matcher: PhraseMatcher<unknown>, keys: WordKeys): boolean {
  return matcher.unkeyed().some((phrase) => phrase.isIn(keys.folded, keys));
}

/** The first phrase that is the whole text. */
export function wholeIn<T>(matcher: PhraseMatcher<T>, folded: string): Phrase<T> | null {
  return recentWholes.resultOf(firstWhole<T>, matcher, folded);
}

function firstWhole<T>(matcher: PhraseMatcher<T>, folded: string, keys: WordKeys): Phrase<T> | null {
  for (const phrase of matcher.candidates(keys)) if (phrase.isWhole(folded, keys)) return phrase;
  return null;
}

/** The first phrase that starts the text. */
export function openingOf<T>(matcher: PhraseMatcher<T>, folded: string, keys = wordKeys(folded)): Phrase<T> | null {
  return matcher.candidates(keys).find((phrase) => phrase.endAt(folded, 0) > 0) ?? null;
}

/** Characters that are searched for a label; none is longer. */
const maxLabelLength = 200;

/** The longest match at the start of the text, after any bullet. */
export function startsWithPhrase<T>(matcher: PhraseMatcher<T>, folded: string): PhraseMatch<T> | null {
  const lead = isLetterAt(folded, 0) ? 0 : (/^[\s•●▪*\-–]{0,6}/u.exec(folded)?.[0].length ?? 0);
  const head = folded.slice(0, maxLabelLength);
  let best: PhraseMatch<T> | null = null;
  for (const phrase of matcher.candidatesAt(head, lead)) {
    for (const match of phrase.matches(head)) if (match.start <= lead && (!best || match.end > best.end)) best = match;
  }
  return best;
}

/** The end of the longest match that starts at `at` and ends by `end`; `at` if there is none. */
export function longestAt(
  matcher: PhraseMatcher<unknown>,
  folded: string,
  at: number,
  end: number,
  keys: WordKeys = wordKeys(folded.slice(at, end)),
): number {
  let longest = at;
  for (const phrase of matcher.candidates(keys)) {
    const matched = phrase.endAt(folded, at);
    if (matched > longest && matched <= end) longest = matched;
  }
  return longest;
}
