// Maps the documents that are bound into the minutes: after the last item, or between two items.
//
//   2. Fountain
//   The motion was lost.
//   ───────────────────────────── next page
//   Appendix 1 to Minute 2                  <- from here
//   RESOLVED that a fountain be built.      <- to here
//   3. Harbour
import type { Region } from '#extractors/annotations/regions.ts';
import { indexAfter } from '#extractors/annotations/spans.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { firstLine } from '#extractors/layout/model.ts';
import { numberMark } from '#extractors/layout/number-marks.ts';
import { isAppendixLabel, isBareLabel, opensAppendix, opensPage } from '#extractors/outline/document/appendices.ts';
import type { ItemSegment } from '#extractors/outline/model.ts';
import { continuations, type Numbered } from '#extractors/outline/numbering/continuation.ts';
import { sectionLabel } from '#extractors/outline/sections/labels.ts';
import { hasGrounds } from '#extractors/parse/decisions/grounds.ts';
import { fold } from '#extractors/text/folding.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Survey } from './survey.ts';

/** From this probability of some decision there, the text above a label has decided its item. */
const minTouched = 0.5;

export function appendixRegions(survey: Survey): Region[] {
  const { layout, appendedFrom = layout.bodyEnd } = survey.outline;
  const regions: Region[] = [];
  for (const [at, { start }] of layout.blocks.entries()) {
    const inserted = start >= (regions.at(-1)?.end ?? 0) && start < appendedFrom && insertedAt(at, survey);
    if (inserted) regions.push({ ...inserted, kind: 'appendix', isSetApart: true });
  }
  if (appendedFrom < layout.bodyEnd) regions.push({ start: appendedFrom, end: layout.bodyEnd, kind: 'appendix' });
  return regions;
}

/** The appendix that starts at a block and is followed by more items. */
function insertedAt(at: number, survey: Survey): Span | undefined {
  const { outline } = survey;
  const { layout, folded, lexicon, items } = outline;
  const [label, below] = [layout.blocks[at], layout.blocks[at + 1]];
  if (!label || !below) return undefined;
  const { bold } = firstLine(label);
  const namesItem = isAppendixLabel(folded, lexicon, label) && !isBareLabel(folded, lexicon, label);
  if (!opensAppendix(outline, at) && !(bold && namesItem)) return undefined;
  // The label may only refer to an attachment, above the item's decision or another of its sections.
  const before = items.filter(({ heading }) => heading.end <= label.start);
  const section = sectionLabel(layout, folded, lexicon, below);
  if (section && (!namesItem || section.role === 'decision')) return undefined;
  const later = items.filter(({ heading }) => heading.start >= label.end);
  const next = resumingItem(before, later, below, lexicon);
  if (!next) return undefined;
  const resumesAt = indexAfter(layout.blocks, next.heading.start);
  const fillsPages = opensPage(layout, at) && opensPage(layout, resumesAt);
  if (!(namesItem && fillsPages && firstLine(below).bold) && !isDecided(before.at(-1), label, survey)) return undefined;
  const standsOut = bold || namesItem || (isBareLabel(folded, lexicon, label) && fillsPages);
  return standsOut ? { start: label.start, end: layout.blocks[resumesAt - 1]?.end ?? label.end } : undefined;
}

function isDecided(item: ItemSegment | undefined, label: Span, { candidates, outline }: Survey): boolean {
  return candidates.some(
    (each) =>
      each.role === 'decision' &&
      each.start >= (item?.heading.start ?? Infinity) &&
      each.start < label.start &&
      (each.touched >= minTouched || each.verdict !== undefined || hasGrounds('rejected', [each], outline)),
  );
}

/** The first item of the minutes below a label. The appendix may have a title, and numbered clauses. */
function resumingItem(
  before: readonly ItemSegment[],
  later: readonly ItemSegment[],
  title: Span,
  lexicon: Lexicon,
): ItemSegment | undefined {
  const withMark = (item: ItemSegment): ItemSegment & Numbered => ({
    ...item,
    mark: item.number === null ? null : numberMark(`${fold(item.number)}.`, lexicon),
  });
  if (!before.findLast(({ level }) => level === 1)?.number)
    return later.find(({ heading }) => heading.start >= title.end);
  const found = continuations(before.map(withMark), later.map(withMark), (a, b) => a.mark?.numeral === b.mark?.numeral);
  const sure = found.find(({ mayBeClause }) => !mayBeClause);
  // After item 2 and an appendix of two clauses, the next item looks like a third clause.
  return (sure?.isNext ? sure : found.find((each) => each.isNext || each === sure))?.heading;
}
