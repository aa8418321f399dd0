// Lists each item's motions in order, with what settled each.
import { merge } from '../annotations/merge.ts';
import { byStart, hull, overlapIndex } from '../annotations/spans.ts';
import type { Found } from '../annotators/annotators.ts';
import type { Annotated } from '../assemble/draft.ts';
import { itemAround } from '../resolve/decisions/context.ts';
import { unlinked } from '../resolve/decisions/final.ts';
import { extentOf, motionsByItem } from '../resolve/decisions/motions/items.ts';
import { fateOf, type Motion } from '../resolve/decisions/motions/motion.ts';
import { type Span, sliceOf } from '../text/span.ts';
import { quote } from './quote.ts';

/** The motions are followed again with the facts that stand, so they also show the effect of a profile. */
export function motionLines({ candidates }: Pick<Found, 'candidates'>, annotated: Annotated): string[] {
  const { annotations, segmented, notes } = annotated;
  const [headings, votes] = [merge(annotations, 'heading').sort(byStart), merge(annotations, 'vote').sort(byStart)];
  const candidatesAt = overlapIndex(candidates.filter(({ role }) => role === 'decision'));
  const standing = merge(annotations, 'decision').sort(byStart);
  const decisions = standing.map((each) => ({ ...unlinked(each), candidate: candidatesAt(each)[0] }));
  const context = { rules: annotated, headings, votes, regions: notes.regions ?? [] };
  const quoted = (span: Span): string => quote(sliceOf(segmented.layout.text, span));
  return motionsByItem(decisions, [...decisions, ...votes], context).flatMap((motions) => {
    if (motions.length === 0) return [];
    const { start } = itemAround(hull(motions.flatMap((each) => [...extentOf(each), ...each.decisions])), context);
    const heading = headings.find(({ from }) => from === start);
    const title = heading ? quoted({ start, end: heading.end }) : '(before the first item)';
    return [`  ${title}`, ...motions.map((motion, i) => `    ${i + 1}. ${describeMotion(motion, motions, quoted)}`)];
  });
}

function describeMotion(motion: Motion, all: readonly Motion[], quoted: (span: Span) => string): string {
  const { rank, form, parent, settlements, earlierSettlements, isReplaced } = motion;
  const words = motion.words ?? motion.suggestion;
  const settling = settlements.filter(({ namesOnlyMovers }) => !namesOnlyMovers);
  const fate = fateOf(motion) ?? (isReplaced ? 'replaced' : 'no result');
  return [
    `${rank}${parent && all.includes(parent) ? ` on ${all.indexOf(parent) + 1}` : ''}, ${form}`,
    words ? quoted(words) : '(not printed)',
    [fate, ...(settling.length > 0 ? [settling.map(quoted).join(', ')] : [])].join(' by '),
    ...(earlierSettlements.length > 0 ? [`after ${earlierSettlements.map(quoted).join(', ')}`] : []),
  ].join('  ');
}
