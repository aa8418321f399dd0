// Finds a mover and seconder who are printed beside a decision that has no tally or result.
//
//   The minutes were approved. Prop: AQ 2nd: BF
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Scope } from '../context.ts';
import { rulingIn } from '../decisions/rulings.ts';
import { statementsIn } from '../statements/text-statements.ts';
import { factsIn } from './vote-text.ts';

/** Characters after a decision in which its movers may be printed. */
const reach = 100;

/**
 * The passage that names the movers of each decision without a vote. Only labelled names count, because a motion in
 * prose may have been settled elsewhere. `decisions` are in printed order, and `end` is the end of their item.
 */
export function untalliedMovers(decisions: readonly Span[], votes: readonly Span[], end: number, scope: Scope): Span[] {
  const { segmented, context } = scope;
  const { text } = segmented.layout;
  return decisions.flatMap((decision, i) => {
    const own = { start: decision.start, end: Math.max(decision.end, decisions[i + 1]?.start ?? end) };
    const near = { start: own.start, end: Math.min(own.end, decision.end + reach) };
    if (!text.slice(near.start, near.end).includes(':') || spansIn(votes, own).length > 0) return [];
    const units = statementsIn(own, segmented, context)
      .filter(({ unit, vote }) => unit.start < near.end && (vote.mover ?? vote.seconder))
      .map(({ unit }) => unit);
    const { mover, seconder } = factsIn(units, scope);
    const isLabelled = seconder && /:[^:.,]{1,12}$/u.test(text.slice(Math.max(0, seconder.start - 13), seconder.start));
    const isLapsed = rulingIn(sliceOf(segmented.folded, own), segmented.lexicon)?.meaning === 'unseconded';
    return mover && isLabelled && !isLapsed ? [hull(units)] : [];
  });
}
