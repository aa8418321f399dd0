// Compiles the decision vocabulary of a language into phrase matchers.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import {
  findPhrases,
  hasPhrase,
  listMatcher,
  type PhraseMatch,
  type PhraseMatcher,
  phraseMatcher,
} from '#extractors/text/phrases/matcher.ts';
import type { WordKeys } from '#extractors/text/phrases/word-keys.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';

export const decisionMatchers = perLexicon(({ language: { decisions } }: Lexicon) => ({
  outcomes: phraseMatcher(decisions.outcomes),
  formal: listMatcher(decisions.formal),
  soft: listMatcher(decisions.soft),
  bare: listMatcher(decisions.bare),
  openings: listMatcher(decisions.openings),
  fragments: listMatcher(decisions.fragments),
  standing: listMatcher(decisions.standing),
  closings: listMatcher(decisions.closings),
  elected: listMatcher(decisions.elected),
  resolutions: listMatcher(decisions.resolutions),
  void: listMatcher(decisions.void),
  reported: listMatcher(decisions.reported),
  proposing: listMatcher(decisions.proposing),
  proposed: listMatcher(decisions.proposed),
  papers: listMatcher(decisions.papers),
  otherTimes: listMatcher(decisions.otherTimes),
  announcing: listMatcher(decisions.announcing),
  everybody: listMatcher(decisions.everybody),
  leaning: listMatcher(decisions.leaning),
  dissent: listMatcher(decisions.dissent),
  assemblies: listMatcher(decisions.assemblies),
  recommending: phraseMatcher(decisions.outcomes.filter(([outcome]) => outcome === 'recommended')),
}));

/** "The Board resolved …", "… was approved" */
export function hasDecidingWords(
  span: Span,
  { folded, lexicon }: { readonly folded: string; readonly lexicon: Lexicon },
): boolean {
  const { formal, soft, openings, resolutions } = decisionMatchers(lexicon);
  return [formal, soft, openings, resolutions].some((each) => hasPhrase(each, sliceOf(folded, span)));
}

/** The matches that no excluding phrase overlaps. */
export function matchesExcept<T>(
  matcher: PhraseMatcher<T>,
  exclusions: PhraseMatcher<true>,
  folded: string,
  keys: WordKeys,
): PhraseMatch<T>[] {
  const found = findPhrases(matcher, folded, keys);
  if (!found.length) return found;
  const excluded = findPhrases(exclusions, folded, keys);
  return found.filter((match) => !excluded.some((exclusion) => overlaps(exclusion, match)));
}
