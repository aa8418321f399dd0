// Divides a document into its header, its items with their sections, and its closing.
import type { Lexicon } from '../languages/lexicon.ts';
import { type Block, firstLine, type Layout } from '../layout/model.ts';
import { laterMeetings } from '../meetings/boundaries.ts';
import { spacePartCount } from '../text/characters.ts';
import { announcedCandidates } from './document/agenda-entries.ts';
import { appendedFrom } from './document/appendices.ts';
import { boundFrom } from './document/bound-papers.ts';
import { tailStart } from './document/tail.ts';
import { type BodyDays, bodyDays } from './headings/body-dates.ts';
import { candidatesOf } from './headings/candidates.ts';
import type { Candidate, Heading } from './headings/heading.ts';
import { restatedHeadings, sessionDividers } from './headings/item-references.ts';
import { listedAttachments, repeatedHeadings } from './headings/repeated-headings.ts';
import { votesAsHeadings } from './headings/vote-lines.ts';
import { type ItemHeading, itemsUnder } from './items.ts';
import { expectedKindOf } from './kind/expected.ts';
import type { Segmented, SourceText } from './model.ts';
import { withOcrAlternatives } from './numbering/ocr-alternatives.ts';
import { leadStarts } from './outline/lead-lines.ts';
import { listedItems } from './outline/listed-items.ts';
import { outlineOf } from './outline/outline.ts';
import { unheadedItems } from './outline/unheaded-items.ts';
import { unlistedLevels } from './outline/unlisted-headings.ts';
import type { PreparedText } from './prepared-text.ts';
import { labelRole, sectionLabel } from './sections/labels.ts';
import { columnRoles } from './tables/column-roles.ts';
import { withDocketNumbers } from './tables/docket-rows.ts';
import { segmentThresholds as t } from './thresholds.ts';

/** Pure. */
export function segment(prepared: PreparedText): Segmented {
  const { layout, folded, lexicon } = prepared;
  const columns = columnRoles(layout, folded, lexicon);
  const source = { layout, folded, lexicon };
  const all = withDocketNumbers(layout, folded, lexicon, candidatesOf(layout, folded, lexicon));
  const { open, announced, titles, days } = openCandidates(source, all, columns);
  const furtherHeads = laterMeetingBlocks(layout);
  const marks = { open, furtherHeads, decisive: decisiveBlocks(layout, folded, lexicon) };
  const labelled = appendedFrom(layout, folded, lexicon, marks);
  const paper = Math.min(labelled, boundFrom(source, marks, labelled));
  const { headings: outline, margin } = outlineOf({
    source,
    candidates: withOcrAlternatives(
      layout,
      open.filter(({ at }) => at < paper),
    ),
    titles: [...titles],
    blockCount: layout.blocks.length,
  });
  const proposed = itemHeadings(source, outline);
  const listed = furtherHeads.length > 0 ? [] : listedItems(source, all, proposed);
  const lastListed = layout.blocks.findIndex(({ end }) => end > (listed.findLast(hasText)?.heading.start ?? Infinity));
  const appended = paper > lastListed ? paper : Infinity;
  const tail = Math.min(
    tailStart(layout, folded, lexicon, Math.max(lastListed, outline.at(-1)?.candidate.at ?? 0), appended),
    layout.blocks[appended]?.start ?? layout.bodyEnd,
  );
  const guessed = proposed.filter(({ heading }) => heading.start < tail);
  const headings = listed.length > 0 ? withUnlisted(listed, guessed, tail, source) : guessed;
  const items = headings.length
    ? itemsUnder(headings, tail, { ...source, days, columns })
    : unheadedItems(layout, folded, lexicon, tail);
  const head = { start: 0, end: items[0]?.heading.start ?? tail };
  return {
    ...prepared,
    kind: expectedKindOf(prepared, head, items),
    head,
    announced: [...layout.blocks.filter((block) => block.contents), ...announcedBlocks(layout, announced)],
    items,
    outlineMargin: listed.length > 0 ? 1 : margin,
    furtherHeads,
    appendedFrom: layout.blocks[appended]?.start ?? layout.bodyEnd,
    tail: { start: tail, end: layout.bodyEnd },
  };
}

/** The first block of each later meeting. Its title may have been taken for a running header. */
function laterMeetingBlocks(layout: Layout): Block[] {
  return laterMeetings(layout).flatMap(
    ({ title }) =>
      layout.blocks.find(({ lines, print }) => print && lines.includes(title)) ??
      layout.blocks.find(
        (block) => (firstLine(block).page - title.page || firstLine(block).baseline - title.baseline) >= 0,
      ) ??
      [],
  );
}

type ColumnRoles = ReturnType<typeof columnRoles>;

interface OpenCandidates {
  /** Those that may head items. */
  readonly open: readonly Candidate[];
  readonly announced: ReadonlySet<Candidate>;
  readonly titles: ReadonlySet<Candidate>;
  /** Lines of a body and its day. */
  readonly days: BodyDays;
}

/** All that looks like a heading, without what is known to be none of an item. */
function openCandidates(source: SourceText, all: readonly Candidate[], columns: ColumnRoles): OpenCandidates {
  const { layout, folded, lexicon } = source;
  const votes = votesAsHeadings(folded, lexicon, all);
  const announced = announcedCandidates(layout, folded, lexicon, all);
  const days = bodyDays(layout, folded, lexicon);
  const isOfDay = ({ at }: Candidate) => layout.blocks.slice(at, at + 1).some((block) => days.has(block));
  const labels = new Set(all.filter((own) => isOfDay(own) || isLabel(layout, folded, lexicon, own)));
  const titles = titleLines(layout, all);
  const listed = listedAttachments(layout, folded, lexicon, all);
  const told = inTextColumns(layout, columns, all);
  const restated = restatedHeadings(folded, all, decisiveBlocks(layout, folded, lexicon));
  const dropped = [
    restated,
    sessionDividers(source, all),
    announced,
    labels,
    titles,
    votes,
    listed,
    told,
    repeatedHeadings(folded, all),
  ];
  const open = all.filter((candidate) => !dropped.some((set) => set.has(candidate)));
  return { open, announced, titles, days };
}

/** Below a column head such as "Minutes" points are told, `a)`, `b)`; the items stand in a column of their own. */
function inTextColumns({ blocks }: Layout, columns: ColumnRoles, candidates: readonly Candidate[]): Set<Candidate> {
  const isText = (block: Block | undefined) => {
    const role = block ? columns.get(block) : null;
    return role === 'discussion' || role === 'decision' || role === 'next-steps';
  };
  return new Set(candidates.filter(({ at, style }) => !style.bold && isText(blocks[at])));
}

function announcedBlocks(layout: Layout, announced: ReadonlySet<Candidate>): Block[] {
  return [...announced].flatMap((candidate) => layout.blocks.slice(candidate.at, candidate.at + candidate.blocks));
}

/** Indices of the blocks that begin with a label of a decision or recommendation. */
function decisiveBlocks(layout: Layout, folded: string, lexicon: Lexicon): number[] {
  return layout.blocks.flatMap((block, at) => {
    const role = block.contents ? null : sectionLabel(layout, folded, lexicon, block)?.role;
    return role === 'decision' || role === 'recommendation' ? [at] : [];
  });
}

/** A plain heading that is a section label, unless it is also a ritual title ("Orientering", "Meddelelser"). */
function isLabel(layout: Layout, folded: string, lexicon: Lexicon, candidate: Candidate): boolean {
  const block = layout.blocks[candidate.at];
  if (candidate.mark || !block) return false;
  const qualified = /^([^()]{3,30})\s\([^()]{1,40}\):$/u.exec(folded.slice(block.start, block.end))?.[1];
  return (
    (qualified ? labelRole(qualified, lexicon) : null) !== null || sectionLabel(layout, folded, lexicon, block) !== null
  );
}

/** The lines of the title: plain candidates above the first text, number or ritual heading. */
function titleLines(layout: Layout, candidates: readonly Candidate[]): Set<Candidate> {
  const opening =
    candidates.find((candidate) => candidate.mark || candidate.standardTitle || candidate.runIn)?.at ?? Infinity;
  const end = Math.min(opening, firstTextAt(layout));
  return new Set(candidates.filter((candidate) => candidate.at < end));
}

/** Index of the first block of more words than a title line has. */
function firstTextAt(layout: Layout): number {
  const at = layout.blocks.findIndex(
    (block) => spacePartCount(layout.text.slice(block.start, block.end)) > t.titleLineWords,
  );
  return at < 0 ? Infinity : at;
}

const hasText = ({ heading }: ItemHeading): boolean => heading.start < heading.end;

/** Items without text at the end of the list stand where the closing begins. */
function withUnlisted(
  listed: readonly ItemHeading[],
  guessed: readonly ItemHeading[],
  tail: number,
  source: SourceText,
): ItemHeading[] {
  const atEnd = { start: tail, heading: { start: tail, end: tail } };
  return [
    ...listed.map((each) => (each.start > tail ? { ...each, ...atEnd } : each)),
    ...Array.from(unlistedLevels(guessed, listed, source), ([each, level]) => ({ ...each, level })),
  ].sort((a, b) => a.heading.start - b.heading.start);
}

function itemHeadings({ layout, folded, lexicon }: SourceText, headings: readonly Heading[]): ItemHeading[] {
  const starts = leadStarts(layout, folded, lexicon, headings);
  return headings.map(({ candidate, level, confidence }, i) => ({
    start: starts[i] ?? candidate.heading.start,
    number: numberText(layout.text, candidate),
    numberSpan: candidate.number,
    title: candidate.title,
    heading: candidate.heading,
    level,
    confidence,
  }));
}

function numberText(text: string, { mark, number }: Candidate): string | null {
  if (mark?.misread) return mark.text;
  return number ? text.slice(number.start, number.end).replaceAll(/\s/gu, '') : null;
}
