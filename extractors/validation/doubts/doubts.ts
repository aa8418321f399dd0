// Marks the decisions that may be none, or may have another outcome. Their confidence is about their exact extent instead.

import { type DecisionAnnotation, originalOf } from '#extractors/annotations/annotation.ts';
import { sharedLength } from '#extractors/annotations/spans.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { probability } from '#extractors/confidence/confidence.ts';
import type { Decision, Item, MinutesRecord } from '#schemas/record.ts';
import mark from './mark.json' with { type: 'json' };
import { signalsOf } from './signals.ts';

/** A decision is doubtful from this chance of being wrong. */
export const minDoubt = 0.2;

/** The annotation of a decision that the mark was fitted for: one that was read offline, with the tagger. */
export function offlineOrigin({ id }: Decision, { origins, readings }: MinutesFacts): DecisionAnnotation | undefined {
  const origin = origins.get(id);
  const first = origin?.role === 'decision' ? originalOf(origin) : undefined;
  const isStated = [origin, first].some((each) => each?.source === 'model') || first?.source === 'correction';
  return readings && !isStated ? first : undefined;
}

/** The record must hold calibrated confidences. */
export function withDoubts(record: MinutesRecord, facts: MinutesFacts): MinutesRecord {
  const all = record.items.flatMap((item) => item.decisions.map((decision) => ({ decision, item })));
  const isDoubtful = (decision: Decision, item: Item): boolean =>
    decision.outcome !== 'unknown' && 1 - probability(mark, signalsOf(decision, item, facts)) >= minDoubt;
  const marked = (decision: Decision, item: Item): Decision => {
    const origin = offlineOrigin(decision, facts);
    if (!origin) return decision;
    // The user has taught what these words mean.
    if (origin.constraints?.includes('listedOutcome')) return { ...decision, doubtful: false };
    if (origin.doubtful !== undefined)
      return { ...decision, doubtful: origin.doubtful && decision.outcome !== 'unknown' };
    // An entry of a consent list is as certain as the motion on that list.
    const { motion } = origin;
    const judged = motion ? all.find((each) => sharedLength(each.decision.evidence, [motion]) > 0) : { decision, item };
    return judged ? { ...decision, doubtful: isDoubtful(judged.decision, judged.item) } : decision;
  };
  return {
    ...record,
    items: record.items.map((item) => ({ ...item, decisions: item.decisions.map((each) => marked(each, item)) })),
  };
}
