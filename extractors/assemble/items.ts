// Builds the items of an outline, still without their decisions, votes, attachments and people.
import type { Item } from '../../schemas/record.ts';
import { type HeadingAnnotation, ruleOf } from '../annotations/annotation.ts';
import { itemSpan, overlap } from '../annotations/spans.ts';
import { handlingOf } from '../parse/items/handling.ts';
import { itemMetaOf } from '../parse/items/item-meta.ts';
import type { ItemSegment, SectionSegment, Segmented } from '../segment/model.ts';
import { pageAt } from '../segment/segment.ts';
import { evidenceOf, pageEvidenceOf, type Span, sliceOf } from '../text/span.ts';
import { withValues } from './build.ts';
import type { Outline } from './outline.ts';
import { valuesOf, withRule } from './typed-values.ts';

const cache = new WeakMap<Segmented, { readonly date: string | null; readonly items: Item[] }>();

/** Items that touch a `closed` span are not public. */
export function buildItems({ segmented, headings }: Outline, date: string | null, closed: readonly Span[]): Item[] {
  const cached = cache.get(segmented);
  const items =
    cached?.date === date ? cached.items : segmented.items.map((item, i) => itemOf(segmented, item, i, date));
  cache.set(segmented, { date, items });
  const isClosed = segmented.items.map((item) => closed.some((span) => overlap(span, itemSpan(item)) > 0));
  return items.map((item, i) =>
    (headings[i] ?? []).reduceRight(annotated, isClosed[i] ? { ...item, public: false } : item),
  );
}

function annotated(item: Item, annotation: HeadingAnnotation): Item {
  const { source, confidence, values, isReviewed } = annotation;
  if (!values) {
    const own = { ...item, confidence };
    return source === 'rules' || source === 'profile' ? own : withRule(own, ruleOf(annotation));
  }
  // The level is already part of the outline.
  const { level = annotation.level, ...typed } = values;
  return withValues(
    item,
    { ...annotation, values: typed, isReviewed: isReviewed && level === annotation.level },
    { valuesOf: valuesOf.heading, retype: Object.assign },
  );
}

function itemOf(segmented: Segmented, item: ItemSegment, index: number, date: string | null): Item {
  const { layout } = segmented;
  return {
    id: item.id,
    number: item.number,
    order: index + 1,
    level: item.level,
    parent: item.parent,
    title: sliceOf(layout.text, item.title),
    ...itemMetaOf(item, segmented),
    sections: item.sections.map((section) => sectionOf(segmented, section)),
    decisions: [],
    votes: [],
    attachments: [],
    ...handlingOf(item, segmented, date),
    recusals: [],
    presentIds: null,
    pageStart: pageAt(layout, item.heading.start),
    pageEnd: pageAt(layout, Math.max(item.heading.start, item.body.end - 1)),
    confidence: item.confidence,
    evidence: headingEvidence(segmented, item),
  };
}

/** Of the heading; where that is a number alone, also of its title, which stands in the agenda above. */
function headingEvidence({ layout }: Segmented, { heading, title, rule }: ItemSegment): Item['evidence'] {
  const inside = title.start >= heading.start && title.end <= heading.end;
  return [heading, ...(inside ? [] : [title])].flatMap((span) => evidenceOf(layout, span, rule ?? 'item-chain'));
}

function sectionOf(segmented: Segmented, section: SectionSegment): Item['sections'][number] {
  const { layout } = segmented;
  return {
    role: section.role,
    heading: section.heading ? sliceOf(layout.text, section.heading).replace(/\s?:$/u, '') : null,
    text: layout.text.slice(section.body.start, section.body.end),
    evidence: pageEvidenceOf(layout, section.body, 'section'),
  };
}
