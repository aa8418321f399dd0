// Detects words that say that nothing was voted on or decided.
//
//   The ordinance never came to a vote.        Ein Beschluss wurde nicht gefasst.        No minutes to approve.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { findPhrases, firstPhrase, hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';

const matchers = perLexicon(({ language: { details } }) => ({
  undecided: listMatcher([...details.unvoted, ...details.undecided]),
  nothing: listMatcher(details.nothing),
  awaiting: listMatcher(details.awaiting),
  objections: listMatcher(details.objections),
}));

/** Where a folded sentence says so. Its other clauses may still decide something. */
export function inactionIn(folded: string, lexicon: Lexicon): Span | null {
  const { undecided, nothing, awaiting, objections } = matchers(lexicon);
  const none = hasPhrase(objections, folded) ? null : firstPhrase(nothing, folded);
  const opens = none && /^(?:\S{1,20} ){0,3}$/u.test(folded.slice(0, none.start));
  const business =
    opens &&
    findPhrases(awaiting, folded).find(({ start }) =>
      /^ (?:[\p{L}\d'-]{1,30} ){0,6}$/u.test(folded.slice(none.end, start)),
    );
  return business ? { start: none.start, end: business.end } : firstPhrase(undecided, folded);
}
