// Turns the edits `count` and `leave-out` into an ordinary edit of the decision that the selected sum belongs to.
import { hull, sharedLength, withinLine } from '../../../extractors/annotations/spans.ts';
import { localCurrency, onlyCurrency } from '../../../extractors/assemble/details/currency.ts';
import { isCarried } from '../../../extractors/assemble/details/place.ts';
import type { Segmented } from '../../../extractors/outline/model.ts';
import { figuresIn, type Money, moneyIn } from '../../../extractors/parse/amounts/amounts.ts';
import { sentencesIn } from '../../../extractors/text/sentences.ts';
import { overlaps, placedIn, type Span } from '../../../extractors/text/span.ts';
import { valuesWithKind } from '../../../schemas/edits/amount-kinds.ts';
import type { Edit } from '../../../schemas/edits/correction.ts';
import type { Amount, Decision, MinutesRecord } from '../../../schemas/record.ts';
import type { LaidOutRecord } from '../../edits/targets.ts';
import { MinutebookError } from '../../errors.ts';
import { selectedSpan } from './selection.ts';

/** Characters on either side of the selection that hold its sentence. */
const sentenceReach = 400;

const maySpend = ({ outcome }: Decision): boolean => isCarried(outcome) || outcome === 'unknown';

/** Throws `bad_args` unless exactly one sum is selected. In an item without a decision, the sum's sentence becomes one. */
export function sumEdit(
  { record, layout }: LaidOutRecord,
  { op, selection }: Extract<Edit, { op: 'count' | 'leave-out' }>,
  segmented: Segmented,
): Edit {
  const sum = selectedSum(selectedSpan(layout, selection), segmented);
  const kind = op === 'count' ? 'expenditure' : 'other';
  const decision = decisionOf(sum, record);
  if (decision && op === 'count' && !maySpend(decision))
    throw new MinutebookError(
      'bad_args',
      `The outcome of this decision is "${decision.outcome}", so it spends nothing. If it was adopted, change its outcome first.`,
    );
  const currency = sum.currency ?? onlyCurrency(segmented) ?? localCurrency(segmented);
  if (decision) {
    // An equal sum of the decision is the same money, which the title or the report mentions again.
    const known = amountAt(sum, decision) ?? decision.amounts.find(({ value }) => value === sum.value);
    return { op: 'set', fact: decision.id, values: valuesWithKind(decision, [known ?? { ...sum, currency }], kind) };
  }
  if (op === 'leave-out')
    throw new MinutebookError('bad_args', 'This sum belongs to no decision, so it is not counted.');
  const line = withinLine(layout.text, sum, sentenceReach);
  const isRow = layout.text.slice(line.start, line.end).includes('\t');
  const sentences = sentencesIn(layout.text, line, segmented.lexicon).filter((each) => isRow || overlaps(each, sum));
  const amounts = [{ value: sum.value, currency, kind } as const];
  return { op: 'add', role: 'decision', selection: hull([sum, ...sentences]), values: { outcome: 'adopted', amounts } };
}

/** A part is enough: "1,2" selects "1,2 mio. kr.". */
function selectedSum(selected: Span, { layout, lexicon }: Segmented): Money {
  const line = withinLine(layout.text, selected, sentenceReach);
  const [sums = []] = [moneyIn, figuresIn]
    .map((find) =>
      find(layout.text.slice(line.start, line.end), lexicon).map((sum) => ({ ...sum, ...placedIn(sum, line) })),
    )
    .map((all) => all.filter((sum) => overlaps(sum, selected)))
    .filter(({ length }) => length > 0);
  if (sums[0] && sums.length === 1) return sums[0];
  throw new MinutebookError(
    'bad_args',
    sums.length === 0
      ? 'The selection has no sum that can be read. Edit the decision, and type the amount instead.'
      : `The selection has ${sums.length} sums. Select one at a time.`,
  );
}

const amountAt = (sum: Span, { amounts }: Decision): Amount | undefined =>
  amounts.find(({ evidence = [] }) => sharedLength(evidence, [sum]) > 0);

/** The decision that holds the sum. Otherwise one of its item: a report or a list usually leads to the next. */
function decisionOf(sum: Money, { items }: MinutesRecord): Decision | undefined {
  const holders = items
    .flatMap(({ decisions }) => decisions)
    .filter((decision) => amountAt(sum, decision) ?? sharedLength(decision.evidence, [sum]) > 0);
  if (holders.length > 0) return holders.findLast(maySpend) ?? holders[0];
  const item = items.find((each) => [each, ...each.sections].some(({ evidence }) => sharedLength(evidence, [sum]) > 0));
  const possible = item?.decisions.filter(({ outcome }) => isCarried(outcome)) ?? [];
  return (
    possible.find(({ amounts }) => amounts.some(({ value }) => value === sum.value)) ??
    possible.find(({ evidence }) => evidence.some(({ start }) => start > sum.start)) ??
    possible.at(-1) ??
    item?.decisions.find(maySpend)
  );
}
