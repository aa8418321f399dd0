// Divides a decision whose list entries are separate matters, each with a caption of its own.
//
//   • The tender. The matter was discussed. A project manager is hired.
//   • The new organisation. Postponed.
import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { factSpan } from '#extractors/annotations/spans.ts';
import { partsIn } from '#extractors/parse/decisions/parts.ts';
import { actOf } from '#extractors/parse/decisions/refusal.ts';
import { isVerdict } from '#extractors/parse/verdicts/meaning.ts';
import { clausesIn, reading, type Verdict } from '#extractors/parse/verdicts/verdicts.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { type Answering, answerOf, minSure, stepsOf } from './answer.ts';

/** Characters of a list mark, with the space after it. */
const maxMarkLength = 6;

export function matterDecisions(answering: Answering): DecisionAnnotation[] | undefined {
  const { draft, text, found } = answering;
  const { segmented } = draft;
  const entries = found.length === 1 ? partsIn(segmented, [text]).map(factSpan) : [];
  if ((entries[0]?.start ?? Infinity) - text.start > maxMarkLength) return undefined;
  const matters = entries.flatMap((entry): Verdict[] => {
    const [caption, ...clauses] = clausesIn(entry, segmented);
    const { clause: first, lostMotions } = reading(clauses, segmented);
    if (!caption || isVerdict(caption) || !first) return [];
    // Whatever was ordered outranks that the matter was discussed.
    const order = clauses.find(
      (each) => each.meaning === 'adopted' || actOf(sliceOf(segmented.folded, each), segmented.lexicon) === 'granting',
    );
    const clause =
      first.meaning === 'noted' && order ? { ...order, meaning: 'adopted' as const, chance: minSure } : first;
    return [{ ...entry, points: [], clause, lostMotions }];
  });
  if (matters.length < entries.length) return undefined;
  const decisions = matters.map((each) => answerOf([each], each.clause?.meaning ?? 'unknown', [], answering));
  return [...stepsOf(matters, answering), ...decisions];
}
