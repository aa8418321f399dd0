// Compiles and matches cues: phrases with a slot for names.
//
//   {names} were present          with {names} present          apologies from {names}

import { type Needs, rarestFirst } from '../../../text/anchors.ts';
import { type KeyIndex, keyIndex, placesFor } from '../../../text/key-index.ts';
import { Phrase } from '../../../text/one-phrase.ts';
import type { Span } from '../../../text/span.ts';
import { type WordKeys, wordKeysWithin } from '../../../text/word-keys.ts';

export interface Cue<Meaning> {
  readonly meaning: Meaning;
  /** Words before the people. */
  readonly left: Phrase<null> | null;
  /** Words after the people. */
  readonly right: Phrase<null> | null;
}

export interface CueMatcher<Meaning> {
  readonly cues: readonly Cue<Meaning>[];
  readonly index: KeyIndex;
}

/** Compiles phrases that each contain `slot` ("{names}") once. */
export function cueMatcher<Meaning>(
  rows: readonly (readonly [Meaning, readonly string[]])[],
  slot: string,
): CueMatcher<Meaning> {
  const cues = rows.flatMap(([meaning, phrases]) =>
    phrases.map((phrase): Cue<Meaning> => {
      const [left = '', right = ''] = phrase.split(slot).map((part) => part.trim());
      return { meaning, left: left ? new Phrase(null, left) : null, right: right ? new Phrase(null, right) : null };
    }),
  );
  return { cues, index: keyIndex(cues.map(needsOfCue)) };
}

/** Words on both sides must be there. */
function needsOfCue({ left, right }: Cue<unknown>): Needs {
  return rarestFirst([...(left?.needs ?? []), ...(right?.needs ?? [])]);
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
  const cues = placesFor(matcher.index, keys).flatMap((place) => matcher.cues[place] ?? []);
  return cues.flatMap(({ meaning, left, right }): CueMatch<Meaning>[] => {
    const lefts = placesOf(left, keys);
    const rights = left && lefts.length === 0 ? [] : placesOf(right, keys);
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
function placesOf(words: Phrase<null> | null, keys: WordKeys): Span[] {
  const { folded } = keys;
  const places = words?.places(folded, keys) ?? [];
  return places.filter(({ start, end }) => folded.slice(start, end).trim() !== '');
}
