// Recognises an extract: a file with one decided item. Alone, its heading has no series to be compared with, and the
// subheadings and dates of its case would pass for items and for the meeting.
//
//   8. A new shelter                          ← the item
//   Background                                ← labels and subheadings divide its text
//   Decision history
//   24-01-2031 Finance Committee              ← another meeting
//   Harbour Board, 12 March 2031, item 8:     ← the label of its decision, which may name the meeting
//   Approved.
import type { MeetingHead } from '../annotations/regions.ts';
import { hull, indexAfter, spansIn } from '../annotations/spans.ts';
import { meetingMatchers } from '../languages/matchers/meeting.ts';
import { type Block, firstLine } from '../layout/model.ts';
import { layoutThresholds } from '../layout/thresholds.ts';
import { tailStart } from '../outline/document/tail.ts';
import { candidatesOf } from '../outline/headings/candidates.ts';
import type { Candidate } from '../outline/headings/heading.ts';
import { compareProminence } from '../outline/headings/prominence.ts';
import { itemsUnder } from '../outline/items.ts';
import { expectedKindOf } from '../outline/kind/expected.ts';
import type { Segmented } from '../outline/model.ts';
import { itemSections } from '../outline/outline/labelled-items.ts';
import { labelKindOf } from '../outline/sections/attendance-labels.ts';
import { sectionLabel } from '../outline/sections/labels.ts';
import { columnRoles } from '../outline/tables/column-roles.ts';
import { outcomeIn } from '../parse/decisions/outcome.ts';
import { meetingHeads } from '../parse/history/heads.ts';
import { meetingThresholds } from '../parse/meeting/thresholds.ts';
import { hasPhrase } from '../text/phrases/matcher.ts';
import { sliceOf } from '../text/span.ts';
import { headerOf } from './meeting/meeting.ts';

/** Paragraphs above the heading: a page header, a stamp, and the fields of a form. */
const maxHeadBlocks = 20;

interface Label {
  readonly block: Block;
  readonly head: MeetingHead | undefined;
}

/** With its one item, if the document is an extract. Otherwise it is returned as it is. */
export function asExtract(segmented: Segmented): Segmented {
  const { layout, folded, lexicon, items, furtherHeads } = segmented;
  const decided = items.filter(({ numberSpan, sections }) => numberSpan && sections.some((s) => s.role === 'decision'));
  if (decided.length > 2 || furtherHeads.length > 0 || layout.info.slice) return segmented;
  const candidates = candidatesOf(layout, folded, lexicon).filter(
    ({ at, mark }) =>
      mark || !layout.blocks.slice(at, at + 1).some((b) => roleOf(b, segmented) || headOf(b, segmented)),
  );
  const heading = headingOf(candidates, segmented);
  if (!heading || hasNextItem(heading, candidates)) return segmented;
  const labels = ownLabels(heading, segmented);
  const label = labels.findLast(({ head }) => heading.number && head?.number) ?? latestOf(labels);
  const keys = labels.map(({ block, head }) => sliceOf(folded, head ?? block).split(':', 1)[0]);
  // "12th Council Meeting" is no item, and nor is the title of a report.
  const mayBeTitle =
    !heading.mark ||
    (!heading.mark.word && hasPhrase(meetingMatchers(lexicon).titleWords, sliceOf(folded, heading.title)));
  if (!label || new Set(keys).size < keys.length || (mayBeTitle && !label.head?.body)) return segmented;
  const extract = withOneItem(heading, label, segmented);
  const section = extract.items[0]?.sections.findLast(({ heading }) => heading && heading.start <= label.block.start);
  const next = extract.items[0]?.sections.find(({ heading }) => heading && heading.start > label.block.start);
  const hasText = section && (section.body.start < section.body.end || next?.role === 'other');
  return hasText && !isOfLaterMeeting(extract, label) ? extract : segmented;
}

/** The last label, if it has no date. Dated ones may be printed in either order. */
function latestOf(labels: readonly Label[]): Label | undefined {
  const dayOf = ({ head }: Label): string => head?.date ?? '';
  return (labels.at(-1)?.head ? labels.toSorted((a, b) => dayOf(a).localeCompare(dayOf(b))) : labels).at(-1);
}

function roleOf(block: Block, { layout, folded, lexicon }: Segmented): string | undefined {
  return sectionLabel(layout, folded, lexicon, block)?.role;
}

/** The meeting that a paragraph starts by naming. */
function headOf(block: Block, segmented: Segmented): MeetingHead | undefined {
  return meetingHeads(block, segmented).find(({ start, date }) => start === block.start && date);
}

function numberOf({ number }: Candidate, { layout }: Segmented): string | null {
  return number && sliceOf(layout.text, number);
}

/** The first numbered heading above all text and labels, or else the one that stands out most. Nobody is listed as present. */
function headingOf(candidates: readonly Candidate[], segmented: Segmented): Candidate | undefined {
  const { blocks } = segmented.layout;
  const labelAt = blocks.findIndex((block) => itemSections.some((role) => role === roleOf(block, segmented)));
  const top = blocks.slice(0, labelAt < 0 ? maxHeadBlocks : labelAt);
  if (top.some((block) => labelKindOf(segmented, block) === 'present')) return undefined;
  const textAt = top.findIndex(({ start, end }) => end - start > meetingThresholds.titleBlockChars);
  const above = candidates.filter(({ at }) => at < Math.min(textAt < 0 ? top.length : textAt + 1, maxHeadBlocks));
  const outranks = (one: Candidate) => (other: Candidate) =>
    other === one || compareProminence(one.line, other.line) > 0;
  return above.find(({ mark, prose }) => mark && !prose) ?? above.find((each) => candidates.every(outranks(each)));
}

/** A list within the item counts from 1. Another number starts an item if it is the next, or is set like the heading. */
function hasNextItem(heading: Candidate, candidates: readonly Candidate[]): boolean {
  const { mark: own, line } = heading;
  const later = candidates.filter(({ at, mark }) => at > heading.at && mark && mark.numeral === own?.numeral);
  return later.some((each, i) => {
    const [value = 0, first = 0] = [each.mark?.value[0], own?.value[0]];
    const rank = compareProminence(each.line, line);
    if (own?.word) return each.mark?.word === own.word && value !== first && rank >= 0;
    const previous = later.findLast((other, k) => k < i && compareProminence(other.line, each.line) === 0);
    const isListed = value === 1 || value === (previous?.mark?.value[0] ?? -1) + 1;
    return !isListed && (rank >= 0 ? value > first : value === first + 1 && each.style.bold);
  });
}

/**
 * The decision labels outside the case's history. A line with only a body and a date is one if it has the item's
 * number, or else heads a result. Within a history, a label of this meeting has that number or another form.
 */
function ownLabels(heading: Candidate, segmented: Segmented): Label[] {
  const { layout, appendedFrom = layout.bodyEnd } = segmented;
  const blocks = spansIn(layout.blocks, { start: heading.heading.end + 1, end: appendedFrom });
  const number = numberOf(heading, segmented);
  const formOf = ({ start, end }: MeetingHead): string =>
    `${/\d/u.test(layout.text.charAt(start))} ${layout.text[end - 1] === ':'}`;
  let history: MeetingHead[] | undefined;
  return blocks.flatMap((block, i) => {
    const [role, head, next] = [roleOf(block, segmented), headOf(block, segmented), blocks[i + 1]];
    if (!head) {
      // The meeting may be named on the line above a plain label.
      const above = role === 'decision' && !history && blocks[i - 1] && headOf(blocks[i - 1] as Block, segmented);
      if (above) return { block, head: above };
      if (role && role !== 'other' && role !== 'decision') history = role === 'history' ? [] : undefined;
      return role === 'decision' ? { block, head } : [];
    }
    const cited = head.number && sliceOf(layout.text, head.number);
    const isOwn = cited !== null && number?.endsWith(cited) === true && !/\d$/u.test(number.slice(0, -cited.length));
    const isEarlier = history?.slice(0, 1).every((first) => formOf(first) === formOf(head));
    history?.push(head);
    if (!isOwn && (isEarlier || (cited && number))) return [];
    if (role === 'decision') return { block, head };
    if (!head.body || head.end < block.end || !next || (roleOf(next, segmented) ?? 'other') !== 'other') return [];
    const { bold, underlined } = firstLine(block);
    const isSetOff = bold || underlined || /:$|^\P{Ll}{1,140}$/u.test(sliceOf(layout.text, block));
    return isOwn || head.isFormal || (isSetOff && (number || outcomeIn(segmented, [next]))) ? { block, head } : [];
  });
}

function withOneItem(candidate: Candidate, { block, head }: Label, segmented: Segmented): Segmented {
  const { layout, folded, lexicon, appendedFrom = layout.bodyEnd } = segmented;
  const { heading, title, number: numberSpan } = candidate;
  const footer = footerStart(segmented);
  const signed = tailStart(layout, folded, lexicon, indexAfter(layout.blocks, block.start) + 1);
  const tail = { start: Math.min(signed, appendedFrom, footer), end: layout.bodyEnd };
  const days = new Set(head && roleOf(block, segmented) !== 'decision' ? [block] : []);
  const items = itemsUnder(
    [
      {
        start: heading.start,
        number: numberOf(candidate, segmented),
        numberSpan,
        title,
        heading,
        level: 1,
        confidence: 0.9,
      },
    ],
    tail.start,
    { layout, folded, lexicon, days, columns: columnRoles(layout, folded, lexicon) },
  );
  const top = { start: 0, end: heading.start };
  const kind = expectedKindOf(layout, folded, lexicon, top, items);
  const extract = { label: hull([block]), head, footer };
  return { ...segmented, items, head: top, tail, kind, announced: [], outlineMargin: 1, extract };
}

/** A single page has no other to show that its last lines, far below the text, are a footer. */
function footerStart({ layout }: Segmented): number {
  const { furnitureZone, footerGapEm } = layoutThresholds;
  const [page, another] = layout.pages;
  const footer = layout.blocks.find((block, i) => {
    const [line, above] = [firstLine(block), layout.blocks[i - 1]?.lines.at(-1)];
    if (!page || another || !above || line.baseline < (1 - furnitureZone) * page.height) return false;
    return line.baseline - above.baseline > footerGapEm * line.size || line.size < above.size - 1;
  });
  return footer?.start ?? layout.bodyEnd;
}

/** An item of an agenda may end with a committee's decision. Its page then names the meeting that is still to decide. */
function isOfLaterMeeting(extract: Segmented, { head }: Label): boolean {
  if (!head?.date || head.number || !extract.extract) return false;
  const { context, annotations } = headerOf({ ...extract, extract: { ...extract.extract, head: undefined } });
  return (context.meetingDate ?? '') > head.date && annotations.some(({ role }) => role === 'body');
}
