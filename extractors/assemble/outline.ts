// Builds the outline of a document, with the sections of its items, from heading annotations.
import { type HeadingAnnotation, type ParsedHeading, ruleOf } from '../annotations/annotation.ts';
import { indexAfter, overlap, sameSpan } from '../annotations/spans.ts';
import { documentKindOf } from '../segment/document/kind.ts';
import { tailStart } from '../segment/document/tail.ts';
import { bodyDays } from '../segment/headings/body-dates.ts';
import { itemsUnder } from '../segment/items.ts';
import type { ItemSegment, Segmented } from '../segment/model.ts';
import { withEnclosureLines } from '../segment/sections/enclosure-lines.ts';
import { columnRoles } from '../segment/tables/column-roles.ts';
import { itemOver, withStrayItems } from '../sources/rules/decisions/unheaded-decisions.ts';
import { sliceOf } from '../text/span.ts';
import { withLineages } from './build.ts';
import type { Annotated, RuleReading } from './draft.ts';

export interface Outline {
  readonly segmented: Segmented;
  /** For each item, its annotation and those that it amends, latest first. */
  readonly headings: readonly (readonly HeadingAnnotation[])[];
}

/** Characters by which two sources may differ on the end of one title. */
const maxPunctuation = 2;

/** The drafts of one meeting mostly share their outline. */
const latest = new WeakMap<RuleReading, { readonly key: string; readonly segmented: Segmented }>();

/** `segmented` is the rules' own object if the annotations confirm their outline. */
export function outlineOf({ reading, annotations }: Annotated): Outline {
  const { segmented: ruled } = reading;
  const built = withLineages(annotations, 'heading').map(({ annotation, amended, ruled: known }) => {
    const [first = annotation, ...later] = amended.toReversed();
    const start = first.parsed ?? headingAt(first, known, ruled.layout.text);
    return { amended, heading: [first, ...later].reduce(withLevel, start) };
  });
  const isSame = ({ heading }: (typeof built)[number], i: number): boolean =>
    heading.title === ruled.items[i]?.title && heading.level === ruled.items[i].level;
  if (built.length === ruled.items.length && built.every(isSame))
    return { segmented: ruled, headings: built.map(({ amended }) => amended) };
  built.sort((a, b) => a.heading.heading.start - b.heading.heading.start);
  const headings = built.map(({ heading }) => heading);
  const key = JSON.stringify(headings);
  const cached = latest.get(reading);
  const segmented = cached?.key === key ? cached.segmented : withOutline(ruled, headings);
  latest.set(reading, { key, segmented });
  return { segmented, headings: built.map(({ amended }) => amended) };
}

function headingAt(annotation: HeadingAnnotation, ruled: HeadingAnnotation | undefined, text: string): ParsedHeading {
  const { start, end, from, to = end, level, confidence, body } = annotation;
  // A title that lies after its heading is the start of the item's text, also where the rules took it for a heading.
  const known = to < end ? undefined : ruled?.parsed;
  const hasOtherNumber = annotation.number && !(known?.numberSpan && overlap(annotation.number, known.numberSpan) > 0);
  if (ruled && known && sameSpan(ruled, annotation) && !hasOtherNumber) return known;
  const number = annotation.number ?? (known?.numberSpan && known.numberSpan.end <= start ? known.numberSpan : null);
  // The rules' heading may go on after the title, with a case number.
  const endsAlike = ruled && known && Math.abs(ruled.end - end) <= maxPunctuation;
  const heading = {
    start: Math.min(from, number?.start ?? from),
    end: endsAlike ? Math.max(to, known.heading.end) : to,
  };
  return {
    start: Math.min(heading.start, known?.start ?? Infinity),
    number: number && sliceOf(text, number),
    numberSpan: number,
    title: { start, end },
    heading,
    level,
    confidence,
    rule: ruleOf(annotation),
    ...(known?.textStart !== undefined && { textStart: Math.max(heading.start, known.textStart) }),
    body: body ?? known?.body,
  };
}

function withLevel(heading: ParsedHeading, { values, amends, level: annotated }: HeadingAnnotation): ParsedHeading {
  const level = values?.level ?? (values && amends ? heading.level : annotated);
  return level === heading.level ? heading : { ...heading, level, body: values ? undefined : heading.body };
}

/** `all` are in printed order. */
function withOutline(segmented: Segmented, all: readonly ParsedHeading[]): Segmented {
  const { layout, folded, lexicon } = segmented;
  const first = all.findIndex(({ body }) => !body);
  const above = first < 0 ? all.filter(({ heading }) => heading.start < segmented.tail.start) : all.slice(0, first);
  const last = all.findLastIndex(({ body, heading }) => !body || heading.start < segmented.tail.start);
  const headings = all.slice(above.length, last + 1);
  const lastEnd = headings.at(-1)?.heading.end ?? 0;
  const tail =
    lastEnd <= segmented.tail.start
      ? segmented.tail.start
      : tailStart(layout, folded, lexicon, indexAfter(layout.blocks, lastEnd - 1));
  const days = bodyDays(layout, folded, lexicon);
  const columns = columnRoles(layout, folded, lexicon);
  const items = itemsUnder(headings.map(nested), tail, { layout, folded, lexicon, days, columns });
  const head = { start: 0, end: items[0]?.heading.start ?? tail };
  const isUndecided = segmented.kind === 'other' || segmented.kind === 'agenda';
  const outlined = {
    ...segmented,
    items,
    head,
    tail: { start: tail, end: layout.bodyEnd },
    kind: isUndecided ? documentKindOf(layout, folded, lexicon, head, items) : segmented.kind,
    announced: segmented.announced.filter((block) => !items.some(({ heading }) => overlap(heading, block) > 0)),
  };
  const stray = (own: ParsedHeading): ItemSegment => {
    const { start, end } = own.body ?? own.heading;
    const next = all[all.indexOf(own) + 1]?.heading.start ?? end;
    const item = itemOver(outlined, layout.blocks, { start, end: Math.max(start, Math.min(end, next)) }, own.title);
    return { ...item, ...(own.rule && { rule: own.rule }) };
  };
  return withEnclosureLines(withStrayItems(outlined, above.map(stray), all.slice(last + 1).map(stray)));
}

/** An item cannot end inside its own heading, and a sub-item needs an item above it. */
function nested({ body: _body, ...heading }: ParsedHeading, i: number, all: readonly ParsedHeading[]): ParsedHeading {
  const hasParent = all.findIndex(({ level }, k) => level === 1 && k < i) >= 0;
  return {
    ...heading,
    start: Math.max(heading.start, all[i - 1]?.heading.end ?? 0),
    level: hasParent ? heading.level : 1,
  };
}
