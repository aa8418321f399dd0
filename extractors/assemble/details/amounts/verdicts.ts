// Applies what a person has said about single sums. Nothing else in the record changes with them.

import { firstOffset, lastHeadingAt, sharedLength, withinLine } from '#extractors/annotations/spans.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { figuresIn, type Money, moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { assumedCurrency } from '#extractors/parse/amounts/shared-signs.ts';
import { overlaps, placedIn, type Span } from '#extractors/text/span.ts';
import { isConfirmed, withConfirmed } from '#schemas/confirmation.ts';
import type { Amount, AmountKind, Decision, Item } from '#schemas/record.ts';
import { localCurrency, onlyCurrency } from '../currency.ts';
import { isAt, wordingOf } from './places.ts';

/** A stored verdict whose anchors are resolved. */
export interface SumVerdict {
  /** The number of its correction. */
  readonly correction: number;
  /** Empty if the sum is typed, and printed nowhere. */
  readonly passages: readonly Span[];
  /** The text of the decision that listed the sum, if one did. */
  readonly decision: readonly Span[];
  readonly value: number;
  readonly kind: AmountKind;
  readonly spent?: true | undefined;
}

/** The `rule` in the evidence of a sum that is listed only because of a verdict. */
const addedAmountRule = 'correction-amount';

/** Characters on either side of a selection in which its sum is looked for. */
const sumReach = 400;

/** The sums that a span touches: "1,2" selects "1,2 mio. kr.". A bare figure is one only if there is no other. */
export function sumsAt(span: Span, { layout, lexicon }: Segmented): Money[] {
  const line = withinLine(layout.text, span, sumReach);
  const [sums = []] = [moneyIn, figuresIn]
    .map((find) =>
      find(layout.text.slice(line.start, line.end), lexicon).map((sum) => ({ ...sum, ...placedIn(sum, line) })),
    )
    .map((all) => all.filter((sum) => overlaps(sum, span)))
    .filter(({ length }) => length > 0);
  return sums;
}

/** Without those that a later one replaces. Two decisions that share a printed sum can each have a verdict on it. */
export function latestVerdicts<Own extends SumVerdict>(verdicts: readonly Own[]): Own[] {
  const replaces = (later: SumVerdict, earlier: SumVerdict): boolean =>
    sharedLength(later.passages, earlier.passages) > 0 &&
    (later.decision.length * earlier.decision.length === 0 || sharedLength(later.decision, earlier.decision) > 0);
  return verdicts.filter((verdict, i) => !verdicts.slice(i + 1).some((later) => replaces(later, verdict)));
}

/** The amounts of a decision that a verdict is about. Its place decides, so that it outlasts a corrected digit. */
function meantBy({ passages, value }: SumVerdict, amounts: readonly Amount[]): Amount[] {
  const placed = amounts.filter((amount) => passages.length === 0 || isAt(amount, passages));
  const equal = placed.filter((amount) => amount.value === value);
  return equal.length > 0 || passages.length === 0 ? equal : placed;
}

function judged({ spent: _spent, ...amount }: Amount, { kind, spent }: SumVerdict): Amount {
  return withConfirmed({ ...amount, kind, confidence: 1, ...(spent && { spent }) }, ['kind'], 'correction');
}

/** `typedIn` is the number of the latest correction that gave the whole list. Its kinds overrule earlier verdicts. */
export function withVerdicts(amounts: readonly Amount[], verdicts: readonly SumVerdict[], typedIn = 0): Amount[] {
  return verdicts.reduce(
    (all, verdict) => {
      const meant = meantBy(verdict, all).filter(
        (amount) => verdict.correction > typedIn || amount.kind === verdict.kind || !isConfirmed(amount),
      );
      return all.map((amount) => (meant.includes(amount) ? judged(amount, verdict) : amount));
    },
    [...amounts],
  );
}

/** Those that can be about one decision. If the decision of a verdict is gone, any other may have its sum now. */
export function verdictsOn(decision: Decision, verdicts: readonly SumVerdict[], items: readonly Item[]): SumVerdict[] {
  const isNamedBy = (verdict: SumVerdict) => (each: Decision) => sharedLength(each.evidence, verdict.decision) > 0;
  return verdicts.filter(
    (verdict) =>
      isNamedBy(verdict)(decision) ||
      (verdict.passages.length > 0 && !items.some(({ decisions }) => decisions.some(isNamedBy(verdict)))),
  );
}

/** These say nothing about whether money is spent, if another decision of the item does. */
const passing: readonly Decision['outcome'][] = ['recommended', 'referred', 'returned', 'no-decision'];

/**
 * The decision on which it depends whether a sum of the item is spent: the one that prints it, or else the one in its
 * paragraph, or else the next, since a report or a list leads to its motion.
 */
export function decisionOn(sum: Span, { decisions }: Item, text: string): Decision | undefined {
  const holder = decisions.findLast((decision) => sharedLength(wordingOf(decision), [sum]) > 0);
  if (holder) return holder;
  const deciding = decisions.filter(({ outcome }) => outcome !== 'noted');
  const final = deciding.filter(({ outcome }) => !passing.includes(outcome));
  const rivals = final.length > 0 ? final : deciding;
  const before = rivals.findLast(({ evidence }) => firstOffset(evidence) < sum.start);
  const next = rivals.find(({ evidence }) => firstOffset(evidence) > sum.start);
  if (!before || !next) return before ?? next;
  const isJoined = (from: number, to: number): boolean => !text.slice(from, to).includes('\n');
  const endsParagraph =
    isJoined(before.evidence.at(-1)?.end ?? 0, sum.start) && !isJoined(sum.end, firstOffset(next.evidence));
  return endsParagraph ? before : next;
}

/**
 * Lists the sums with a verdict that no decision has. A counted one joins the decision that it depends on, and any other
 * stays with its item. `typedIn` is as above, by the id of the decision.
 */
export function withUnlistedSums(
  items: readonly Item[],
  verdicts: readonly SumVerdict[],
  typedIn: ReadonlyMap<string, number>,
  segmented: Segmented,
): Item[] {
  const add = (all: Item[], verdict: SumVerdict): Item[] => {
    const [sum] = verdict.passages.flatMap((span) => sumsAt(span, segmented));
    const decisions = all.flatMap((item) => item.decisions);
    const own = decisions.filter((decision) => verdictsOn(decision, [verdict], all).length > 0);
    const isRetyped = (decision: Decision): boolean =>
      isConfirmed(decision, ['text', 'operative']) &&
      sharedLength(wordingOf(decision), verdict.passages) > 0 &&
      verdict.decision.length > 0;
    if (!sum || own.some((each) => each.amounts.some((amount) => isAt(amount, [sum])) || isRetyped(each))) return all;
    const named = verdict.decision.length > 0 && own.length === 1 ? own[0] : undefined;
    const item =
      all.find((each) => named && each.decisions.includes(named)) ?? all[lastHeadingAt(segmented, sum.start)];
    if (!item) return all;
    const owner = verdict.spent && (named ?? decisionOn(sum, item, segmented.layout.text));
    if (owner && (typedIn.get(owner.id) ?? 0) > verdict.correction) return all;
    const amount = judged(amountOf(sum, segmented), verdict);
    const { amounts: listed = [], ...rest } = item;
    const amounts = [...listed.filter((each) => !isAt(each, [sum])), ...(owner ? [] : [amount])].sort(byPlace);
    const changed = {
      ...rest,
      decisions: item.decisions.map((each) =>
        each === owner ? { ...each, amounts: [...each.amounts, amount] } : each,
      ),
      ...(amounts.length > 0 && { amounts }),
    };
    return all.map((each) => (each === item ? changed : each));
  };
  return verdicts.reduce(add, [...items]);
}

const byPlace = (one: Amount, other: Amount): number =>
  firstOffset(one.evidence ?? []) - firstOffset(other.evidence ?? []);

function amountOf({ value, currency, verbatim, ...span }: Money, segmented: Segmented): Amount {
  return {
    value,
    currency: currency ?? assumedCurrency(verbatim, onlyCurrency(segmented)) ?? localCurrency(verbatim, segmented),
    verbatim,
    evidence: evidenceOf(segmented.layout, span, addedAmountRule),
  };
}
