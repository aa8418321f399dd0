// Finds item headings and their levels with a profile's models.
import type { HeadingAnnotation } from '../../../annotations/annotation.ts';
import { headingSpan, indexAfter, overlapIndex } from '../../../annotations/spans.ts';
import type { Segmented } from '../../../segment/model.ts';
import { numberMark } from '../../../segment/numbering/marks.ts';
import type { Span } from '../../../text/span.ts';
import { zoneOf } from '../features/context.ts';
import { headingIndex } from '../features/rule-facts.ts';
import { type DescribedUnit, describedUnits } from '../features/unit-features.ts';
import { classify, features, type Models, type Row } from '../models/linear.ts';
import { type FoundSpan, findSpans, rangeFeatures, type Sequence } from './ranges.ts';

const levels = ['1', '2'] as const;

/** Characters that the keyword and number before a title may take. */
const maxPrefixLength = 30;

export function annotateHeadings(segmented: Segmented, models: Models): HeadingAnnotation[] | null {
  if (!models.heading) return null;
  const spans = findSpans(headingSequence(segmented), models.heading, models, 'heading');
  // Without items every decision would be lost too.
  return spans.length === 0 ? null : spans.map((span) => headingAt(span, segmented, models));
}

function headingSequence(segmented: Segmented): Sequence {
  const { layout, items } = segmented;
  const units = describedUnits(segmented);
  const ruled = items.map(headingSpan);
  const verdicts = rangeFeatures('rule', units, ruled);
  const opening = new Set(units.filter((_, i) => verdicts[i]?.includes('rule first')));
  const lookOf = ({ boundary, style, marker }: DescribedUnit): string => `${boundary} ${style} ${marker}`;
  const shares = new Map(
    [...Map.groupBy(units, lookOf)].map(([look, alike]) => [
      look,
      Math.ceil((3 * alike.filter((unit) => opening.has(unit)).length) / alike.length),
    ]),
  );
  const textOf = ({ stems }: DescribedUnit): string => stems.slice(0, 5).join(' ');
  const repeats = Map.groupBy(units, textOf);
  const announced = new Set(segmented.announced);
  const sections = items.flatMap((item) => item.sections.flatMap(({ heading }) => heading ?? []));
  const labels = new Set(sections.map(({ start }) => indexAfter(units, start)));
  const rows = units.map((unit, i) => {
    const same = repeats.get(textOf(unit)) ?? [];
    const structure = features(
      'bias',
      `boundary=${unit.boundary}`,
      ...(verdicts[i] ?? []),
      opening.has(unit) && `rule look=${lookOf(unit)}`,
      `alike=${shares.get(lookOf(unit))}`,
      `zone=${zoneOf(segmented, unit.textStart)}`,
      announced.has(unit.block) && 'announced',
      `title=${textOf(unit)}`,
      labels.has(i) && 'section label',
      same.length > 1 && `repeated=${Math.min(3, same.length)} ${same[0] === unit}`,
    );
    return [structure, unit.appearance, unit.wording, { ...unit.vocabulary, value: unit.vocabulary.value / 2 }];
  });
  return { layout, units, rows, ruled: overlapIndex(ruled) };
}

function levelRow(segmented: Segmented, title: Span): Row {
  const units = describedUnits(segmented);
  const unit = units[indexAfter(units, title.start)];
  const level = headingIndex(segmented)(title)[0]?.fact.level;
  return [
    features('bias', `rule=${level && Math.min(2, level)}`, `first=${unit?.stems[0]}`),
    unit?.appearance ?? features(),
  ];
}

export function headingAt(title: FoundSpan, segmented: Segmented, models: Models): HeadingAnnotation {
  const units = describedUnits(segmented);
  const index = indexAfter(units, title.start);
  const start = units[index]?.start ?? title.start;
  const prefix = { start: title.start - start <= maxPrefixLength ? start : title.start, end: title.start };
  const previous = units[index - 1];
  const own = numberIn(prefix, segmented);
  const above = !own && previous && isNumberLine(previous, segmented) ? previous : null;
  return {
    ...title,
    role: 'heading',
    source: 'profile',
    from: (above ?? prefix).start,
    number: above ? numberIn(above, segmented) : own,
    level: Number(classify(models['heading.level'], levelRow(segmented, title), levels) ?? 1),
  };
}

/** `§ 12` above the title, or `Matter 12:` before it. */
function isNumberLine({ start, end, boundary }: DescribedUnit, { layout }: Segmented): boolean {
  const pattern = /^(?:§ ?\d{1,4}|\d{1,4}\.|\p{L}{1,14}\.? \d[\d./-]{0,10}(?=[: \t]))/u;
  const length = pattern.exec(layout.text.slice(start, end + 1))?.[0].length;
  return boundary === 'block' && length !== undefined && start + length + 1 >= end;
}

function numberIn({ start, end }: Span, { folded, lexicon, layout }: Segmented): Span | null {
  const mark = numberMark(folded.slice(start, end), lexicon, layout.text.slice(start, end));
  if (mark) return { start: start + mark.numberStart, end: start + mark.numberEnd };
  const digits = /\d(?:[\d./-]{0,12}\d)?/u.exec(folded.slice(start, end));
  return digits && { start: start + digits.index, end: start + digits.index + digits[0].length };
}
