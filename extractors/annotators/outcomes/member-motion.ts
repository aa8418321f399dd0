// Finds a member's motion that has won in place of the recommendation.
//
//   Recommendation: That the pool be closed.
//   Decision: Ek proposed ~that the pool stay open.~ For: 6. Against: 5. The proposal was adopted.

import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { decided } from '#extractors/annotations/outcome-table.ts';
import { passing } from '#extractors/annotations/proposal.ts';
import { sentencesOf } from '#extractors/assemble/details/place.ts';
import { putsMotion, referenceIn } from '#extractors/assemble/details/reference.ts';
import { detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import { askOf } from '#extractors/parse/asks/asks.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { isFinal } from '../superiors.ts';
import type { Answer } from './answers.ts';

/** Undefined unless the text has one motion, which passes, and which neither amends nor follows the recommendation. */
export function memberMotionRows(answer: Answer): DecisionAnnotation[] | undefined {
  const { draft, item, text, found, recommendation } = answer;
  const { segmented } = draft;
  const { amendments, recommendations } = detailWords(segmented.lexicon);
  const sentences = sentencesOf(draft, [text]);
  const [motion, second] = sentences.filter((each) => putsMotion(each, draft));
  const [host, other] = found;
  if (!motion || second || !host || other || recommendation.length === 0) return undefined;
  const passes = (each: Span): boolean => passing.has(outcomeIn(segmented, [each])?.outcome);
  const keepsAdvice = (each: Span): boolean =>
    hasCue(amendments, segmented.folded, each) ||
    (hasCue(recommendations, segmented.folded, each) && (each === motion || passes(each)));
  const verdict = sentences.find(
    (each) => each.start >= motion.end && referenceIn([each], draft) === 'motion' && outcomeIn(segmented, [each]),
  );
  if (!verdict || !passes(verdict) || !overlaps(verdict, host) || sentences.some(keepsAdvice)) return undefined;
  if (!passing.has(host.outcome) && host.proposal?.asks !== 'refuse') return undefined;
  const refuses = askOf(sliceOf(segmented.layout.text, motion), segmented.lexicon) === 'refuse';
  return [
    decided(
      { ...host, operative: [motion], answer: verdict },
      {
        reading: outcomeIn(segmented, [verdict])?.outcome ?? 'unknown',
        words: [motion],
        asks: refuses ? 'refuse' : 'do',
        isFinal: isFinal([verdict], [motion], item, draft),
      },
    ),
  ];
}
