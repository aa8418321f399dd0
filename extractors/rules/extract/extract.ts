// Recognises an extract: a file with one decided item. Alone, its heading has no series to be compared with, so the
// subheadings of its case would pass for items, and the dates and bodies in it for those of the meeting.
import { hull, indexAfter } from '#extractors/annotations/spans.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import { type Block, firstLine } from '#extractors/layout/model.ts';
import { layoutThresholds } from '#extractors/layout/thresholds.ts';
import { tailStart } from '#extractors/outline/document/tail.ts';
import { candidatesOf } from '#extractors/outline/headings/candidates.ts';
import type { Candidate } from '#extractors/outline/headings/heading.ts';
import { compareProminence } from '#extractors/outline/headings/prominence.ts';
import { itemsUnder } from '#extractors/outline/items.ts';
import { expectedKindOf } from '#extractors/outline/kind/expected.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { itemSections } from '#extractors/outline/outline/labelled-items.ts';
import { labelKindOf } from '#extractors/outline/sections/attendance-labels.ts';
import { columnRoles } from '#extractors/outline/tables/column-roles.ts';
import { isOtherBody } from '#extractors/parse/history/history.ts';
import { meetingThresholds } from '#extractors/parse/meeting/thresholds.ts';
import { isLowercaseAt } from '#extractors/text/characters.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { headerOf } from '../meeting/meeting.ts';
import { decidingLabel, headOf, type Label, roleOf } from './labels.ts';

type Heading = Pick<Candidate, 'at' | 'blocks' | 'mark' | 'number' | 'title' | 'heading' | 'line'>;

/** Paragraphs above the heading: a page header, a stamp, and the fields of a form. */
const maxHeadBlocks = 20;
/** Paragraphs from a heading to its first label: a case number, a document number and the like. */
const maxMetaBlocks = 4;
/** Before calibration, of the heading. */
const confidence = 0.9;

/** With its one item, if the document is an extract. Otherwise it is returned as it is. */
export function asExtract(segmented: Segmented): Segmented {
  const { layout, folded, lexicon, furtherHeads } = segmented;
  if (furtherHeads.length > 0 || layout.info.slice) return segmented;
  const top = layout.blocks.slice(0, maxHeadBlocks);
  const labelAt = top.findIndex((block) => isItemLabel(block, segmented));
  // Whole minutes say who was present before their first decision.
  if (top.slice(0, labelAt < 0 ? undefined : labelAt).some((block) => labelKindOf(segmented, block) === 'present'))
    return segmented;
  const all = candidatesOf(layout, folded, lexicon);
  const heading = headingOf(all, labelAt < 0 ? top.length : labelAt, segmented);
  if (!heading) return segmented;
  // The tables in a case have numbers and type of their own.
  const candidates = all.filter(({ at }) => layout.blocks[heading.at]?.cell || !layout.blocks[at]?.cell);
  const number = heading.number && sliceOf(layout.text, heading.number);
  const label = ownLabel(heading, number, segmented);
  if (!label || hasNextItem(heading, label, candidates)) return segmented;
  if (!label.head?.body && mayHeadMinutes(heading, candidates, segmented)) return segmented;
  const extract = withOneItem(heading, number, label, segmented);
  return isDecided(extract, label) ? extract : segmented;
}

/** A label that repeats the item's number is checked against the meeting in the head of the page. */
function ownLabel(heading: Heading, number: string | null, segmented: Segmented): Label | undefined {
  const label = decidingLabel(heading.heading.end, number, segmented);
  if (!label?.citesItem) return label;
  const { context, annotations } = pageHeaderOf(withOneItem(heading, number, label, segmented));
  // The name of the organization alone says nothing against any of its bodies.
  const page = annotations.some(({ role }) => role === 'body') ? context : { ...context, bodies: [] };
  // If nothing else decides, and the page names no other body, its date may be that of printing.
  const mayBeOwn = label.head !== undefined && !isOtherBody(label.head, segmented, page);
  return decidingLabel(heading.heading.end, number, segmented, page) ?? (mayBeOwn ? label : undefined);
}

/** Without the meeting that the label names. */
function pageHeaderOf(segmented: Segmented): ReturnType<typeof headerOf> {
  const { extract } = segmented;
  return headerOf(extract ? { ...segmented, extract: { ...extract, head: undefined } } : segmented);
}

/** "23. Decision on the rates" is a heading. */
function isItemLabel(block: Block, segmented: Segmented): boolean {
  const role = roleOf(block, segmented);
  return role !== undefined && itemSections.includes(role) && !/^\d/u.test(firstLine(block).text);
}

/** The first numbered heading above all text and labels, the one that stands out most, or the only line up there. */
function headingOf(candidates: readonly Candidate[], labelAt: number, segmented: Segmented): Heading | undefined {
  const { blocks } = segmented.layout;
  const textAt = blocks.findIndex(({ start, end }) => end - start > meetingThresholds.titleBlockChars);
  const above = candidates.filter(({ at }) => at < labelAt && (textAt < 0 || at <= textAt));
  const isHighest = (one: Candidate): boolean =>
    candidates.every((other) => other === one || compareProminence(one.line, other.line) > 0);
  const found =
    above.find(({ mark, prose, at }) => mark && !prose && !headOf(blocks[at], segmented)) ?? above.find(isHighest);
  const [block, another] = blocks.slice(0, labelAt).filter((each) => !/\d\d/u.test(firstLine(each).text));
  if (found || !block || another || textAt === blocks.indexOf(block)) return found;
  const title = hull([block]);
  return {
    at: blocks.indexOf(block),
    blocks: 1,
    mark: null,
    number: null,
    title,
    heading: title,
    line: firstLine(block),
  };
}

/** "12. Sitzung des Rates" and the address "40 Mill Lane" are no items, and nor is the title of a report. */
function mayHeadMinutes(
  { mark, title, line, at }: Heading,
  candidates: readonly Candidate[],
  segmented: Segmented,
): boolean {
  const { layout, folded, lexicon } = segmented;
  const below = candidates.filter((each) => each.at > at);
  if (!mark) return true;
  const labelAt = layout.blocks.findIndex((block, i) => i > at && (roleOf(block, segmented) ?? 'other') !== 'other');
  const isBare = !mark.word && !mark.close;
  const isOutranked = below.some((each) => each.at < labelAt && compareProminence(each.line, line) > 0);
  if (isOutranked || (isBare && (!line.bold || below.some((each) => !each.mark && each.at < labelAt - 1)))) return true;
  const words = findPhrases(meetingMatchers(lexicon).titleWords, sliceOf(folded, title));
  return words.some(({ meaning }) => meaning === 'meeting') && (labelAt < 0 || labelAt > at + maxMetaBlocks);
}

/** A list within the item counts from 1. Another number starts an item if it is the next, or is set like the heading. */
function hasNextItem({ mark: own, line, at }: Heading, label: Label, candidates: readonly Candidate[]): boolean {
  const later = candidates.filter((each) => each.at > at && each.mark && each.mark.numeral === own?.numeral);
  return later.some((each, i) => {
    const [value = 0, first = 0] = [each.mark?.value[0], own?.value[0]];
    const rank = compareProminence(each.line, line);
    if (label.citesItem && (rank < 0 || each.heading.start < label.block.start)) return false;
    if (own?.word && each.mark?.word === own.word) return value !== first && rank >= 0;
    const previous = later.findLast((other, k) => k < i && compareProminence(other.line, each.line) === 0);
    const isListed = value === 1 || value === (previous?.mark?.value[0] ?? -1) + 1;
    return !isListed && (rank >= 0 ? value > first : value === first + 1 && each.mark?.close === own?.close);
  });
}

function withOneItem(candidate: Heading, number: string | null, label: Label, segmented: Segmented): Segmented {
  const { layout, folded, lexicon, appendedFrom = layout.bodyEnd } = segmented;
  const { block, head } = label;
  // A long title may be broken into two paragraphs.
  const below = layout.blocks[candidate.at + candidate.blocks];
  const goesOn =
    below && isLowercaseAt(layout.text, below.start) && candidate.line.bold && firstLine(below).bold ? [below] : [];
  const [title, heading] = [hull([candidate.title, ...goesOn]), hull([candidate.heading, ...goesOn])];
  const footer = footerStart(segmented);
  const signed = tailStart(layout, folded, lexicon, indexAfter(layout.blocks, block.start) + 1);
  const tail = { start: Math.min(signed, appendedFrom, footer), end: layout.bodyEnd };
  const days = new Map([[block, head?.end ?? block.end]]);
  const item = { start: heading.start, number, numberSpan: candidate.number, title, heading, level: 1, confidence };
  const columns = columnRoles(layout, folded, lexicon);
  const items = itemsUnder([item], tail.start, { layout, folded, lexicon, days, columns });
  const top = { start: 0, end: heading.start };
  const kind = expectedKindOf(segmented, top, items);
  const extract = { label: hull([head ?? block, block]), head, footer };
  return { ...segmented, items, head: top, tail, kind, announced: [], outlineMargin: 1, extract };
}

/** A single page has no other to show that its last lines, small or far below the text, are a footer. */
function footerStart({ layout }: Segmented): number {
  const { furnitureZone, footerGapEm } = layoutThresholds;
  const [page, another] = layout.pages;
  const footer = layout.blocks.find((block, i) => {
    const [line, above] = [firstLine(block), layout.blocks[i - 1]?.lines.at(-1)];
    if (!page || another || !above || line.baseline < (1 - furnitureZone) * page.height) return false;
    return line.baseline - above.baseline > footerGapEm * line.size || (!above.bold && line.size < above.size - 1);
  });
  return footer?.start ?? layout.bodyEnd;
}

/**
 * An item of an agenda has an empty label, quotes a decision between its background and its recommendation, or ends with
 * a committee's decision below the header of a later meeting.
 */
function isDecided(segmented: Segmented, { block, head, citesItem }: Label): boolean {
  const { items, extract } = segmented;
  const sections = items[0]?.sections ?? [];
  const [own, ...below] = sections.filter(({ heading }) => heading && heading.start >= block.start);
  const [next] = below;
  if (!own || !extract || (own.body.start >= own.body.end && next?.role !== 'other')) return false;
  if (citesItem) return true;
  const followsCase = sections.some(({ role, body }) => role === 'background' && body.start < block.start);
  if (followsCase && below.some(({ role }) => role === 'recommendation')) return false;
  if (!head?.date) return true;
  const { context, annotations } = pageHeaderOf(segmented);
  return (context.meetingDate ?? '') <= head.date || !annotations.some(({ role }) => role === 'body');
}
