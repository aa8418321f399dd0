// Gives each decision the operative text that the network has marked for it.
import type { DecisionAnnotation, HeadingAnnotation } from '../../annotations/annotation.ts';
import { indexAfter, sharedLength, spansIn } from '../../annotations/spans.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { accepted, type Tagging } from '../../tagger/decode/choice.ts';

/** A recommendation or motion belongs to the next decision of its item, or else to the last. */
export function withOperative(
  decisions: readonly DecisionAnnotation[],
  headings: readonly HeadingAnnotation[],
  tagging: Tagging,
): DecisionAnnotation[] {
  const owned = Map.groupBy(accepted(tagging, 'operative'), (text) => {
    const next = indexAfter(headings, text.start);
    const at = (headings[next]?.start ?? Infinity) < text.end ? next : next - 1;
    const item = { start: headings[at]?.from ?? 0, end: headings[at + 1]?.from ?? Number.MAX_SAFE_INTEGER };
    const own = text.end <= item.end ? spansIn(decisions, item) : [];
    return own.some((each) => sharedLength([each, ...(each.operative ?? [])], [text]) > 0)
      ? null
      : (own.find(({ start }) => start >= text.end) ?? own.at(-1));
  });
  return decisions.map((decision) => {
    const operative = owned.get(decision)?.map(({ start, end }) => ({ start, end }));
    // With "That it be refused." as its matter, "Refused." would say the opposite.
    const isFollowed =
      operative &&
      decision.outcome === 'rejected' &&
      outcomeIn(tagging.rules.segmented, operative)?.outcome === 'rejected';
    return operative && !isFollowed && !decision.operative ? { ...decision, operative } : decision;
  });
}
