// Lists the choices for the payee of a sum, with the features that relate each to the sum. "No payee" is one of them.
import { hull, overlap, sharedLength } from '#extractors/annotations/spans.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { PrintedSum } from '../amounts/sums.ts';
import { wordingIn } from '../amounts/wording.ts';
import type { ItemScope } from '../place.ts';
import { detailWords, hasCue } from '../words.ts';
import { type Candidate, candidatesIn } from './candidates.ts';
import { isReference, namesGrants } from './mentions.ts';
import { isTableRow, payeeInRow } from './rows.ts';
import { flags, steps } from './traits.ts';

export interface Choice {
  /** Undefined for the choice of no payee. */
  readonly name: Span | undefined;
  /** The name, folded. */
  readonly words: string;
  readonly features: readonly string[];
}

/** Characters before and after a sum that may hold its payee, besides the title. */
const reach = { before: 700, after: 250 } as const;

const hasTrait =
  (traits: readonly string[]) =>
  (name: Candidate): boolean =>
    traits.some((each) => name.traits.includes(each));
const isMarked = hasTrait(['linked', 'marked', 'applicant', 'legal form', 'organisation']);
const isFirm = hasTrait(['legal form', 'organisation', 'initial']);

/** `sums` are those around it, and `decision` is the wording of its decision. */
export function choicesFor(
  sum: PrintedSum,
  sums: readonly PrintedSum[],
  decision: readonly Span[],
  scope: ItemScope,
): Choice[] {
  const { segment, segmented } = scope;
  const { text } = segmented.layout;
  const near = {
    start: Math.max(Math.min(segment.heading.start, sum.line.start), sum.start - reach.before),
    end: Math.min(Math.max(segment.body.end, sum.line.end), sum.end + reach.after),
  };
  const isRow = isTableRow(sum, scope);
  const all = [...new Set([segment.title, near].flatMap((span) => candidatesIn(span, scope)))];
  const others = sums.filter((each) => each !== sum && overlap(each, near) > 0);
  const names = all.filter((name) => (isRow ? fitsRow(name, sum, others, scope) : !isReference(name.run, scope)));
  const inRow = isRow ? payeeInRow(sum, sums[sums.indexOf(sum) - 1], scope) : undefined;
  const isGrant = [segment.title, sum.sentence].some((span) => namesGrants(span, scope));
  const otherRows = others.flatMap(({ line }) => (isRow && line !== sum.line ? line : []));
  const columnOf = ({ start }: Span): number => text.slice(text.lastIndexOf('\n', start) + 1, start).split('\t').length;
  const firmColumns = all.filter((name) => isFirm(name) && sharedLength([name], otherRows) > 0).map(columnOf);
  const named = names.map((name) => {
    const [words, isTitle] = [sliceOf(segmented.folded, name), overlap(name, segment.title) > 0];
    const opensCell = overlap(name, sum.line) > 0 && name.traits.includes('after break');
    const placed = flags({
      title: isTitle,
      'also in the title': !isTitle && sliceOf(segmented.folded, segment.title).includes(words),
      'opens the item': isTitle && name.start - segment.title.start < 2,
      'title of a grant': isTitle && isGrant,
      'in the decision': sharedLength([name], decision) > 0,
      'column of firms': opensCell && firmColumns.includes(columnOf(name)),
      'whole cell': inRow?.start === name.start && inRow.end === name.end,
    });
    const features = [...name.traits, ...placed, ...pathFeatures(name, sum, others, names, scope)];
    return { name: { start: name.start, end: name.end }, words, features };
  });
  return [{ name: undefined, words: '', features: sumFeatures(sum, isGrant, scope) }, ...named];
}

/** What speaks for or against the sum having a payee at all. */
function sumFeatures(sum: PrintedSum, isGrant: boolean, scope: ItemScope): string[] {
  const { folded, lexicon } = scope.segmented;
  const form = isTableRow(sum, scope) ? 'row' : 'prose';
  const percent = 100 * (sum.tagged?.expenditure ?? 0);
  const lists = (['contracts', 'payments', 'offers', 'tariffs', 'sales'] as const).filter((list) =>
    hasCue(detailWords(lexicon)[list], folded, sum.sentence),
  );
  return [
    'always',
    `wording ${sum.wording}`,
    `head ${sum.head ?? 'none'}`,
    `tagged ${sum.tagged?.kind ?? 'none'}`,
    ...steps('percent spent', percent, [10, 30, 60]),
    ...steps(`${form}, percent spent`, percent, [10, 30, 60]),
    ...lists.map((list) => `words of ${list}`),
    ...flags({ row: form === 'row', [`${form} under grants`]: isGrant }),
  ].map((feature) => `no payee: ${feature}`);
}

/** A receipt has no payee, another row has its own, and a row with one plain word may as well give the purpose: "Postage £12". */
function fitsRow(name: Span, sum: PrintedSum, others: readonly PrintedSum[], scope: ItemScope): boolean {
  const { segmented, segment } = scope;
  if (sum.head === 'receipts') return false;
  if (overlap(name, sum.line) === 0) {
    const rows = others.filter(({ list }) => list === sum.list);
    const isInList = name.start >= (sum.list ?? Infinity);
    const way = hull([name, sum]);
    return !rows.some(({ line }) => overlap(line, isInList && line !== sum.line ? way : name) > 0);
  }
  const isOneWord = /^\P{L}{0,40}\p{Lu}\p{Ll}{1,30}\P{L}{1,40}$/u.test(sliceOf(segmented.layout.text, sum.line));
  return !isOneWord || namesGrants(segment.title, scope);
}

const gapOf = (one: Span, other: Span): number => Math.max(one.start - other.end, other.start - one.end);

/** What lies between the name and the sum. Rows and prose have weights of their own. */
function pathFeatures(
  name: Candidate,
  sum: PrintedSum,
  sums: readonly Span[],
  names: readonly Candidate[],
  scope: ItemScope,
): string[] {
  const { text } = scope.segmented.layout;
  const isFirst = name.start < sum.start;
  const gap = isFirst ? { start: name.run.end, end: sum.start } : { start: sum.end, end: name.start };
  const link = text.slice(gap.start, gap.end);
  const isInGap = ({ start, end }: Span): boolean => start >= gap.start && end <= gap.end;
  const passed = new Set(names.filter(({ run }) => isInGap(run)).map(({ run }) => run.start));
  const sumsBetween = Math.min(2, sums.filter(isInGap).length);
  const side = isFirst ? 'first' : 'last';
  // "Amount:" is the label of a form's field, and no row of payments.
  const form = isTableRow(sum, scope) && !text.endsWith(':\t', sum.start) ? 'row' : 'prose';
  const unit = link.includes('\n') ? 'item' : overlap(name, sum.sentence) > 0 ? 'sentence' : 'paragraph';
  const hasWords = (from: number, to: number): boolean => /\p{L}{4}/u.test(text.slice(from, to));
  const entry = sums.findLast(({ start, end }) => start >= sum.line.start && end <= sum.start)?.end ?? sum.line.start;
  const rivals = names.filter((each) => isMarked(each) && overlap(each.run, name.run) === 0);
  const isNear = unit === 'sentence' && sumsBetween === 0;
  return [
    `same ${unit}`,
    `${form}, same ${unit}`,
    `${form}, ${side}`,
    ...steps('distance', link.length, [4, 12, 30, 80, 200, 400]),
    ...steps(`${side}, distance`, link.length, [12, 30, 80]),
    ...steps('lines between', link.split('\n', 5).length - 1, [2, 4]),
    ...steps('sums between', sumsBetween, [1, 2]),
    ...steps(`${form}, names between`, passed.size, [1, 3]),
    ...flags({
      [`${side}, the sum opens its line`]: unit !== 'item' && !hasWords(sum.line.start, sum.start),
      [`${side}, the sum ends its line`]: !hasWords(sum.end, sum.line.end),
      [`${side}, punctuation between`]: /[:;]/u.test(link),
      [`${form}, opens the entry`]: isFirst && entry <= name.start && !hasWords(entry, name.start),
      'opens the line above': isFirst && link.indexOf('\n') === link.length - 1 && name.traits.includes('after break'),
      [`${side}, near, after a link word`]: isNear && name.traits.includes('after a link word'),
      [`${form}, nearer to another sum`]: sums.some(
        (each) => overlap(each, sum.sentence) > 0 && gapOf(each, name) < link.length,
      ),
      'fills the first cell':
        entry <= name.start && !hasWords(entry, name.start) && isFirst && /^\t.{0,200}\p{L}{4}/u.test(link),
      'follows a cell with words':
        form === 'row' && unit !== 'item' && /\p{L}{3}[^\t]{0,40}\t/u.test(text.slice(sum.line.start, name.start)),
      'next cell': link === '\t',
      'spending between': isNear && wordingIn([gap], scope.segmented) === 'spending',
      [`${form}, near, marked`]: isNear && isMarked(name),
      'near, linked': isNear && name.traits.includes('linked'),
      [`marked, same ${unit}`]: isMarked(name),
      'nearest marked name': isMarked(name) && !rivals.some(({ run }) => isInGap(run)),
    }),
  ];
}
