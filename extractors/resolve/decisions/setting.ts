// Collects what surrounds each decision: its item's titles, its votes and the decision before it.
import type { VoteAnnotation } from '../../annotations/annotation.ts';
import { ruleAnnotations } from '../../annotations/merge.ts';
import { indexAfter, overlap, overlapIndex, sharedLength, spansIn } from '../../annotations/spans.ts';
import {
  type Decision,
  type DecisionContext,
  isAboutAnother,
  isLost,
  itemAround,
  type Setting,
  votesOn,
} from './context.ts';

export type LinkContext = Omit<DecisionContext, 'candidates'>;

/** A profile that waives this keeps a lost amendment as the decision, if the main motion passes only after a debate. */
const mainMotionConvention = 'mainMotionCounts';

/** Returns a function that takes one of `decisions` with its index. All lists must be in printed order. */
export function settingFinder(
  decisions: readonly Decision[],
  context: LinkContext,
): (decision: Decision, i: number) => Setting {
  const { rules, headings, votes, waived = [], isAdapted = false } = context;
  const { annotations, segmented, reading } = rules;
  const ruledAt = overlapIndex(ruleAnnotations(annotations, 'decision'));
  return (decision, i) => {
    const item = itemAround(decision, { headings, rules });
    const at = indexAfter(headings, item.start);
    const heading = headings[at]?.from === item.start ? headings[at] : undefined;
    const parent = heading && heading.level > 1 && headings.findLast(({ level }, j) => j < at && level < heading.level);
    const end = Math.min(decisions[i + 1]?.start ?? Infinity, item.end, segmented.layout.bodyEnd);
    const previous = (decisions[i - 1]?.start ?? -1) >= item.start ? decisions[i - 1] : undefined;
    const following = spansIn(votes, { start: decision.start, end });
    const near = votesOn(decision, decisions[i + 1], context);
    // After a long debate, only the rules can tell that a vote is on this motion.
    const ruled = decision.candidate?.verdict?.related ?? [];
    const isLinked = (vote: VoteAnnotation): boolean =>
      (sharedLength(ruled, [vote]) > 0 || (vote.link !== undefined && vote.link === decision.link)) &&
      !isAboutAnother(vote, decision, context);
    return {
      ...{ segmented, context: reading.context, previous, end: Math.max(end, decision.end) },
      titles: [heading, parent].flatMap((each) => (each ? (each.title ?? each) : [])),
      lead: { start: Math.min(heading?.end ?? item.start, decision.start), end: decision.start },
      ruledAfter: ruledAt({ start: decision.end, end }).filter(({ start }) => start >= decision.end),
      votesBefore: spansIn(votes, { start: previous?.end ?? item.start, end: decision.start }),
      seeksMainMotion: (decisions[i + 1]?.start ?? Infinity) >= item.end && !waived.includes(mainMotionConvention),
      votes: following,
      ownVotes: (near.length > 0 ? near : following.filter(isLinked)).filter(
        (vote) => !(isLost(vote) && decision.rival && overlap(vote, decision.rival) > 0),
      ),
      siblings: spansIn(decisions, item).filter((each) => each !== decision),
      isAdapted: isAdapted || decision.source === 'profile',
    };
  };
}
