// Compiles the decision vocabulary of a language into phrase matchers.
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { findPhrases, type PhraseBook, type PhraseMatch, phraseBook } from '../../text/phrase.ts';
import type { Span } from '../../text/span.ts';
import type { WordKeys } from '../../text/word-keys.ts';

function plain(phrases: readonly string[]): PhraseBook<true> {
  return phraseBook([[true, phrases]]);
}

export const decisionMatchers = perLexicon(({ language: { decisions } }: Lexicon) => ({
  outcomes: phraseBook(decisions.outcomes),
  formal: plain(decisions.formal),
  soft: plain(decisions.soft),
  bare: plain(decisions.bare),
  openings: plain(decisions.openings),
  fragments: plain(decisions.fragments),
  standing: plain(decisions.standing),
  closings: plain(decisions.closings),
  elected: plain(decisions.elected),
  resolutions: plain(decisions.resolutions),
  clauses: plain(decisions.clauses),
  void: plain(decisions.void),
  reported: plain(decisions.reported),
  proposing: plain(decisions.proposing),
  proposed: plain(decisions.proposed),
  treating: plain(decisions.treating),
  otherTimes: plain(decisions.otherTimes),
  announcing: plain(decisions.announcing),
  everybody: plain(decisions.everybody),
  leaning: plain(decisions.leaning),
  dissent: plain(decisions.dissent),
  assemblies: plain(decisions.assemblies),
  recommending: phraseBook(decisions.outcomes.filter(([outcome]) => outcome === 'recommended')),
}));

export function overlaps(a: Span, b: Span): boolean {
  return a.start < b.end && b.start < a.end;
}

/** The matches that no excluding phrase overlaps. */
export function matchesExcept<T>(
  matcher: PhraseBook<T>,
  exclusions: PhraseBook<true>,
  folded: string,
  keys: WordKeys,
): PhraseMatch<T>[] {
  const found = findPhrases(matcher, folded, keys);
  if (!found.length) return found;
  const excluded = findPhrases(exclusions, folded, keys);
  return found.filter((match) => !excluded.some((exclusion) => overlaps(exclusion, match)));
}
