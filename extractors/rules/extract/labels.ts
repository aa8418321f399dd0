// Finds the label under which the only item of a file is decided.
//
//   Decision history
//   24-01-2031 Finance Committee              ← another meeting
//   Harbour Board, 12 March 2031, item 8:     ← the label, which may name the meeting
//   Approved.

import type { MeetingHead } from '#extractors/annotations/regions.ts';
import { spansIn } from '#extractors/annotations/spans.ts';
import { type Block, firstLine } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { sectionLabel } from '#extractors/outline/sections/labels.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { meetingHeads } from '#extractors/parse/history/heads.ts';
import { isOtherBody, type ThisMeeting } from '#extractors/parse/history/history.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { SectionRole } from '#schemas/record.ts';

export interface Label {
  readonly block: Block;
  readonly head: MeetingHead | undefined;
  /** It repeats the number of the item. */
  readonly citesItem: boolean;
}

export function roleOf(block: Block, { layout, folded, lexicon }: Segmented): SectionRole | undefined {
  return sectionLabel(layout, folded, lexicon, block)?.role;
}

/** The meeting that a paragraph starts by naming. */
export function headOf(block: Block | undefined, segmented: Segmented): MeetingHead | undefined {
  return block && meetingHeads(block, segmented).find(({ start, date }) => start === block.start && date);
}

/**
 * Undefined if there is none below the offset, or if a label recurs, as it does where there are several items.
 * `page` is the meeting that the head of the page names.
 */
export function decidingLabel(
  from: number,
  number: string | null,
  segmented: Segmented,
  page: ThisMeeting = { meetingDate: null, bodies: [] },
): Label | undefined {
  const labels = labelsBelow(from, number, segmented, page);
  const keys = labels.map(({ block, head }) => sliceOf(segmented.folded, head ?? block).split(':', 1)[0]);
  // Dated labels may be printed in either order.
  const dayOf = ({ head }: Label): string => head?.date ?? '';
  const byDay = labels.toSorted((a, b) => dayOf(a).localeCompare(dayOf(b)));
  // Even if the page names no body, a plain label below that of an earlier day holds this meeting's decision.
  const firstDay = labels.at(-1)?.head ? '' : (page.meetingDate ?? '');
  const citing = byDay.findLast((label) => label.citesItem && dayOf(label) >= firstDay);
  if (citing || new Set(keys).size < keys.length) return citing;
  return (labels.at(-1)?.head ? byDay : labels).at(-1);
}

/** Two meetings may give a case the same number. The page's head outranks the history, and any earlier meeting. */
function isOutranked(head: MeetingHead, isInHistory: boolean, page: ThisMeeting, segmented: Segmented): boolean {
  const [own, printed] = [head.date ?? '', page.meetingDate ?? head.date ?? ''];
  return isInHistory ? own !== printed || isOtherBody(head, segmented, page) : page.bodies.length > 0 && own < printed;
}

/** A meeting with another item number is an earlier one. So is one in a history, if it has the form of the first entry. */
function labelsBelow(from: number, number: string | null, segmented: Segmented, page: ThisMeeting): Label[] {
  const { layout, appendedFrom = layout.bodyEnd } = segmented;
  const blocks = spansIn(layout.blocks, { start: from + 1, end: appendedFrom });
  const formOf = ({ start, end }: MeetingHead): string =>
    `${/\d/u.test(layout.text.charAt(start))} ${layout.text[end - 1] === ':'}`;
  const figuresOf = (text: string): string => text.replace(/^\D{1,12}/u, '');
  let history: MeetingHead[] | undefined;
  let decidedOn = '';
  return blocks.flatMap((block, i) => {
    const [role, own] = [roleOf(block, segmented), headOf(block, segmented)];
    if (!own && role && role !== 'other' && role !== 'decision') history = role === 'history' ? [] : undefined;
    // The meeting may be named on the line above a plain label.
    const head = own ?? (role === 'decision' ? headOf(blocks[i - 1], segmented) : undefined);
    if (!head) return role === 'decision' ? { block, head, citesItem: false } : [];
    const cited = number && head.number && sliceOf(layout.text, head.number);
    const isOutdated = history !== undefined && (head.date ?? '') < decidedOn;
    const isOther = isOutdated || isOutranked(head, history !== undefined, page, segmented);
    const citesItem = Boolean(cited && cited === figuresOf(number)) && !isOther;
    const isEarlier = cited || history?.slice(0, 1).every((first) => formOf(first) === formOf(head));
    history?.push(head);
    if (isEarlier && !citesItem) return [];
    const isLabel = role === 'decision' || headsResult(head, block, blocks[i + 1], number !== null, segmented);
    if (isLabel && !history) decidedOn = head.date ?? decidedOn;
    return isLabel ? { block, head, citesItem } : [];
  });
}

/** A line with only a body and a date, which is set off from the text below it. */
function headsResult(
  head: MeetingHead,
  block: Block,
  next: Block | undefined,
  isNumbered: boolean,
  segmented: Segmented,
): boolean {
  const rest = head.end < block.end && { start: head.end, end: block.end };
  const text = rest || (next && (roleOf(next, segmented) ?? 'other') === 'other' && next);
  if (!head.body || !text) return false;
  const { bold, underlined } = firstLine(block);
  const isSetOff = bold || underlined || /:$|^\P{Ll}{1,140}$/u.test(sliceOf(segmented.layout.text, head));
  return head.isFormal || (isSetOff && (isNumbered || outcomeIn(segmented, [text]) !== null));
}
