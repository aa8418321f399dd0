// Builds the items of an outline, still without their decisions, votes, attachments and people.

import type { Item } from '#schemas/record.ts';
import { type HeadingAnnotation, originalOf, ruleOf } from '../annotations/annotation.ts';
import { accessSpans, sharedLength } from '../annotations/spans.ts';
import { evidenceOf, pageAt, pageEvidenceOf } from '../layout/evidence.ts';
import type { Layout } from '../layout/model.ts';
import type { ItemSegment, SectionSegment, Segmented } from '../outline/model.ts';
import type { ThisMeeting } from '../parse/history/history.ts';
import { fileSizeAtEnd } from '../parse/items/file-size.ts';
import type { Handling } from '../parse/items/handling.ts';
import { handlingOf } from '../parse/items/handling.ts';
import { itemMetaOf } from '../parse/items/item-meta.ts';
import { type Span, sliceOf } from '../text/span.ts';
import { withValues } from './build.ts';
import type { Outline } from './outline.ts';
import { valuesOf, withRule } from './typed-values.ts';

type ItemHead = Omit<Item, keyof Handling | 'decisions' | 'votes' | 'attachments' | 'recusals' | 'presentIds'>;

const heads = new WeakMap<Segmented, ItemHead[]>();

export function buildItems(outline: Outline, meeting: ThisMeeting, closed?: readonly Span[]): Item[] {
  const { segmented, headings } = outline;
  return itemHeads(segmented, closed).flatMap(({ pageStart, pageEnd, confidence, evidence, ...head }, i) => {
    const [segment, annotation] = [segmented.items[i], headings[i]];
    if (!segment || !annotation) return [];
    const original = originalOf(annotation);
    const { history, referrals, actions } = handlingOf(segment, segmented, meeting);
    const earlier = history.flatMap((entry) => entry.evidence);
    const isOwn = (fact: Pick<Item, 'evidence'>): boolean => sharedLength(fact.evidence, earlier) === 0;
    const item: Item = {
      ...{ ...head, decisions: [], votes: [], attachments: [] },
      ...{ history, referrals: referrals.filter(isOwn), actions: actions.filter(isOwn) },
      ...{ recusals: [], presentIds: null, pageStart, pageEnd },
      ...{ confidence: original.values ? confidence : original.confidence, evidence },
    };
    return withValues(withRule(item, ruleOf(original)), withoutLevel(annotation), {
      valuesOf: valuesOf.heading,
      retype: Object.assign,
    });
  });
}

/** The level is already part of the outline. */
function withoutLevel(annotation: HeadingAnnotation): HeadingAnnotation {
  const { values, isReviewed, amends } = annotation;
  if (!values) return annotation;
  const { level = annotation.level, ...typed } = values;
  return {
    ...annotation,
    values: typed,
    isReviewed: isReviewed && level === annotation.level,
    amends: amends?.role === 'heading' ? withoutLevel(amends) : undefined,
  };
}

/** What the outline alone says of each item. Those that touch a `closed` span are not public. */
export function itemHeads(segmented: Segmented, closed: readonly Span[] = []): ItemHead[] {
  const items = heads.getOrInsertComputed(segmented, () =>
    segmented.items.map((item, i) => headOf(segmented, item, i)),
  );
  const isClosed = segmented.items.map((item) => sharedLength(closed, accessSpans(item)) > 0);
  return items.map((item, i) => (isClosed[i] ? { ...item, public: false } : item));
}

function headOf(segmented: Segmented, item: ItemSegment, index: number): ItemHead {
  const { layout } = segmented;
  // An item without any text is printed only in the table of contents.
  const { heading, body, sections } = item;
  const isPrinted = heading.start < heading.end || (sections.length > 0 && heading.start < body.end);
  const { start, end } = isPrinted ? { ...heading, end: body.end } : item.title;
  return {
    id: item.id,
    number: item.number,
    order: index + 1,
    level: item.level,
    parent: item.parent,
    title: sliceOf(layout.text, item.title).replace(fileSizeAtEnd, ''),
    ...itemMetaOf(item, segmented),
    sections: item.sections.map((section) => sectionOf(segmented, section)),
    pageStart: pageAt(layout, start),
    pageEnd: pageAt(layout, Math.max(start, end - 1)),
    confidence: item.confidence,
    evidence: headingEvidence(segmented, item),
  };
}

/** Of the heading; where that is a number alone, also of its title, which stands in the agenda above. */
function headingEvidence({ layout }: Segmented, { heading, title }: ItemSegment): Item['evidence'] {
  const inside = title.start >= heading.start && title.end <= heading.end;
  const own = evidenceOf(layout, heading, '');
  return [...(own.length > 0 ? own : pointAt(layout, heading.end)), ...(inside ? [] : evidenceOf(layout, title, ''))];
}

/** An item without a heading begins with empty evidence, because its text, which may be closed, starts there. */
function pointAt(layout: Layout, offset: number): Item['evidence'] {
  const next = layout.blocks.find(({ end }) => end > offset);
  const block = next ?? layout.blocks.at(-1);
  const place = block && evidenceOf(layout, block, '').at(next ? 0 : -1);
  if (!place) return [];
  const [x, y, , height] = place.box;
  return [{ ...place, box: [x, next ? y : y + height, 0, 0], start: offset, end: offset }];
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
