// Finds the sums of money in an item, with their rows and with what the tagger takes them for.

import type { DetailCandidate } from '#extractors/annotations/details.ts';
import { byStart, overlap, spansIn } from '#extractors/annotations/spans.ts';
import { type Money, moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { parseSum, printedNumbers } from '#extractors/parse/amounts/printed-numbers.ts';
import { schoolDistrict } from '#extractors/text/international.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type Amount, type AmountKind, amountKind } from '#schemas/decision.ts';
import type { ItemScope } from '../place.ts';
import { type GrantRow, grantRowsIn } from './grant-rows.ts';
import { type Listed, linesOf, rowsAmong } from './lists.ts';
import { type Worded, withWording } from './wording.ts';

interface TaggedKind {
  /** The likeliest. */
  readonly kind: AmountKind;
  /** The probability that it is expenditure. */
  readonly expenditure: number;
}

export interface Payee extends Span {
  /** `decision`: the decision names it. `report`: so does the sum's own sentence, which lies outside the decision. */
  readonly source: 'decision' | 'report' | 'row' | 'title' | 'model' | 'ranker';
}

export interface PrintedSum extends Money, Worded, Listed {
  /** Undefined if the tagger has not marked it. */
  readonly tagged: TaggedKind | undefined;
  /** The model of recommended and decided sums has given `tagged`, and has weighed its wording. */
  readonly isProposed?: boolean;
  /** Its row, if it is what a table of grants decides. */
  readonly grant?: GrantRow | undefined;
  readonly hasSign: boolean;
  /** Its paragraph or table row. */
  readonly line: Span;
  /** These two are set once the sum has its decision. */
  readonly payee?: Payee | undefined;
  readonly period?: Amount['period'];
}

/** The probability from which the tagger has marked a sum. */
const minMarked = 0.2;
/** The probability from which it makes a sum of a number without a currency. */
const minBare = 0.5;

/** In printed order. A number without a currency is a sum if it has cents and ends a row or fills a cell, or a reader has marked it. */
export function sumsIn(span: Span, marked: readonly Span[], place: ItemScope): PrintedSum[] {
  const { layout, lexicon } = place.segmented;
  const tagged =
    place.candidates?.filter(({ role, probability }) => role === 'amount' && probability >= minMarked) ?? [];
  const pointed = [...marked, ...tagged.filter(({ probability }) => probability >= minBare)];
  const money = shifted(moneyIn(withJoined(span, marked, layout.text), lexicon), span.start);
  const grants = new Map(marked.length > 0 ? [] : grantRowsIn(span, place).map((row) => [row.line.start, row]));
  const lines = linesOf(span, money, place).map((line) => {
    const grant = grants.get(line.start);
    if (grant) return { line, signed: spansIn(money, line), all: grant.sum ? [grant.sum] : [] };
    const signed = spansIn(money, line).filter(
      (sum) => sum.end <= line.end && (!isDistrict(sum, line, place) || marked.some((each) => overlap(each, sum) > 0)),
    );
    const bare = bareSums(line, pointed, place).filter((each) => spansIn(money, each).length === 0);
    return { line, signed, all: [...signed, ...bare].sort(byStart) };
  });
  if (lines.every(({ all }) => all.length === 0)) return [];
  const rows = rowsAmong(lines, place);
  return lines.flatMap(({ line, signed, all }) =>
    withWording(all, place.segmented).map((sum) => {
      const candidate = tagged.find((each) => overlap(each, sum) > 0);
      const hasSign = signed.some(({ start }) => start === sum.start);
      const grant = grants.get(line.start);
      const { list, head } = grant ? { list: grant.list, head: undefined } : (rows.get(line) ?? {});
      return { ...sum, tagged: candidate && kindOf(candidate, hasSign), hasSign, line, list, head, grant };
    }),
  );
}

/** "USD 428" is a Unified School District if the minutes speak of schools or the paragraph prints "$", unless its words make it a sum. */
function isDistrict({ verbatim, start }: Money, line: Span, { segmented: { folded } }: ItemScope): boolean {
  if (!schoolDistrict.name.test(verbatim)) return false;
  const lead = folded.slice(line.start, start);
  if (schoolDistrict.leadOfSum.test(lead)) return false;
  return (
    schoolDistrict.leadOfName.test(lead) || sliceOf(folded, line).includes('$') || schoolDistrict.topic.test(folded)
  );
}

/** A number without a currency may be no sum at all. */
function kindOf({ probability, values: { kind: odds = [] } }: DetailCandidate, hasSign: boolean): TaggedKind {
  const kind = amountKind.options[odds.indexOf(Math.max(...odds))] ?? 'other';
  return { kind, expenditure: (odds[amountKind.options.indexOf('expenditure')] ?? 0) * (hasSign ? 1 : probability) };
}

/** The text of a span, without the breaks within the sums that a model points at: "1,250 ⏎ euros". */
function withJoined(span: Span, marked: readonly Span[], text: string): string {
  const own = text.slice(span.start, span.end);
  if (marked.length === 0) return own;
  const isWithin = (at: number): boolean => marked.some(({ start, end }) => start < at && at < end);
  // Two figures in neighbouring cells are not one number.
  return own.replaceAll(/(?<!\d)[\t\n]|[\t\n](?!\d)/gu, (gap, at: number) => (isWithin(span.start + at) ? ' ' : gap));
}

function shifted<T extends Span>(spans: readonly T[], by: number): T[] {
  return spans.map((span) => ({ ...span, start: span.start + by, end: span.end + by }));
}

function bareSums(line: Span, pointed: readonly Span[], { segmented: { layout, lexicon } }: ItemScope): Money[] {
  // The figure of a word such as "Q3" is not the thousands of the sum after it.
  const text = layout.text
    .slice(line.start, line.end)
    .replaceAll(/(?<=\p{L})\d{1,3}(?=\s)/gu, ({ length }) => 'x'.repeat(length));
  return shifted(printedNumbers(text), line.start).flatMap(({ digits, start, end }) => {
    const fillsCell = layout.text[start - 1] === '\t' && layout.text[end] === '\t';
    const endsRow = (end === line.end || fillsCell) && start > line.start && /[.,]\d\d$/u.test(digits);
    const isMarked = pointed.some((each) => each.start === start && each.end === end);
    // A number next to a sign was left out because it is ambiguous.
    const isSigned =
      /\p{Sc} ?$/u.test(layout.text.slice(Math.max(0, start - 2), start)) ||
      /^ ?\p{Sc}(?! ?\d)/u.test(layout.text.slice(end, end + 4));
    const value = (endsRow || isMarked) && !isSigned && parseSum(digits, lexicon.language.decisions.decimal, false);
    return value ? { value, currency: null, verbatim: digits, start, end } : [];
  });
}
