// Finds the sums of money in an item, with their rows and with what the tagger takes them for.
import { type AmountKind, amountKind } from '../../../schemas/decision.ts';
import type { DetailCandidate } from '../../annotations/details.ts';
import { byStart, overlap, spansIn } from '../../annotations/spans.ts';
import { type Money, moneyIn } from '../../parse/amounts/amounts.ts';
import { parseSum, printedNumbers } from '../../parse/amounts/printed-numbers.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { type Place, paragraphsOf, wordsIn } from './place.ts';

interface TaggedKind {
  /** The likeliest. */
  readonly kind: AmountKind;
  /** The probability that it is expenditure. */
  readonly expenditure: number;
}

export interface PrintedSum extends Money {
  /** Undefined if the tagger has not marked it. */
  readonly tagged: TaggedKind | undefined;
  readonly hasSign: boolean;
  /** Its paragraph or table row. */
  readonly line: Span;
  /** Where its list starts, if it is in a row of one. */
  readonly list: number | undefined;
}

/** Words of a row; a longer paragraph without cells is prose. */
const maxRowWords = 22;
/** Lines without a sum, such as a wrapped cell or a cancelled cheque, that may stand between two rows. */
const maxSkipped = 2;
/** The probability from which the tagger has marked a sum. */
const minMarked = 0.2;
/** The probability from which it makes a sum of a number without a currency. */
const minBare = 0.5;

/** In printed order. A number without a currency is a sum if it ends a row with its cents, or a reader has marked it. */
export function sumsIn(span: Span, marked: readonly Span[], place: Place): PrintedSum[] {
  const { layout, lexicon } = place.segmented;
  const tagged =
    place.candidates?.filter(({ role, probability }) => role === 'amount' && probability >= minMarked) ?? [];
  const pointed = [...marked, ...tagged.filter(({ probability }) => probability >= minBare)];
  const money = shifted(moneyIn(sliceOf(layout.text, span), lexicon), span.start);
  const lines = paragraphsOf(place, span).map((line) => {
    const signed = spansIn(money, line).filter(({ end }) => end <= line.end);
    const bare = bareSums(line, pointed, place).filter((each) => spansIn(money, each).length === 0);
    return { line, signed, all: [...signed, ...bare].sort(byStart) };
  });
  const rows = lines.flatMap(({ line, all }, index) => (all.length > 0 && isRow(line, place) ? { line, index } : []));
  const lists = new Map<Span, number>();
  for (const [i, { line, index }] of rows.entries()) {
    const above = rows[i - 1];
    if (!above || index - above.index > maxSkipped + 1) continue;
    const start = lists.get(above.line) ?? above.line.start;
    lists.set(above.line, start).set(line, start);
  }
  return lines.flatMap(({ line, signed, all }) =>
    all.map((sum) => {
      const candidate = tagged.find((each) => overlap(each, sum) > 0);
      const hasSign = signed.includes(sum);
      return { ...sum, tagged: candidate && kindOf(candidate, hasSign), hasSign, line, list: lists.get(line) };
    }),
  );
}

/** A number without a currency may be no sum at all. */
function kindOf({ probability, values: { kind: odds = [] } }: DetailCandidate, hasSign: boolean): TaggedKind {
  const kind = amountKind.options[odds.indexOf(Math.max(...odds))] ?? 'other';
  return { kind, expenditure: (odds[amountKind.options.indexOf('expenditure')] ?? 0) * (hasSign ? 1 : probability) };
}

function shifted<T extends Span>(spans: readonly T[], by: number): T[] {
  return spans.map((span) => ({ ...span, start: span.start + by, end: span.end + by }));
}

/** It has cells, or is short and no sentence. "kr." is too short for the last word of one. */
function isRow(line: Span, place: Place): boolean {
  const text = sliceOf(place.segmented.layout.text, line);
  return text.includes('\t') || (wordsIn(place, line) <= maxRowWords && !/(?:\p{L}{3}|\d)\.$/u.test(text.slice(-5)));
}

function bareSums(line: Span, pointed: readonly Span[], { segmented: { layout, lexicon } }: Place): Money[] {
  return shifted(printedNumbers(sliceOf(layout.text, line)), line.start).flatMap(({ digits, start, end }) => {
    const endsRow = end === line.end && start > line.start && /[.,]\d\d$/u.test(digits);
    const isMarked = pointed.some((each) => each.start === start && each.end === end);
    // A number next to a sign was left out because it is ambiguous.
    const isSigned =
      /\p{Sc} ?$/u.test(layout.text.slice(Math.max(0, start - 2), start)) ||
      /^ ?\p{Sc}(?! ?\d)/u.test(layout.text.slice(end, end + 4));
    const value = (endsRow || isMarked) && !isSigned && parseSum(digits, lexicon.language.decisions.decimal, false);
    return value ? { value, currency: null, verbatim: digits, start, end } : [];
  });
}
