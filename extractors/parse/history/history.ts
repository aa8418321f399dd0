// Finds the passages of an item that report its handling at other meetings, by labels and dated heads alone.
//
//   Decision history                              <- a label opens a passage
//   Finance Committee, 4 February 2025, item 7    <- so does each head
//   Absent: Bo Ek  /  Decision: Recommended.      <- labels of that meeting
//   Decision                                      <- this meeting resumes

import { textKey } from '#extractors/annotations/quotes.ts';
import type { MeetingHead } from '#extractors/annotations/regions.ts';
import { byStart, disjoint, hull, itemIndexAt, itemSpan, spansIn } from '#extractors/annotations/spans.ts';
import { pageEvidenceOf } from '#extractors/layout/evidence.ts';
import { headsPeople } from '#extractors/outline/headings/header-labels.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import type { HistoryEntry, SectionRole } from '#schemas/record.ts';
import type { FactContext } from '../context.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { outcomeIn } from '../decisions/outcome.ts';
import { voteMatchers } from '../votes/matchers.ts';
import { meetingHeads } from './heads.ts';

export interface ThisMeeting extends Pick<FactContext, 'meetingDate' | 'bodies'> {
  /** In printed order. They show that an item is decided where no label does. */
  readonly decisions?: readonly Span[];
  /** The labelled histories of the map of regions, in printed order. They overrule what the labels suggest. */
  readonly mapped?: readonly (Span & { readonly head?: MeetingHead | undefined })[];
}

/** From its head or label to the end of its text. */
export interface HistoryPassage extends Span {
  readonly head: MeetingHead | undefined;
  readonly text: Span;
  /** It stands under a history label. */
  readonly isLabelled: boolean;
  /** Otherwise this meeting's account may resume within it, without a label. */
  readonly isCertain: boolean;
}

/** A label or a head, with the text up to the next. The head of this meeting is `own`. */
interface Step extends Span {
  readonly role: SectionRole | 'own' | 'head';
  readonly head?: MeetingHead;
  readonly text: Span;
  readonly isLabelled: boolean;
}

/** Labels within the account of a meeting. The others belong to the presentation of the case. */
export const proceedings: readonly string[] = ['decision', 'discussion', 'proposal', 'dissent', 'other'];

const hasText = ({ text }: Pick<Step, 'text'>): boolean => text.start < text.end;
const decides = (step: Step): boolean => (step.role === 'decision' || step.role === 'own') && hasText(step);

const cache = new WeakMap<ItemSegment, { readonly key: string; readonly passages: readonly HistoryPassage[] }>();

/** In printed order. */
export function historyIn(item: ItemSegment, segmented: Segmented, meeting: ThisMeeting): readonly HistoryPassage[] {
  const decidedAt = decisionOffsets(item, segmented, meeting);
  const [key, known] = [[decidedAt, meeting.meetingDate, ...meeting.bodies].join(), cache.get(item)];
  const passages =
    known?.key === key ? known.passages : passagesOf(stepsOf(item, segmented, meeting), decidedAt, segmented);
  cache.set(item, { key, passages });
  return passages;
}

const labelledItems = memoised((items: readonly ItemSegment[]) =>
  items.filter(({ sections }) => sections.some(({ role }) => role === 'decision')),
);

/** Whether the item's last decision label shares a line with its text. */
export function hasRunInLabel({ sections }: ItemSegment, { layout }: Segmented): boolean {
  const label = sections.findLast(({ role }) => role === 'decision')?.heading;
  return label ? layout.text[label.end] !== '\n' : false;
}

/** Where the item is decided, whatever its labels say. A label in a history below is part of that history. */
function decisionOffsets(
  item: ItemSegment,
  segmented: Segmented,
  { decisions = [], meetingDate }: ThisMeeting,
): number[] {
  if (!item.sections.some(({ role }) => role === 'history')) return [];
  const { items } = segmented;
  const plain = ['other', 'discussion'];
  const isUnlabelled =
    items.length > (items.includes(item) ? 2 : 1) && labelledItems(items).every((each) => each === item);
  const opening = isUnlabelled && plain.includes(item.sections[0]?.role ?? '') ? [item.body] : [];
  // A proposal may read like a decision, so it does not outweigh a label on a line of its own.
  const roles = hasRunInLabel(item, segmented) ? proceedings : plain;
  const isResumed = ({ start }: Span, { start: end }: Span): boolean =>
    meetingHeads({ start, end }, segmented).some(({ date, isFormal }) => isFormal && date && date === meetingDate);
  const stated = spansIn(decisions, itemSpan(item)).filter((span) =>
    item.sections.every(({ role, body }) => roles.includes(role) || !overlaps(body, span) || isResumed(body, span)),
  );
  return [...opening, ...stated].map(({ start }) => start);
}

/** The dated passages, for the record. */
export function historyOf(item: ItemSegment, segmented: Segmented, meeting: ThisMeeting): HistoryEntry[] {
  const { layout } = segmented;
  const mapped = spansIn(meeting.mapped ?? [], item.body).map(({ start, end, head }) => {
    const text = { start: head?.end ?? end, end: Math.min(end, item.body.end) };
    return { start, end: text.end, head, text, isLabelled: true, isCertain: true };
  });
  const own = mapped.filter(({ start }) => start >= item.body.start);
  const found = historyIn(item, segmented, meeting);
  const passages = own.length > 0 ? disjoint([...own, ...found]).sort(byStart) : found;
  return passages.flatMap(({ head, text, isLabelled, isCertain, ...span }) => {
    if (!head || !(head.isFormal || (hasText({ text }) && (isCertain || isLabelled)))) return [];
    if (!isLabelled && !head.number && (head.date ?? '') > (meeting.meetingDate ?? '')) return [];
    const [resumed] = isCertain ? [] : spansIn(meeting.decisions ?? [], text);
    const end = Math.max(head.end, resumed?.start ?? span.end);
    return {
      body: head.body && sliceOf(layout.text, head.body),
      date: head.date,
      itemNumber: head.number && sliceOf(layout.text, head.number),
      text: sliceOf(layout.text, trimmed(layout.text, { ...text, end })),
      evidence: pageEvidenceOf(layout, { ...span, end }, 'history-entry'),
    };
  });
}

/**
 * Whether a span starts under a decision label that names the day of this meeting, and no other body. The day may be all
 * that stands below the label, with the absentees between it and the decision.
 */
export function isUnderDatedLabel({ start }: Span, segmented: Segmented, meeting: ThisMeeting): boolean {
  const { items, extract } = segmented;
  const [nearest, above] = (items[itemIndexAt(segmented, start)]?.sections ?? [])
    .filter((each) => each.heading && each.heading.start <= start)
    .toReversed();
  const isBelowAbsentees =
    nearest?.heading && headsPeople(sliceOf(segmented.folded, nearest.heading), segmented.lexicon);
  const { role, heading, body } = (isBelowAbsentees ? above : nearest) ?? {};
  if (role !== 'decision' || !heading || !body) return false;
  if (extract?.head) return overlaps(extract.label, heading);
  const isOwn = (head: MeetingHead): boolean =>
    head.date !== null && head.date === meeting.meetingDate && !(head.body && isOtherBody(head, segmented, meeting));
  const below = meetingHeads(body, segmented).filter((head) => isBelowAbsentees && head.start === body.start);
  return [...meetingHeads(heading, segmented), ...below].some(isOwn);
}

/** Compares stems, since "Byrådet" is also "Vrå Byråd". An unknown body may be this one. */
export function isOtherBody(
  { body }: Pick<MeetingHead, 'body'>,
  { layout }: Segmented,
  { bodies }: ThisMeeting,
): boolean {
  const name = body ? textKey(sliceOf(layout.text, body)) : '';
  const isSame = (own: string): boolean => own.includes(name.slice(0, -2)) || name.includes(own.slice(0, -2));
  return bodies.length > 0 && !bodies.map(textKey).some(isSame);
}

function stepsOf({ body, sections, title }: ItemSegment, segmented: Segmented, meeting: ThisMeeting): Step[] {
  const { folded, layout, lexicon } = segmented;
  const labels = sections.flatMap(({ role, heading, body: { start } }) => {
    const isVote =
      heading && role !== 'decision' && hasPhrase(voteMatchers(lexicon).headings, sliceOf(folded, heading));
    return heading || role !== 'other'
      ? { ...(heading ?? { start, end: start }), role: isVote ? ('other' as const) : role }
      : [];
  });
  const isLabelled = (at: Span): boolean =>
    labels.findLast(({ start, role }) => start <= at.start && !proceedings.includes(role))?.role === 'history';
  // A label may repeat the title, whose date says nothing about the meeting.
  const name = sliceOf(folded, title);
  const heads = meetingHeads(body, segmented).filter(
    (head) =>
      (head.isFormal || head.body || isLabelled(head)) && !(/\d\d/u.test(name) && sliceOf(folded, head).includes(name)),
  );
  const plain = labels.filter((label) => !heads.some((head) => overlaps(head, label)));
  const isOwn = (head: MeetingHead): boolean => {
    const { extract } = segmented;
    if (extract && (extract.head || isLabelled(head))) return overlaps(extract.label, head);
    if (meeting.meetingDate === null) return !isLabelled(head);
    if (head.date !== meeting.meetingDate) return false;
    // A committee may meet earlier on the same day.
    const hasRival =
      heads.some((other) => other.date === head.date && other.body && !isOtherBody(other, segmented, meeting)) ||
      (isLabelled(head) && plain.some(({ role, start }) => role === 'decision' && start < head.start));
    return !(hasRival && isOtherBody(head, segmented, meeting));
  };
  const named = heads.map((head) => ({
    ...hull([head]),
    head,
    role: isOwn(head) ? ('own' as const) : ('head' as const),
  }));
  return [...plain, ...named].sort(byStart).map((step, i, all) => ({
    ...step,
    text: trimmed(layout.text, { start: step.end, end: Math.max(step.end, all[i + 1]?.start ?? body.end) }),
    isLabelled: isLabelled(step),
  }));
}

function passagesOf(steps: readonly Step[], decidedAt: readonly number[], segmented: Segmented): HistoryPassage[] {
  const { folded, layout, lexicon } = segmented;
  const own: Step[] = [];
  const runs: { first: Step; text: Span; next: Step | undefined; isDecided: boolean }[] = [];
  let isDecided = false;
  for (let i = 0, first = steps[0]; first; first = steps[++i]) {
    if (first.role !== 'head' && first.role !== 'history') {
      // "Decision" / "Absent: Bo Ek" / "Approved."
      const isDecision = first.role === 'other' && steps[i - 1]?.role === 'decision' ? true : decides(first);
      if (isDecision) own.push(first);
      isDecided ||= isDecision && (first.role !== 'own' || outcomeIn(segmented, [first.text]) !== null);
      continue;
    }
    const [from, to] = [runs.at(-1)?.text.end ?? -1, first.start];
    isDecided ||=
      first.isLabelled && decidedAt.some((at) => from < at && at < to) && Boolean(first.head ?? steps[i + 1]?.head);
    i += labelsWithin(first, steps.slice(i + 1), isDecided, segmented);
    const text = trimmed(layout.text, { start: first.end, end: steps[i]?.text.end ?? first.end });
    runs.push({ first, text, next: steps[i + 1], isDecided });
  }
  return runs.flatMap(({ first: { head, isLabelled, start, end }, text, next, isDecided: follows }) => {
    const isBare = !isLabelled && !head?.isFormal;
    const isReport = (): boolean =>
      !outcomeIn(segmented, [text]) || hasPhrase(decisionMatchers(lexicon).papers, sliceOf(folded, text));
    if (isBare && !own.some(({ role }) => role === 'own') && isReport()) return [];
    // A debate may precede "RESOLVED: That …", but hardly a label on a line of its own.
    const isClosed =
      next && (!proceedings.includes(next.role) || (head !== undefined && layout.text[next.end] === '\n'));
    const isCertain = follows || (isClosed === true && (isLabelled || own.length > 0));
    return { start, end: hasText({ text }) ? text.end : end, head, text, isLabelled, isCertain };
  });
}

/** How many of the labels after a head are that meeting's. `isDecided`: this meeting's decision stands above. */
function labelsWithin(first: Step, rest: readonly Step[], isDecided: boolean, segmented: Segmented): number {
  const stop = rest.findIndex(({ role, head }) => head || role === 'history');
  const labels = stop < 0 ? rest : rest.slice(0, stop);
  const resumed = rest.findIndex(({ role }) => role === 'own' || role === 'history');
  // The whole case is printed meeting by meeting.
  const isSerial = rest[resumed]?.role === 'own' && rest.slice(resumed).some(decides);
  if (first.head && isSerial && labels.some(decides)) return labels.length;
  const isCited = first.isLabelled || first.head?.isFormal === true;
  // Without a head, labels are that meeting's only if the presentation of the case follows them.
  const isEnclosed = labels.find(({ role }) => role !== 'other')?.role === 'background';
  if (!first.head && !isDecided && !isEnclosed) return 0;
  const count = labels.findIndex(({ role, start }, i) => {
    if (!proceedings.includes(role))
      return (
        role !== 'recommendation' ||
        i > 0 ||
        hasText(first) ||
        !isCited ||
        !(isDecided || rest.filter(decides).length > 1)
      );
    const isSettled = outcomeIn(segmented, [{ start: first.end, end: start }]) !== null;
    // A list of references states no result, and has no labels.
    if (!first.isLabelled && isDecided && hasText(first) && !isSettled && role !== 'other') return true;
    if (role === 'dissent' || role === 'other') return false;
    if (!isCited || labels.slice(0, i).some(decides)) return true;
    if (isDecided && first.isLabelled) return false;
    const isSpare =
      isDecided ||
      (first.isLabelled && rest[stop]?.isLabelled === true && rest[stop].role === 'head') ||
      rest.slice(i).filter(decides).length > 1;
    return !isSpare || (isSettled && stop < 0 && !(first.isLabelled && role === 'decision'));
  });
  return count < 0 ? labels.length : count;
}
