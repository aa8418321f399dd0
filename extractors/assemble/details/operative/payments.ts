// Widens a row of a table of payments to the whole table, because the decision approves all of them.
import { hull, sharedLength } from '#extractors/annotations/spans.ts';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { DecisionPart } from '#schemas/record.ts';
import { type Place, paragraphsOf, surroundings } from '../place.ts';
import { cuesIn, detailWords } from '../words.ts';

export function withWholeTable(
  found: readonly (Span | DecisionPart)[],
  place: Place,
): readonly (Span | DecisionPart)[] {
  const { layout, folded, lexicon } = place.segmented;
  const spans = found.flatMap((each) => ('text' in each ? each.evidence : each));
  const isOnPayments = (span: Span): boolean =>
    cuesIn(detailWords(lexicon).tables, folded, span).some(({ meaning }) => meaning === 'payments');
  if (spans.length === 0 || !place.passages.some(isOnPayments)) return found;
  const { before, after } = surroundings(place);
  const lines = paragraphsOf(place, hull(spans).end <= before.end ? before : after);
  const isRow = (line: Span): boolean =>
    layout.text.slice(line.start, line.end).includes('\t') && moneyIn(sliceOf(layout.text, line), lexicon).length > 0;
  const at = lines.findIndex((line) => sharedLength([line], spans) > 0);
  const end = lines.findIndex((line, i) => i >= at && !isRow(line));
  const rows = lines.slice(lines.findLastIndex((line, i) => i < at && !isRow(line)) + 1, end < 0 ? undefined : end);
  return at >= 0 && rows.length > 1 && hull(spans).end <= hull(rows).end ? rows : found;
}
