// Splits the text of an item into sections at its labels.

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { Block, Layout } from '#extractors/layout/model.ts';
import { outside, overlaps, type Span, trimmed } from '#extractors/text/span.ts';
import type { SectionRole } from '#schemas/record.ts';
import type { BodyDays } from '../headings/body-dates.ts';
import type { ItemSegment, SectionSegment } from '../model.ts';
import { lineLabels, type SectionLabel, sectionLabel } from './labels.ts';

/** Given an item's body span and the blocks in it, returns its sections in printed order; nothing is lost. */
export function sectionsOf(
  layout: Layout,
  folded: string,
  lexicon: Lexicon,
  body: Span,
  blocks: readonly Block[],
  columnRoles: ReadonlyMap<Block, SectionRole | null> = noColumns,
  days: BodyDays = noDays,
): SectionSegment[] {
  const columns = withListEntries(layout, blocks, columnRoles);
  const labels = blocks.flatMap((block) => {
    if (block.contents || block.end <= body.start) return [];
    if (block.start < body.start) return lineLabels(layout, folded, lexicon, block, body.start);
    const headed = columns.get(block);
    const found = headed === null ? null : sectionLabel(layout, folded, lexicon, block);
    const isAside = headed === 'next-steps' || (headed === 'background' && found?.bodyStart === block.end);
    const printed = isAside && found?.role === 'decision' ? null : found;
    const label = printed ?? dayLabel(block, days.get(block)) ?? columnLabel(block, columns, blocks);
    return [
      ...(label ? [label] : []),
      ...(headed === undefined || headed === 'discussion' ? lineLabels(layout, folded, lexicon, block) : []),
    ];
  });
  const opening = trimmed(layout.text, { start: body.start, end: labels[0]?.heading.start ?? body.end });
  const openingBlock = blocks.find((block) => block.end > opening.start);
  const role = (openingBlock && columns.get(openingBlock)) ?? 'other';
  const first: SectionSegment[] = opening.end > opening.start ? [{ role, heading: null, body: opening }] : [];
  return [...first, ...labels.map((label, i) => sectionAt(layout, label, labels[i + 1]?.heading.start ?? body.end))];
}

const noColumns: ReadonlyMap<Block, SectionRole | null> = new Map();
const noDays: BodyDays = new Map();

/** The text of a list entry is indented from its column, so it takes the role of its number or bullet. */
function withListEntries(
  { text }: Layout,
  blocks: readonly Block[],
  columns: ReadonlyMap<Block, SectionRole | null>,
): ReadonlyMap<Block, SectionRole | null> {
  const entries = blocks.flatMap((block, i) => {
    const [role, next] = [columns.get(block), blocks[i + 1]];
    const isMarker = role && /^(?:\(?(?:\d{1,2}|[a-z])[.)]|[•-])$/u.test(text.slice(block.start, block.end));
    return isMarker && next && !columns.has(next) ? [[next, role] as const] : [];
  });
  return entries.length > 0 ? new Map([...columns, ...entries]) : columns;
}

function dayLabel({ start }: Block, end: number | undefined): SectionLabel | null {
  return end === undefined ? null : { role: 'decision', heading: { start, end }, bodyStart: end };
}

/** The first block of a cell whose column is headed by a section label, and the first one after such cells. */
function columnLabel(
  block: Block,
  columns: ReadonlyMap<Block, SectionRole | null>,
  blocks: readonly Block[],
): SectionLabel | null {
  const before = blocks[blocks.indexOf(block) - 1];
  const [role, roleBefore] = [columns.get(block) ?? null, before ? (columns.get(before) ?? null) : null];
  if (role === roleBefore) return null;
  return { role: role ?? 'other', heading: { start: block.start, end: block.start }, bodyStart: block.start };
}

function sectionAt(layout: Layout, label: SectionLabel, end: number): SectionSegment {
  const heading = label.heading.end > label.heading.start ? label.heading : null;
  return { role: label.role, heading, body: trimmed(layout.text, { start: label.bodyStart, end }) };
}

/** The item with its sections cut around some sorted spans. A section whose label is cut loses its role. */
export function itemWithout(item: ItemSegment, cuts: readonly Span[], text: string): ItemSegment {
  const sections = item.sections.flatMap((section): SectionSegment[] => {
    const { heading, body } = section;
    const isCut = (span: Span | null): boolean => cuts.some((cut) => span && overlaps(cut, span));
    if (!isCut(heading) && !isCut(body)) return [section];
    const parts = outside(body, cuts, text);
    if (isCut(heading)) return parts.map((part) => ({ role: 'other', heading: null, body: part }));
    return parts.map((part) => ({ ...section, body: part }));
  });
  return cuts.some((cut) => overlaps(cut, item.body)) ? { ...item, sections } : item;
}
