// Describes each unit by its words, and finds the label that it stands under.
import { tokensOf } from '#extractors/annotations/quotes.ts';
import { spansIn } from '#extractors/annotations/spans.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Unit, unitsOf } from './units.ts';

export interface DescribedUnit extends Unit {
  readonly wordCount: number;
  readonly opensLine: boolean;
  /** Its closing punctuation. */
  readonly stop: string;
  /** The nearest label or heading before it. */
  readonly labelSpan: Span | undefined;
}

const maxLabelWords = 6;

const cache = new WeakMap<Layout, readonly DescribedUnit[]>();

export function describedUnits(segmented: Segmented): readonly DescribedUnit[] {
  const { layout } = segmented;
  const cached = cache.get(layout);
  if (cached) return cached;
  const units: DescribedUnit[] = [];
  for (const unit of unitsOf(segmented)) {
    const { line, start, textStart, end } = unit;
    const previous = units.at(-1);
    units.push({
      ...unit,
      wordCount: spansIn(tokensOf(layout), { start: textStart, end }).length,
      opensLine: line.words[0]?.start === start,
      stop: /[.,:;!?)]$/u.exec(layout.text.slice(textStart, end))?.[0] ?? '',
      labelSpan: previous && isLabel(previous, unit, layout) ? previous : previous?.labelSpan,
    });
  }
  cache.set(layout, units);
  return units;
}

function isLabel(unit: DescribedUnit, next: Unit, layout: Layout): boolean {
  if (unit.stop === ':') return true;
  const isFirstCell = unit.block.cell?.column === 0 && next.boundary === 'cell';
  return unit.wordCount <= maxLabelWords && (isFirstCell || standsOut(unit, layout));
}

/** Whether it is bold, underlined, in capitals or numbered. */
function standsOut({ line, words, start, textStart, end, opensLine }: DescribedUnit, { text, pages }: Layout): boolean {
  const printed = text.slice(textStart, end);
  const style = words.find((word) => word.end > textStart)?.word.style ?? 0;
  return (
    pages.find(({ number }) => number === line.page)?.styles[style]?.bold === true ||
    line.underlined ||
    (opensLine && line.underlinedLead > 0) ||
    (/\p{Lu}{3}/u.test(printed) && !/\p{Ll}{2}/u.test(printed)) ||
    /^[\d\p{Lu}§]/u.test(text.slice(start, textStart).trim())
  );
}
