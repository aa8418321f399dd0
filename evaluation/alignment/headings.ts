// Finds the heading of each labelled item, in printed order.
import type { HeadingAnnotation } from '#extractors/annotations/annotation.ts';
import { findQuote, tokenize, tokensOf, withPunctuation } from '#extractors/annotations/quotes.ts';
import { headingSpan, hull, indexAfter, overlap, spansIn } from '#extractors/annotations/spans.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { GoldItem } from '#schemas/learning/gold.ts';
import { tokenF1 } from '../wording.ts';
import { cleanEnds, labelledSpan, type Scored, alignmentThresholds as t } from './candidates.ts';

export interface AlignedItem {
  readonly gold: GoldItem;
  readonly heading: HeadingAnnotation;
  /** From the heading to the next one. */
  readonly own: Span;
  /** The same, including sub-items. */
  readonly whole: Span;
}

interface Candidate extends Scored {
  readonly gold: GoldItem;
}

interface Chain {
  readonly last: Candidate;
  readonly total: number;
  readonly previous: Chain | undefined;
}

/** What speaks for a place. Titles are often printed twice, first in an agenda, so later places win ties. */
const weights = { text: 4, page: 2, number: 1, cleanEnd: 0.5, rules: 0.2, agenda: -1, decision: 1, late: 0.1 } as const;

const maxCandidates = 40;

/** Characters that an item keyword such as "Agenda item" may take before the number. */
const maxKeywordLength = 24;

export function alignHeadings(items: readonly GoldItem[], segmented: Segmented): AlignedItem[] {
  const { layout } = segmented;
  const chosen = bestChain(items, segmented).map((place) => ({ gold: place.gold, heading: headingAt(place, layout) }));
  return chosen.map(({ gold, heading }, i) => {
    const sibling = chosen.find((other, k) => k > i && other.gold.level <= gold.level);
    const own = { start: heading.from, end: chosen[i + 1]?.heading.from ?? layout.bodyEnd };
    return { gold, heading, own, whole: { ...own, end: sibling?.heading.from ?? layout.bodyEnd } };
  });
}

/** The places in printed order with the highest total. An item should also contain its first decision. */
function bestChain(items: readonly GoldItem[], segmented: Segmented): Candidate[] {
  const tokens = tokensOf(segmented.layout);
  const decisions = new Map(
    items.map((gold) => [gold, findQuote(tokens, gold.decisions?.[0]?.text.slice(0, 80) ?? '', t.quote)]),
  );
  const chains: Chain[] = [];
  const extend = (offset: number): { previous: Chain | undefined; total: number } => {
    let best: ReturnType<typeof extend> = { previous: undefined, total: 0 };
    for (const previous of chains) {
      const { start, end, gold } = previous.last;
      if (end > offset || previous.total + weights.decision <= best.total) continue;
      const contains = decisions.get(gold)?.some((span) => span.start >= start && span.start < offset);
      const total = previous.total + (contains ? weights.decision : 0);
      if (total > best.total) best = { previous, total };
    }
    return best;
  };
  for (const gold of items) {
    const extended = candidatesOf(gold, segmented).map((last) => ({ last, ...extend(last.start) }));
    chains.push(...extended.map((chain) => ({ ...chain, total: chain.total + chain.last.score })));
  }
  const places: Candidate[] = [];
  for (let chain = extend(Infinity).previous; chain; chain = chain.previous) places.unshift(chain.last);
  return places;
}

function candidatesOf(gold: GoldItem, { layout, items, announced }: Segmented): Candidate[] {
  const found = items
    .filter(({ title }) => tokenF1(sliceOf(layout.text, title), gold.title) >= t.confirmed)
    .map(headingSpan);
  const quoted = findQuote(spansIn(tokensOf(layout), { start: 0, end: layout.bodyEnd }), gold.title, t.quote)
    .filter((match) => !found.some((span) => overlap(span, match) > 0))
    .map((match) => ({ ...withPunctuation(layout.text, match), base: weights.text * match.similarity }));
  return [...found.map((span) => ({ ...span, base: weights.text + weights.rules })), ...quoted]
    .map(({ base, ...span }) => {
      const score =
        base +
        weights.page * Number(pdfPageOf(layout, linesIn(layout, span)[0]?.page ?? 1) === gold.page) +
        weights.number *
          Number(numberBefore(span, gold, layout) !== null || found.some((s) => s.start === span.start)) +
        weights.cleanEnd * cleanEnds(layout.text, span) +
        weights.agenda * Number(announced.some((block) => overlap(block, span) > 0)) +
        (weights.late * span.start) / layout.bodyEnd;
      return { ...span, gold, score };
    })
    .sort((a, b) => b.score - a.score)
    .slice(0, maxCandidates);
}

function numberBefore(title: Span, gold: GoldItem, layout: Layout): Span | null {
  const wanted = tokenize(gold.number ?? '');
  const at = indexAfter(tokensOf(layout), title.start);
  const before = tokensOf(layout).slice(Math.max(0, at - wanted.length), at);
  return wanted.length > 0 && wanted.every(({ key }, i) => key === before[i]?.key) ? hull(before) : null;
}

function headingAt(place: Candidate, layout: Layout): HeadingAnnotation {
  const number = numberBefore(place, place.gold, layout);
  const { start } = number ?? place;
  const blockStart = layout.blocks[indexAfter(layout.blocks, start)]?.start ?? start;
  const from = start - blockStart <= maxKeywordLength ? Math.min(start, blockStart) : start;
  return { ...labelledSpan(place), role: 'heading', from, number, level: place.gold.level };
}
