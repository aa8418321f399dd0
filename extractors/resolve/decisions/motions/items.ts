// Gives the motions of each item, and says which of them a decision stands for.

import { passagesOf } from '#extractors/annotations/annotation.ts';
import { barredSpans } from '#extractors/annotations/regions.ts';
import { hull, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import { maxLinkDistance } from '#extractors/assemble/placement.ts';
import { follows } from '#extractors/resolve/waivers.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type Decision, itemAround, type LinkContext } from '../context.ts';
import { type Event, eventsIn } from './events.ts';
import { followMotions } from './follow.ts';
import { fateOf, type Motion, voteOf } from './motion.ts';

/** The key by which a profile keeps a lost amendment as the only decision, if the main motion passes after a debate. */
export const mainMotionConvention = 'mainMotionCounts';

/** Of the items that hold one of the `marks`, in printed order. Each decision is in the list of exactly one motion. */
export function motionsByItem(
  decisions: readonly Decision[],
  marks: readonly Span[],
  context: LinkContext,
): Motion[][] {
  const { segmented, reading } = context.rules;
  const limit = segmented.appendedFrom ?? segmented.layout.bodyEnd;
  const items = new Map(marks.map((each) => itemAround(each, context)).map((item) => [item.start, item]));
  const startsIn = <T extends Span>(spans: readonly T[], item: Span): T[] =>
    spansIn(spans, item).filter(({ start }) => start >= item.start);
  // The motions in a case's history or in a quotation are another meeting's.
  const barred = barredSpans(context.regions ?? [], 'decision');
  const isOwn = (event: Event): boolean =>
    event.type === 'decision' ||
    (event.type === 'settlement' && event.vote !== undefined) ||
    spansIn(barred, event).length === 0 ||
    spansIn(decisions, event).length > 0;
  const decisionsAt = Map.groupBy(decisions, (each) => itemAround(each, context).start);
  return [...items.values()]
    .sort((a, b) => a.start - b.start)
    .map((item) => {
      const start = context.headings.find(({ from }) => from === item.start)?.end ?? item.start;
      const body = { start, end: Math.max(start, Math.min(item.end, limit)) };
      const scope = { segmented, context: reading.context };
      const events = eventsIn(body, decisionsAt.get(item.start) ?? [], startsIn(context.votes, item), scope);
      const motions = followMotions(events.filter(isOwn), segmented);
      for (const motion of motions)
        for (const decision of motion.decisions) moveToMain(decision, motion, motions, context);
      return withLeadingResults(motions);
    });
}

/** The text of a motion and of its results. */
export function extentOf({ words, settlements }: Motion): Span[] {
  return [...(words ? [words] : []), ...settlements];
}

export function isInText(motion: Motion, decision: Decision): boolean {
  return extentOf(motion).some((span) => sharedLength([span], passagesOf(decision)) > 0);
}

/** "~An amendment was lost. The motion was carried.~": a text that starts with another motion stands for the main motion. */
function moveToMain(decision: Decision, motion: Motion, motions: readonly Motion[], context: LinkContext): void {
  // "~RESOLVED that the roof be replaced. Holm moved to approve that.~ The motion failed."
  const next = motions[motions.indexOf(motion) + 1];
  const isPutBy =
    next?.rank === 'main' && next.form === 'moved' && next.decisions.length === 0 && isInText(next, decision);
  if (isPutBy && motion.rank === 'main' && motion.form !== 'moved' && motion.settlements.length === 0) {
    [next.decisions, motion.decisions] = [motion.decisions, []];
    return;
  }
  if (motion.rank === 'main' && fateOf(motion) !== 'lost' && motion.form !== 'moved') return;
  if (motion.rank === 'main' && fateOf(motion) === 'carried') return;
  const isFree = (each: Motion): boolean => each !== motion && each.rank === 'main' && each.decisions.length === 0;
  const later = motions.slice(motions.indexOf(motion)).filter((each) => isFree(each) && isInText(each, decision));

  // An amendment that fell without a tally or a roll call is part of the main motion's story.
  const { parent } = motion;
  const isCounted = motion.settlements.some(
    ({ vote }) => vote && /[\d:]/u.test(sliceOf(context.rules.segmented.folded, vote)),
  );
  const isUnworded = parent && isFree(parent) && !parent.words && fateOf(parent) === 'carried';
  const isAside = isUnworded && fateOf(motion) === 'lost' && !isCounted && follows(context, mainMotionConvention);
  const main =
    later.findLast((each) => fateOf(each) === 'carried') ??
    (motion.rank === 'main' ? undefined : (later.at(-1) ?? (isAside ? parent : undefined)));
  if (!main) return;
  motion.decisions = motion.decisions.filter((each) => each !== decision);
  main.decisions = [decision];
}

/** "The motion was carried by 6 votes to 1. ~RESOLVED that …~": a decision without a result takes the one above it. */
function withLeadingResults(motions: readonly Motion[]): Motion[] {
  const kept: Motion[] = [];
  for (const motion of motions) {
    const above = kept.findLast(({ rank }) => rank === 'main');
    if (above && resolves(motion, above)) {
      above.decisions = motion.decisions;
      above.settlements.push(...motion.settlements);
      for (const each of motions) if (each.parent === motion) each.parent = above;
    } else kept.push(motion);
  }
  return kept;
}

function resolves(motion: Motion, above: Motion): boolean {
  const [decision] = motion.decisions;
  if (!decision || motion.rank !== 'main' || motion.form !== 'stated' || above.decisions.length > 0) return false;
  if (above.words && sharedLength([above.words], decision.operative ?? [decision.motionWords ?? []].flat()) > 0)
    return true;
  const isNear = above.settlements.length > 0 && decision.start - hull(above.settlements).end <= maxLinkDistance / 2;
  return isNear && !voteOf(motion) && (fateOf(above) !== 'lost' || (decision.proposed === 'rejected' && !above.words));
}
