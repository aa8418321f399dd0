// Gives the sums of an item to its decisions: each has those that it prints, and those around it that it may spend.

import { textKey } from '#extractors/annotations/quotes.ts';
import { byStart, hull, itemSpan, sharedLength, united } from '#extractors/annotations/spans.ts';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { isConfirmed, withConfirmed } from '#schemas/confirmation.ts';
import { isDoubtful, modelAmountRule } from '#schemas/decision.ts';
import type { Amount } from '#schemas/record.ts';
import { localCurrency, onlyCurrency } from '../currency.ts';
import { payeeOf, readsAsName, withRankedPayees } from '../payees/payees.ts';
import { periodOf } from '../payees/periods.ts';
import { cite, type Place, passagesOf } from '../place.ts';
import { printedAt } from '../typed.ts';
import { approvesGrants } from './grant-tables.ts';
import { withKind } from './kinds.ts';
import { ownerOf, ownSpans, type Reading, takesReported } from './owners.ts';
import type { Section } from './proposed/features.ts';
import { withProposedKinds } from './proposed/kinds.ts';
import { grandTotals } from './same-money/totals.ts';
import { withCommonOpinions } from './same-sentences.ts';
import { isCounted, isPossible, isReceived, recordFields, type Sum, undecided } from './states.ts';
import { afterSteps } from './steps.ts';
import { type Payee, type PrintedSum, sumsIn } from './sums.ts';
import { rulesOutPayment } from './wording.ts';

/** Given the decisions of each item, returns the sums of each decision. `tables` has their rows from outside the item. */
export function sumsOf(items: readonly (readonly Reading[])[], tables: Tables): Map<Reading, readonly Sum[]> {
  const first = withCommonOpinions(items.flatMap((decisions) => firstStates(decisions, tables)));
  return new Map(first.map(([reading, sums]) => [reading, withRankedPayees(afterSteps(sums, reading), reading)]));
}

type Tables = ReadonlyMap<Reading, readonly PrintedSum[]>;

function firstStates(decisions: readonly Reading[], tables: Tables): [Reading, Sum[]][] {
  const found = new Map(decisions.map((reading): [Reading, Sum[]] => [reading, []]));
  const taken = new Set(tables.values().flatMap((rows) => rows.map(({ start }) => start)));
  for (const neighbours of Map.groupBy(decisions, ({ place }) => place.segment.id).values()) {
    const [first] = neighbours;
    if (!first) continue;
    const { segment, barred } = first.place;
    const claims = neighbours.map((each) => [...ownSpans(each), ...(each.marked ?? [])]);
    const text = united([itemSpan(segment), ...neighbours.flatMap(ownSpans)]);
    const marked = neighbours.flatMap((each) => each.marked ?? []);
    const candidates = [...new Set(neighbours.flatMap(({ place }) => place.candidates ?? []))];
    const scope = { ...first.place, candidates };
    const printed = text.flatMap((span) => sumsIn(span, marked, scope));
    const sums = withProposedKinds(printed, neighbours.flatMap(sectionsOf), first.place);
    const totals =
      neighbours.length > 1
        ? grandTotals(
            sums,
            neighbours.map(({ place }) => hull(place.passages)),
            first.place.segmented,
          )
        : new Set();
    for (const sum of sums) {
      const owners = neighbours.filter((_, i) => sharedLength([sum], claims[i] ?? []) > 0);
      const isInText = owners.length > 0;
      if (taken.has(sum.start) || (!isInText && totals.has(sum))) continue;
      const nearest = isInText || sharedLength([sum], barred) > 0 ? undefined : ownerOf(sum, sums, neighbours);
      if (nearest && (!takesReported(sum, nearest) || (sum.grant && !approvesGrants(nearest)))) continue;
      for (const owner of nearest ? [nearest] : owners)
        found.get(owner)?.push(withKind(withPayee(sum, sums, owner), isInText, owner));
    }
  }
  return Array.from(found, ([reading, sums]) => {
    const table = tables.get(reading) ?? [];
    const rows = table.map((row) => withKind(withPayee(row, table, reading), false, reading));
    return [reading, [...sums, ...rows].sort(byStart)];
  });
}

/** The wording of a decision may stand under no label, or under that of an earlier body's advice. */
function sectionsOf(reading: Reading): Section[] {
  const { passages } = reading.place;
  return ownSpans(reading).map((body) => ({ role: passages.includes(body) ? 'decision' : 'recommendation', body }));
}

function withPayee(sum: PrintedSum, all: readonly PrintedSum[], reading: Reading): PrintedSum {
  return { ...sum, payee: payeeOf(sum, all, reading), period: periodOf(sum, reading.place) };
}

/** A record leaves out repeated mentions, and those sums around a decision that it does not spend. */
export function amountsOf(sums: readonly Sum[], reading: Reading): Amount[] {
  const listed = sums.filter(({ isRepeat, isOwn, state }) => !isRepeat && (isOwn || state !== 'not spent'));
  return listed.map((sum) => amountOf(sum, reading.place));
}

function amountOf(sum: Sum, place: Place): Amount {
  const { value, verbatim, hasSign, period } = sum;
  // Who pays a fee, buys the body's bonds or has lost a tender is no payee.
  const mayBePaid = isPossible(sum) && !isReceived(sum) && !rulesOutPayment(sum.clause, place.segmented);
  const isAnswered = sum.payee?.source === 'model' && sum.coveredBy !== undefined;
  const payee = isCounted(sum) || mayBePaid || isAnswered ? sum.payee : undefined;
  const amount: Amount = {
    value,
    currency: sum.currency ?? (hasSign ? localCurrency(verbatim, place.segmented) : onlyCurrency(place.segmented)),
    verbatim,
    ...recordFields(sum),
    ...(payee && (payee.source === 'model' || readsAsName(payee, place)) && { payee: payeeAt(payee, place) }),
    ...(period && { period }),
    evidence: cite(place, sum, sum.isGiven ? modelAmountRule : 'amount'),
  };
  return sum.isGiven && !isDoubtful(amount) ? withConfirmed(amount, ['kind'], 'model') : amount;
}

function payeeAt(span: Payee, place: Place): NonNullable<Amount['payee']> {
  const name = sliceOf(place.segmented.layout.text, span);
  return { name, evidence: cite(place, span, span.source === 'model' ? 'model-payee' : 'payee') };
}

/**
 * Where a reviewer has typed the text, its sums replace the printed ones. No reader has seen that text, so a new sum
 * has a kind only if it corrects a printed one.
 */
export function withTypedText(amounts: Amount[], { place, operative }: Reading): Amount[] {
  const { layout, lexicon } = place.segmented;
  return [place.decision, ...operative].reduce((all, { text, evidence }) => {
    const passages = passagesOf(layout, evidence);
    if (textKey(passages.map((span) => sliceOf(layout.text, span)).join(' ')) === textKey(text)) return all;
    const printed = all.filter((amount) => sharedLength(amount.evidence ?? [], passages) > 0);
    const sums = moneyIn(text, lexicon);
    const typed = sums.map(({ value, currency, verbatim }, i): Amount => {
      const same = printed.find((amount) => amount.value === value);
      if (same) return same;
      const replaced = all.find((amount) => amount.value === value) ?? (sums.length === printed.length && printed[i]);
      const { kind = 'other', confidence = undecided, payee, period } = replaced || {};
      const cited = cite(place, printedAt(verbatim, place), 'amount');
      return {
        value,
        currency: currency ?? localCurrency(verbatim, place.segmented),
        verbatim,
        kind,
        confidence,
        ...(payee && { payee }),
        ...(period && { period }),
        ...(replaced && isConfirmed(replaced) && { spent: replaced.spent, confirmed: replaced.confirmed }),
        evidence: cited,
      };
    });
    const others = all.filter(
      (amount) => !printed.includes(amount) && !typed.some(({ value }) => value === amount.value),
    );
    return [...new Set([...typed, ...others])];
  }, amounts);
}
