// Builds a heading from its title and the number that is printed before or above it.
import type { HeadingAnnotation } from '#extractors/annotations/annotation.ts';
import { indexAfter } from '#extractors/annotations/spans.ts';
import { numberMark } from '#extractors/layout/number-marks.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Span } from '#extractors/text/span.ts';
import { type DescribedUnit, describedUnits } from './unit-features.ts';

/** Characters that the keyword and number before a title may take. */
const maxPrefixLength = 30;

export function headingAt(title: Span & { confidence: number }, segmented: Segmented): HeadingAnnotation {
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
    level: 1,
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
