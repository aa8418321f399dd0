// Groups the lines that hold sums into lists, and finds what the head of each list says that its rows are.
//
//   Payments:                      Cheques: Ek £40.00, Lund £9.50, Holm £12.00. Receipts: rent £60.00.
//   Mowing £40.00
//   Receipts:
//   Allotments £60.00
import { spansIn } from '#extractors/annotations/spans.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type ItemScope, paragraphsOf, sentencesOf, wordsIn } from '../place.ts';
import { cuesIn, detailWords } from '../words.ts';
import { wordingIn } from './wording.ts';

export interface Listed {
  /** Where its list starts, if it is in a row of one. */
  readonly list: number | undefined;
  /** `receipts` also stands for balances and transfers, and `both` for rows that may be either. */
  readonly head: 'payments' | 'receipts' | 'offers' | 'both' | undefined;
}

export const isListed = ({ list }: Listed): boolean => list !== undefined;

export function tablesAmong<Row extends Listed>(sums: readonly Row[]): Row[][] {
  return [...Map.groupBy(sums.filter(isListed), ({ list }) => list).values()];
}

interface Line {
  readonly line: Span;
  /** Its sums. */
  readonly all: readonly Span[];
}

/** Words of a row; a longer paragraph without cells is prose. */
const maxRowWords = 22;
/** Lines without a sum, such as a wrapped cell or a cancelled cheque, that may stand between two rows. */
const maxSkipped = 2;
/** Words of a head before the one that names its rows: "b) Other receipts". */
const maxLeadWords = 2;
/** A list that runs on in a sentence has this many sums, and at most this many words for each. */
const runOn = { sums: 3, words: 14 } as const;

/** Paragraphs and table rows. A paragraph with several lists is divided into its sentences. */
export function linesOf(span: Span, sums: readonly Span[], place: ItemScope): Span[] {
  return paragraphsOf(place, span).flatMap((line) =>
    spansIn(sums, line).length >= runOn.sums && !isRow(line, place) && headIn(line, place)
      ? sentencesOf(place, [line])
      : line,
  );
}

/** A list has two rows or a head. Another head ends it, and so does prose. */
export function rowsAmong(lines: readonly Line[], place: ItemScope): Map<Span, Listed> {
  const lists: { head: Listed['head']; rows: Line[] }[] = [];
  let head: Listed['head'];
  let skipped = Infinity;
  for (const [i, each] of lines.entries()) {
    const { line, all } = each;
    const isShort = isRow(line, place);
    const nextRow = lines.slice(i, i + Math.max(0, maxSkipped + 1 - skipped)).find((other) => other.all.length > 0);
    const isCell = isShort && all.length === 0 && nextRow !== undefined && isWrappedCell(line, nextRow.line, place);
    const named = isCell ? undefined : headIn(labelOf(each, isShort, place), place);
    // A sentence below the rows is no further row.
    const isNewText: boolean = skipped <= maxSkipped && place.segmented.folded[line.end - 1] === '.';
    const isEntry: boolean = isShort
      ? all.length > 0
      : runsOn(each, place) && (named ?? (isNewText ? undefined : head)) !== undefined;
    if (head === 'receipts' && !named && endsReceipts(each, place)) [head, skipped] = [undefined, Infinity];
    if ((named && named !== head) || (!isShort && all.length === 0)) skipped = Infinity;
    // The columns of a table of payments may include the balance.
    const isColumn: boolean = named === 'receipts' && head === 'payments' && isColumnHead(each, lines[i - 1], place);
    head = isColumn ? 'both' : (named ?? (isShort || isEntry ? head : undefined));
    if (isEntry && skipped > maxSkipped) lists.push({ head, rows: [] });
    if (isEntry) lists.at(-1)?.rows.push(each);
    skipped = isEntry ? 0 : skipped + 1;
  }
  // A title such as "Bills: $900" is no list.
  const isTitle = (each: Line): boolean => each === lines[0] && !runsOn(each, place);
  return new Map(
    lists
      .filter(({ head, rows }) => rows.length > 1 || (head && !rows.some(isTitle)))
      .flatMap(({ head, rows }) => rows.map(({ line }) => [line, { head, list: rows[0]?.line.start }] as const)),
  );
}

/** The words that may head a list. In a row they need a colon, because a payee may be called anything. */
function labelOf(each: Line, isShort: boolean, place: ItemScope): Span {
  const { line, all } = each;
  const text = place.segmented.layout.text.slice(line.start, line.end);
  if (runsOn(each, place) && !text.includes('\t')) return { ...line, end: all[0]?.start ?? line.end };
  return isShort && all.length > 0
    ? { ...line, end: line.start + (/^[^:\t]{1,40}:/u.exec(text)?.[0].length ?? 0) }
    : line;
}

/** Between two rows, "Fencing (balance for May)" is part of one. A head has a colon, or is short and has a whole row below it. */
function isWrappedCell(line: Span, nextRow: Span, place: ItemScope): boolean {
  const [text = '', row = ''] = [line, nextRow].map((span) => sliceOf(place.segmented.folded, span));
  if (/:-?$/u.test(text)) return false;
  const [cue] = cuesIn(detailWords(place.segmented.lexicon).tables, place.segmented.folded, line);
  return !/\p{L}{4}/u.test(row) || wordsIn(place, { ...line, end: cue?.start ?? line.end }) > maxLeadWords;
}

/** "Expenditure", "It was agreed to pay:" */
function endsReceipts({ line, all }: Line, place: ItemScope): boolean {
  if (all.length > 0) return false;
  const wording = wordingIn([line], place.segmented);
  const announces = /:-?$/u.test(sliceOf(place.segmented.folded, line));
  return wording === 'spending' && (announces || wordsIn(place, line) <= maxLeadWords);
}

function isColumnHead({ line }: Line, above: Line | undefined, { segmented }: ItemScope): boolean {
  return above?.all.length === 0 && segmented.layout.text.slice(line.start, line.end).includes('\t');
}

function runsOn({ line, all }: Line, place: ItemScope): boolean {
  return all.length >= runOn.sums && wordsIn(place, line) <= runOn.words * all.length;
}

/** It has cells, or is short and no sentence. "kr." is too short for the last word of one. */
function isRow(line: Span, place: ItemScope): boolean {
  const text = place.segmented.layout.text.slice(line.start, line.end);
  // A paragraph may stand beside its number or label.
  const isNumbered = /^[^\t]{1,40}\t[^\t]{1,900}\.$/u.test(text);
  return (
    (text.includes('\t') && wordsIn(place, line) <= 2 * maxRowWords && !isNumbered) ||
    (wordsIn(place, line) <= maxRowWords && !/(?:\p{L}{3}\)?|\d)\.$/u.test(text.slice(-5)))
  );
}

function headIn(span: Span, place: ItemScope): Listed['head'] {
  const { folded, lexicon } = place.segmented;
  const [first, other] = new Set(cuesIn(detailWords(lexicon).tables, folded, span).map(({ meaning }) => meaning));
  if (first) return other ? 'both' : first;
  // "Received:"
  const isLabel = sliceOf(folded, span).includes(':') && wordsIn(place, span) <= maxLeadWords + 1;
  return isLabel && wordingIn([span], place.segmented) === 'income' ? 'receipts' : undefined;
}
