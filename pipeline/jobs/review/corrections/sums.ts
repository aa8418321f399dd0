// Turns the edits that count a sum, leave it out or set its kind into a verdict on that sum alone.

import { sharedLength } from '#extractors/annotations/spans.ts';
import { isAt } from '#extractors/assemble/details/amounts/places.ts';
import { decisionOn, sumsAt } from '#extractors/assemble/details/amounts/verdicts.ts';
import { isCarried } from '#extractors/assemble/details/place.ts';
import { valuesOf, withoutUnconfirmedKinds } from '#extractors/assemble/typed-values.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Span } from '#extractors/text/span.ts';
import { findFact } from '#pipeline/stages/edits/record-facts.ts';
import { anchorsOf, factTarget, type LaidOutRecord } from '#pipeline/stages/edits/targets.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { amountKind } from '#schemas/decision.ts';
import type { Change, Edit, TextSelection } from '#schemas/edits/correction.ts';
import type { SumChange } from '#schemas/edits/sum-change.ts';
import type { Amount, AmountKind, Decision, Item, MinutesRecord } from '#schemas/record.ts';
import { selectedSpan } from './selection.ts';

interface ChosenSum {
  readonly amount: Pick<Amount, 'value' | 'currency' | 'kind' | 'spent'> & { readonly evidence?: Span[] | undefined };
  readonly item: Item;
  /** The decision that lists it. */
  readonly holder?: Decision | undefined;
  /** The decision on which it depends whether it is spent. */
  readonly decision?: Decision | undefined;
}

const invalid = (message: string): MinutebookError => new MinutebookError('bad_args', message);

const maySpend = ({ outcome }: Decision): boolean => isCarried(outcome) || outcome === 'unknown';

/** `i2.d1.m1` is the first amount of a decision, and `i2.m1` the first that an item has outside its decisions. */
const isAmountId = (id: string): boolean => /^i\d+(?:\.d\d+)?\.m\d+$/u.test(id);

/** Null for an edit that is not about a single sum. Throws `bad_args`. */
export function sumChange(source: LaidOutRecord, edit: Edit, segmented: () => Segmented): SumChange | null {
  if (edit.op === 'count' || edit.op === 'leave-out') {
    if (edit.value !== undefined) throw invalid('Only "count" takes a value, in a request of its own.');
    const chosen = chosenSum(source, edit, segmented);
    return edit.op === 'count' ? counted(source, chosen) : verdict(source, chosen, 'other');
  }
  if (!('fact' in edit) || !isAmountId(edit.fact)) return null;
  const { kind: given, ...others } = edit.op === 'set' ? edit.values : {};
  if (!given || Object.keys(others).length > 0)
    throw invalid('Only the kind can be set on an amount that belongs to no decision.');
  const kind = amountKind.options.find((each) => each === given);
  if (!kind) throw invalid(`The kind of an amount is one of ${amountKind.options.join(', ')}.`);
  const chosen = listedSum(source, edit.fact);
  const isCounted = kind === 'expenditure' && (!chosen.holder || chosen.amount.spent);
  return isCounted ? counted(source, chosen) : verdict(source, chosen, kind);
}

type SumEdit = Extract<Edit, { op: 'count' | 'leave-out' }>;

function chosenSum(source: LaidOutRecord, { op, amount, selection }: SumEdit, segmented: () => Segmented): ChosenSum {
  if (selection && amount === undefined) return selectedSum(source, selection, segmented());
  if (amount !== undefined && !selection) return listedSum(source, amount);
  throw invalid(`The edit "${op}" takes either a selection or the id of an amount.`);
}

/** Counts a misread sum with its right value, which is typed into the amounts of its decision. */
export function retypedSum(source: LaidOutRecord, edit: SumEdit, value: number, segmented: () => Segmented): Change[] {
  const chosen = chosenSum(source, edit, segmented);
  const [asRead, { amount, holder, decision }] = [counted(source, chosen), chosen];
  if (value === amount.value) return [asRead];
  if (!decision)
    throw invalid('This sum belongs to no decision. Correct its line under Transcript, or add the decision first.');
  const fact = findFact(source.record, decision.id);
  const list = withoutUnconfirmedKinds(valuesOf.decision(decision).amounts ?? [], decision.amounts);
  const at = holder ? (holder.amounts as readonly unknown[]).indexOf(amount) : list.length;
  const { currency } = amount;
  const amounts = list.toSpliced(at, 1, { ...list[at], value, currency, kind: 'expenditure' });
  return [
    { op: 'set', ...factTarget(source, fact), before: fact.values, values: { amounts } },
    // The printed figure must not be offered, and counted, once more.
    ...(holder ? [] : [verdict(source, chosen, 'other')]),
    // Without an adoption, only a verdict makes a sum count.
    ...(isCarried(decision.outcome) && decision.outcome !== 'elected'
      ? []
      : [counted(source, { ...chosen, amount: { value, currency }, holder: decision })]),
  ];
}

function verdict({ layout }: LaidOutRecord, { amount, holder }: ChosenSum, kind: AmountKind): SumChange {
  const { value, currency, evidence = [] } = amount;
  const change = { op: 'sum', anchors: anchorsOf(layout, evidence), value, currency, kind } as const;
  if (!holder) return change;
  const { text, operative, amounts } = valuesOf.decision({
    ...holder,
    amounts: holder.amounts.filter((each) => each === amount),
  });
  const before = { text, operative, amounts: amounts?.map(({ payee: _payee, ...sum }) => sum) };
  return { ...change, decision: anchorsOf(layout, holder.evidence), before };
}

function counted(source: LaidOutRecord, chosen: ChosenSum): SumChange {
  const { item, decision = refusalAround(item, source.record) } = chosen;
  if (decision && !maySpend(decision))
    throw invalid(
      `This sum belongs to the decision ${decision.id}, whose outcome is "${decision.outcome}", so it is not spent. If that decision was adopted, change its outcome first. If another one spends the sum, add it to the amounts of that one.`,
    );
  if (!decision && item.votes.at(-1)?.result === 'fail')
    throw invalid('The vote on this item failed, so the sum is not spent. If it passed, change its result first.');
  return { ...verdict(source, chosen, 'expenditure'), spent: true };
}

/** An item without a decision may have its motion in its parent or its sub-items. */
function refusalAround({ id, parent }: Item, { items }: MinutesRecord): Decision | undefined {
  const near = items.filter((each) => each.id === parent || each.parent === id).flatMap(({ decisions }) => decisions);
  return near.some(maySpend) ? undefined : near.find(({ outcome }) => outcome === 'rejected');
}

function listedSums({ record, layout }: LaidOutRecord): (ChosenSum & { id: string; amount: Amount })[] {
  return record.items.flatMap((item) => [
    ...item.decisions.flatMap((holder) =>
      holder.amounts.map((amount, i) => ({ id: `${holder.id}.m${i + 1}`, amount, item, holder, decision: holder })),
    ),
    ...(item.amounts ?? []).map((amount, i) => {
      const [place] = amount.evidence ?? [];
      return { id: `${item.id}.m${i + 1}`, amount, item, decision: place && decisionOn(place, item, layout.text) };
    }),
  ]);
}

function listedSum(source: LaidOutRecord, id: string): ChosenSum {
  const found = listedSums(source).find((each) => each.id === id);
  if (found) return found;
  throw invalid(`The record has no amount ${JSON.stringify(id)}. The first amount of decision i2.d1 is i2.d1.m1.`);
}

function selectedSum(source: LaidOutRecord, selection: TextSelection, segmented: Segmented): ChosenSum {
  const { record, layout } = source;
  const sums = sumsAt(selectedSpan(layout, selection), segmented);
  const [sum] = sums;
  if (!sum) throw invalid('The selection has no sum that can be read. Edit the decision, and type the amount instead.');
  if (sums.length > 1) throw invalid(`The selection has ${sums.length} sums. Select one at a time.`);
  const listed = listedSums(source);
  const here = listed.filter(({ amount }) => isAt(amount, [sum]));
  const known = here.findLast(({ holder }) => holder && maySpend(holder)) ?? here[0];
  if (known) return known;
  const item = itemAt(sum, record);
  if (!item)
    throw invalid('This sum is in no item. Add a heading above it, or type it among the amounts of a decision.');
  const decision = decisionOn(sum, item, layout.text);
  // An equal sum of the decision is the same money, which the title or the report mentions again.
  const same = listed.find(({ holder, amount }) => holder && holder === decision && amount.value === sum.value);
  return same ?? { amount: { value: sum.value, currency: sum.currency, evidence: [sum] }, item, decision };
}

function itemAt(sum: Span, { items }: MinutesRecord): Item | undefined {
  const holds = (item: Item): boolean =>
    [item, ...item.sections, ...item.decisions].some(({ evidence }) => sharedLength(evidence, [sum]) > 0);
  return items.findLast(holds);
}
