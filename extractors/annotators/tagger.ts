// Adds the tagger's annotations to those of the rules.
import type { Annotation } from '../annotations/annotation.ts';
import { merge } from '../annotations/merge.ts';
import type { Annotated } from '../assemble/draft.ts';
import { enclosesMinutes } from '../outline/document/agenda-packet.ts';
import type { Segmented } from '../outline/model.ts';
import { reportedOutcome } from '../resolve/decisions/context.ts';
import { withSource } from './contribution.ts';

/** With decisions on fewer than this share of its items, and no votes or people present, a document reports no meeting. */
const minDecidedShare = 0.3;

/** The rules read nothing again: their facts move to the new items. */
export function withTagged(rules: Annotated, tagged: readonly Annotation[]): Annotated {
  if (tagged.length === 0) return rules;
  const { kind, layout } = rules.segmented;
  if (kind !== 'agenda' && kind !== 'other') return withSource(rules, 'tagger', tagged);
  if (!enclosesMinutes(layout) && reportsMeeting([...rules.annotations, ...tagged], rules.segmented))
    return withSource(rules, 'tagger', tagged, { kind: 'minutes' });
  // The resolutions that an agenda prints are drafts.
  const kept = kind === 'agenda' ? tagged.filter(({ role }) => role !== 'decision' && role !== 'vote') : tagged;
  return withSource(rules, 'tagger', kept);
}

function reportsMeeting(annotations: readonly Annotation[], segmented: Segmented): boolean {
  const { kind } = segmented;
  const found = merge(annotations, 'decision');
  const decisions = found.length;
  // An agenda names members and officers too, so there the names show no attendance.
  const isAttended = kind === 'other' && merge(annotations, 'attendee').some(({ status }) => status === 'present');
  // An agenda words its items like decisions, as in "Adopt the budget.", but reports none as taken, and has no prose around them.
  const isInProse = ({ start }: Annotation): boolean =>
    /[\p{L},] $/u.test(segmented.layout.text.slice(start - 2, start));
  const isReported =
    kind === 'other' ||
    2 * found.filter(isInProse).length > decisions ||
    found.some((each) => reportedOutcome(each, segmented));
  const decidesOften =
    isReported && decisions > 1 && decisions >= minDecidedShare * merge(annotations, 'heading').length;
  // A vote by itself may be a sheet of results.
  const votes = merge(annotations, 'vote').length > 0 && (kind === 'agenda' || decisions > 0 || isAttended);
  return decidesOften || votes || (decisions > 0 && isAttended);
}
