// Chooses the wording that closes business. A doubtful closure stands unless it is a known denial.
import { accessPhrases } from '../access/phrases.ts';
import { type Annotation, closedScopes } from '../annotations/annotation.ts';
import { bestValue, type Candidate } from '../sources/tagger/decode/candidates.ts';
import { accepted, sourced, type Tagging } from '../sources/tagger/decode/choice.ts';
import { findPhrases } from '../text/phrases/matcher.ts';
import { sliceOf } from '../text/span.ts';

/** From this probability a closure stands whatever the word lists say. */
const likely = 0.5;

export function resolveClosures(tagging: Tagging): Annotation[] {
  return accepted(tagging, 'closed')
    .filter((each) => each.probability >= likely || !isDenial(each, tagging))
    .map((each) => ({
      ...sourced(each),
      role: 'closed',
      scope: bestValue(closedScopes, each.values.scope).value ?? 'item',
    }));
}

/** "There was ~no executive session~": most of the wording, up to its end, is known to close nothing. */
function isDenial(candidate: Candidate, { rules }: Tagging): boolean {
  const words = sliceOf(rules.segmented.folded, candidate);
  return findPhrases(accessPhrases('exceptions'), words).some(
    ({ start, end }) => end === words.length && 2 * start < end,
  );
}
