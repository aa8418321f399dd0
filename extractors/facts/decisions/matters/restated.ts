// Merges a resolution with the later motion that puts it to the vote.

import { type Lexicon, perLexicon } from '../../../languages/lexicon.ts';
import type { Segmented } from '../../../segment/model.ts';
import { findPhrases, hasPhrase, phraseBook } from '../../../text/phrase.ts';
import type { Span } from '../../../text/span.ts';
import { decisionMatchers } from '../phrase-matchers.ts';
import type { DecisionCandidate } from './candidate.ts';

const resolutionWords = perLexicon(({ language }: Lexicon) => phraseBook([[true, language.decisions.numberLabels]]));

/** "BE IT RESOLVED that …" / "Ek moved to approve the resolution. The motion failed.": the motion is the vote on it. */
export function movedResolutionsJoined(
  candidates: readonly DecisionCandidate[],
  segmented: Segmented,
): DecisionCandidate[] {
  const out: DecisionCandidate[] = [];
  const refers = ({ start, end }: Span): boolean =>
    hasPhrase(resolutionWords(segmented.lexicon), segmented.folded.slice(start, end));
  for (const candidate of candidates) {
    const last = out.at(-1);
    const { kind, texts, vote } = candidate.matter;
    const isVote =
      kind === 'motion' &&
      vote.held &&
      texts.some(refers) &&
      findPhrases(
        decisionMatchers(segmented.lexicon).outcomes,
        segmented.folded.slice(texts[0]?.start, texts[0]?.end),
      ).some(({ meaning }) => meaning === 'adopted');
    if (last?.matter.kind === 'resolution' && !last.matter.vote.held && isVote)
      out[out.length - 1] = { ...last, matter: { ...last.matter, vote } };
    else out.push(candidate);
  }
  return out;
}
