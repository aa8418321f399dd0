// Compiles and matches cues: phrases with a slot for names.
//
//   {names} were present          with {names} present          apologies from {names}

import { Phrase } from '#extractors/text/phrases/phrase.ts';
import { PhraseIndex } from '#extractors/text/phrases/phrase-index.ts';
import { type RequiredKeys, rarestFirst } from '#extractors/text/phrases/phrase-keys.ts';
import { type WordKeys, wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';
import type { Span } from '#extractors/text/span.ts';

export interface Cue<Meaning> {
  readonly meaning: Meaning;
  /** Words before the people. */
  readonly left: Phrase<null> | null;
  /** Words after the people. */
  readonly right: Phrase<null> | null;
  readonly requiredKeys: RequiredKeys;
}

export type CueMatcher<Meaning> = PhraseIndex<Cue<Meaning>>;

/** Compiles phrases that each contain `slot` ("{names}") once. */
export function cueMatcher<Meaning>(
  rows: readonly (readonly [Meaning, readonly string[]])[],
  slot: string,
): CueMatcher<Meaning> {
  const cues = rows.flatMap(([meaning, phrases]) =>
    phrases.map((phrase): Cue<Meaning> => {
      const [left = null, right = null] = phrase
        .split(slot)
        .map((part) => (part.trim() ? new Phrase(null, part.trim()) : null));
      const requiredKeys = rarestFirst([...(left?.requiredKeys ?? []), ...(right?.requiredKeys ?? [])]);
      return { meaning, left, right, requiredKeys };
    }),
  );
  return new PhraseIndex(cues);
}

/** A cue match, with the spans of its words and its names. */
export interface CueMatch<Meaning> {
  readonly meaning: Meaning;
  /** The slot: between the left and right words, or up to the edge of the text. */
  readonly people: Span;
  /** Which end of `people` touches the cue. */
  readonly side: 'left' | 'right' | 'both';
  /** The cue with its people. */
  readonly whole: Span;
}

/** Given a folded text and a span of it, returns the matches of every cue, in definition order. */
export function findCues<Meaning>(matcher: CueMatcher<Meaning>, folded: string, span: Span): CueMatch<Meaning>[] {
  const keys = wordKeysWithin(folded, span.start, span.end);
  const inside = keys.folded;
  const at = (start: number, end: number): Span => ({ start: span.start + start, end: span.start + end });
  return matcher.candidates(keys).flatMap(({ meaning, left, right }): CueMatch<Meaning>[] => {
    const lefts = matchesOf(left, keys);
    const rights = left && lefts.length === 0 ? [] : matchesOf(right, keys);
    if (left && right) {
      return rights.flatMap((after) => {
        const before = lefts.findLast((match) => match.end <= after.start);
        return before
          ? [
              {
                meaning,
                people: at(before.end, after.start),
                side: 'both' as const,
                whole: at(before.start, after.end),
              },
            ]
          : [];
      });
    }
    const leading = lefts.map((match) => ({
      meaning,
      people: at(match.end, inside.length),
      side: 'left' as const,
      whole: at(match.start, inside.length),
    }));
    const trailing = rights
      .filter((match) => !/^\s{0,2}:/u.test(inside.slice(match.end, match.end + 3)))
      .map((match) => ({
        meaning,
        people: at(0, match.start),
        side: 'right' as const,
        whole: at(0, match.end),
      }));
    return [...leading, ...trailing];
  });
}

/** Match positions, excluding empty matches of entirely optional phrases. */
function matchesOf(words: Phrase<null> | null, keys: WordKeys): Span[] {
  const { folded } = keys;
  const matches = words?.matches(folded, keys) ?? [];
  return matches.filter(({ start, end }) => folded.slice(start, end).trim() !== '');
}
