// Collects what surrounds each decision: its item's titles, its motion and its vote.
import { indexAfter, spansIn } from '../../annotations/spans.ts';
import { type Decision, itemAround, type LinkContext, type Setting } from './context.ts';
import { voteOf } from './motions/follow.ts';
import { motionsByItem } from './motions/items.ts';

/** Each of the decisions, which must be in printed order, with its setting. */
export function withSettings(decisions: readonly Decision[], context: LinkContext): [Decision, Setting][] {
  const { rules, headings, votes, isAdapted = false } = context;
  const { segmented, reading } = rules;
  const placed = new Map(
    motionsByItem(decisions, decisions, context).flatMap((motions) =>
      motions.flatMap((motion) => motion.decisions.map((decision) => [decision, { motion, motions }] as const)),
    ),
  );
  return decisions.flatMap((decision, i): [Decision, Setting][] => {
    const place = placed.get(decision);
    if (!place) return [];
    const item = itemAround(decision, { headings, rules });
    const at = indexAfter(headings, item.start);
    const heading = headings[at]?.from === item.start ? headings[at] : undefined;
    const parent = heading && heading.level > 1 && headings.findLast(({ level }, j) => j < at && level < heading.level);
    const end = Math.min(decisions[i + 1]?.start ?? Infinity, item.end, segmented.layout.bodyEnd);
    const vote = voteOf(place.motion);
    const setting: Setting = {
      ...{ ...place, segmented, context: reading.context, end: Math.max(end, decision.end) },
      titles: [heading, parent].flatMap((each) => (each ? (each.title ?? each) : [])),
      lead: { start: Math.min(heading?.end ?? item.start, decision.start), end: decision.start },
      votes: spansIn(votes, { start: decision.start, end }),
      ownVotes: vote ? [vote] : [],
      isAdapted: isAdapted || decision.source === 'profile',
    };
    return [[decision, setting]];
  });
}
