// Finds the blocks that report a decision, motion or vote: what an outline has to account for.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { Block } from '#extractors/layout/model.ts';
import { hasPhrase, listMatcher, phraseMatcher, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import { wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';
import type { SourceText } from '../model.ts';
import { sectionLabel } from '../sections/labels.ts';

const matchers = perLexicon(({ language: { votes, decisions } }: Lexicon) => ({
  votes: phraseMatcher<unknown>([...votes.results, ...votes.beside, [null, votes.motions]]),
  resolutions: listMatcher(decisions.resolutions),
}));

/** The block has a decision label, opens a resolution, puts a motion or reports a vote. */
export function hasDecisionCue({ layout, folded, lexicon }: SourceText, block: Block): boolean {
  if (block.contents) return false;
  if (sectionLabel(layout, folded, lexicon, block)?.role === 'decision') return true;
  const { votes, resolutions } = matchers(lexicon);
  const keys = wordKeysWithin(folded, block.start, block.end);
  return hasPhrase(votes, keys.folded, keys) || startsWithPhrase(resolutions, keys.folded) !== null;
}
