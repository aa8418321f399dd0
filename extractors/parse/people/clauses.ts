// Divides the words about one person into clauses, each with one arrival, departure or absence.
//
//   left after item 2 | and returned for item 5        (from item 2 | until item 4)        (§§ 1-6, | not § 3)
import { byStart, disjoint } from '#extractors/annotations/spans.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { Move } from '#extractors/languages/word-lists/presence-words.ts';
import type { SourceText } from '#extractors/outline/model.ts';
import { findPhrases, hasPhrase, listMatcher, phraseMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { placedIn, type Span, sliceOf } from '#extractors/text/span.ts';
import { itemReferenceIn } from '../items/item-references.ts';

export interface Clause {
  readonly change: Move;
  readonly words: Span;
  /** It says when an absence begins or ends: "absent from item 4 on". */
  readonly isReversed?: boolean;
}

type Turn = Span & { readonly meaning: Move };

const matchersOf = perLexicon(({ language: { attendance, presence, results } }) => {
  const remarks = (meaning: string) => attendance.remarks.flatMap(([own, phrases]) => (own === meaning ? phrases : []));
  return {
    turns: phraseMatcher<Move>([
      ...presence.turns,
      ['arrival', [...presence.returns, ...remarks('arrival')]],
      ['departure', remarks('departure')],
      ['absence', [...remarks('absent'), ...remarks('excused'), ...results.negations, ...results.except]],
    ]),
    interests: listMatcher(presence.interests),
    returns: listMatcher(presence.returns),
    attended: listMatcher([...presence.attendedFor, ...remarks('present')]),
  };
});

export const isReturn = (folded: string, lexicon: Lexicon): boolean => hasPhrase(matchersOf(lexicon).returns, folded);

export const statesInterest = (words: Span, source: SourceText): boolean =>
  hasPhrase(matchersOf(source.lexicon).interests, sliceOf(source.folded, words)) ||
  turnsIn(words, source).some(({ meaning }) => meaning === 'recusal');

/** In printed order. Of overlapping phrases, the longest counts. */
function turnsIn(words: Span, { folded, lexicon }: SourceText): Turn[] {
  const matches = findPhrases(matchersOf(lexicon).turns, `${folded.slice(words.start, words.end)} `);
  return disjoint(matches.toSorted((a, b) => b.end - b.start - (a.end - a.start)))
    .map((match) => ({ ...placedIn(match, words), meaning: match.meaning }))
    .sort(byStart);
}

function clausesAt(turns: readonly Turn[], { start, end }: Span): Clause[] {
  return turns.map(({ meaning: change, start: own }, i) => ({
    change,
    words: { start: i === 0 ? start : own, end: turns[i + 1]?.start ?? end },
  }));
}

/** After the `cue` of a sentence, someone who has left may return, and someone who has come may leave. */
export function sentenceClauses(cue: Turn, words: Span, source: SourceText): Clause[] {
  const all = turnsIn(words, source);
  // "left the meeting during item 4, having declared an interest"
  const isRecused = cue.meaning === 'departure' && all.some(({ meaning }) => meaning === 'recusal');
  const turns: Turn[] = [isRecused ? { ...cue, meaning: 'missed' } : cue];
  for (const [i, turn] of all.entries()) {
    const before = all[i - 1];
    const isDenied = before?.meaning === 'absence' && turn.start - before.end < ' se '.length + 1;
    const comesBack = isReturn(sliceOf(source.folded, turn), source.lexicon);
    const follows = turns.at(-1)?.meaning === 'arrival' ? turn.meaning === 'departure' : comesBack;
    if (turn.start >= cue.end && follows && !isDenied) turns.push(turn);
  }
  return clausesAt(turns, words);
}

/** Reads a remark after a name. Its words bound an absence if the person `isAway`, or if they follow "absent". */
export function remarkClauses(remark: Span, isAway: boolean, source: SourceText): Clause[] {
  const { folded, lexicon } = source;
  const namesItem = (words: Span): boolean => itemReferenceIn(sliceOf(folded, words), lexicon) !== null;
  const reference = placedIn(
    itemReferenceIn(folded.slice(remark.start, remark.end), lexicon) ?? { start: 0, end: 0 },
    remark,
  );
  // The "to 4" of "items 1 to 4" is no departure.
  const all = turnsIn(remark, source).filter(({ start }) => start <= reference.start || start >= reference.end);
  const lead = folded.slice(remark.start, reference.start).replace(/^[\s,([-]{1,4}|[\s:]{1,3}$/gu, '');
  // "(items 1 to 4)", but not "(chair for items 1 to 4)".
  const isListed = namesItem(remark) && (lead === '' || wholeIn(matchersOf(lexicon).attended, lead) !== null);
  // "(item 4 excused)" has one clause.
  const isOwnClause = isListed && all.every(({ start }) => namesItem({ start, end: remark.end }));
  const listed: Turn[] = isOwnClause ? [{ ...remark, meaning: isAway ? 'absence' : 'attended' }] : [];
  const turns = [...listed, ...all.filter(({ meaning }, i) => meaning !== all[i - 1]?.meaning)];
  let isReversed = isAway;
  return clausesAt(turns, remark).flatMap(({ change, words }): Clause[] => {
    if (change === 'arrival' || change === 'departure') {
      const opposite = change === 'arrival' ? 'departure' : 'arrival';
      return [{ change: isReversed ? opposite : change, words, isReversed }];
    }
    const isRecused = change === 'absence' && all.some(({ meaning }) => meaning === 'recusal');
    if (namesItem(words)) return [{ change: isRecused ? 'missed' : change, words }];
    isReversed ||= change === 'absence';
    return [];
  });
}
