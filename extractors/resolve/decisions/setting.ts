// Collects what surrounds each decision: its item's titles, its motion and its vote.
import type { VoteAnnotation } from '#extractors/annotations/annotation.ts';
import { indexAfter, spansIn } from '#extractors/annotations/spans.ts';
import type { Scope } from '#extractors/parse/context.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Decision, itemAround, type LinkContext } from './context.ts';
import { motionsByItem } from './motions/items.ts';
import { type Motion, voteOf } from './motions/motion.ts';

/** What surrounds one decision, whatever its source. */
export interface Setting extends Scope {
  /** Of its item, and of that item's parent. */
  readonly titles: readonly Span[];
  /** The item's text before it. */
  readonly lead: Span;
  /** The motion that it stands for, and all those of its item. */
  readonly motion: Motion;
  readonly motions: readonly Motion[];
  /** Where the next decision or item starts, and the votes up to there. */
  readonly end: number;
  readonly votes: readonly VoteAnnotation[];
  /** The vote on its own motion, if there is one. */
  readonly ownVotes: readonly VoteAnnotation[];
  readonly isAdapted: boolean;
}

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
