// Compares each sum with the few earlier ones that share a key with it, so that the work grows with the number of sums.
//
//   12 March   Resolved to accept the quotation of Ek Roofing of £1,500 plus VAT for the hall roof.
//    9 April   1043  Ek Roofing  Hall roof  £1,800.00
import { is, type Words } from '#extractors/assemble/same/claim.ts';
import { type Comparison, compare, contractDays, reasons } from '#extractors/assemble/same/compare.ts';
import { type Exclusion, type Grant, type LeftOut, maxCandidates, relationOf } from './amounts.ts';

export interface Repeats {
  readonly leftOut: Map<string, LeftOut>;
  /** By id, the sum that a person may say is other money: the one that covers it, or an earlier one that may. */
  readonly partners: Map<string, Grant>;
}

/** The earlier sum that fits a later one best. */
export interface Match extends Comparison {
  readonly earlier: Grant;
}

type Reason = Comparison['reason'];

/** These follow from the structure of the minutes, so they hold even for a sum that a person has counted. */
const exclusions: Partial<Record<Reason, Exclusion>> = {
  printedOnce: 'another decision of the item states it',
  budget: 'another decision of the item states it',
  statedAgain: 'another decision of the item states it',
  laterMeeting: 'a later meeting grants the same sum in this case',
  laterBody: 'a later meeting grants the same sum in this case',
  replacement: 'undecided',
};
const openParts: readonly Reason[] = ['possiblePart', 'relatedPayment'];
const parts: readonly Reason[] = ['lastPart', 'partOfWork', 'part', ...openParts];
const payments: readonly Reason[] = ['payment', 'paymentWithTax', ...parts];

const rootsOf = (words: Words): string[] => words.map((word) => `word ${word.slice(0, 4)}`);

function equalKeys({ claim: { cents, payee, purpose }, item, offset, payeeId }: Grant): string[] {
  const shared = [item.id, item.caseId, item.title, `${item.meeting} ${offset}`, payeeId, payee[0], [payee, purpose]];
  return [`${cents}`, ...shared.flatMap((key) => (key ? `${cents} ${key}` : []))];
}

type Worded = Pick<Grant, 'claim' | 'payeeId'>;

/** An award is also found by its payee and its words, for the sums that pay or replace it. */
const awardKeys = ({ claim, payeeId }: Worded): string[] =>
  is(claim, 'row') ? [] : [...rootsOf([...claim.payee, ...claim.topic]), ...payeeKeys(payeeId)];

const payeeKeys = (payeeId: string | null): string[] => (payeeId === null ? [] : [`payee ${payeeId}`]);

function awardsSought({ claim, payeeId }: Worded): string[] {
  const isPaid = is(claim, 'payment') || is(claim, 'part');
  const isByTopic = is(claim, 'replacement') || (isPaid && claim.payee.length === 0);
  const words = [...(isPaid ? claim.payee : []), ...(isByTopic ? claim.topic : [])];
  return [...claim.replaces.map(String), ...rootsOf(words), ...payeeKeys(payeeId)];
}

const keysOf = (grant: Grant): string[] => [...new Set([...equalKeys(grant), ...awardKeys(grant)])];

const soughtBy = (grant: Grant): string[] => [...equalKeys(grant), ...awardsSought(grant)];

/** A sum is compared only with those that hold a key which it seeks. */
export const wideKeysOf = (sum: Worded): Record<'held' | 'sought', string[]> => ({
  held: [`${sum.claim.cents}`, ...awardKeys(sum)],
  sought: [`${sum.claim.cents}`, ...awardsSought(sum)],
});

/**
 * Takes the sums of one organization and currency, in order of time. One that is not counted can only replace another.
 * `matchOf` returns what `find` does, or what it did before.
 */
export function addRepeats(
  grants: readonly Grant[],
  { leftOut, partners }: Repeats,
  matchOf: (later: Grant, find: () => Match | undefined) => Match | undefined,
): void {
  const index = new Map<string, Grant[]>();
  const order = new Map<Grant, number>();
  const paid = new Map<Grant, { cents: number; unsure: Grant[] }>();
  const latest = (key: string, { item: { day } }: Grant): Grant[] => {
    const [list, found]: [Grant[], Grant[]] = [index.get(key) ?? [], []];
    for (let at = list.length - 1, each = list[at]; each && found.length < maxCandidates; each = list[--at]) {
      if (day !== null && day - (each.item.day ?? -Infinity) > contractDays) break;
      if (leftOut.has(each.id)) list.splice(at, 1);
      else found.push(each);
    }
    return found;
  };
  const join = (dropped: Grant, kept: Grant, reason: Reason): void => {
    const exclusion = exclusions[reason];
    if (exclusion) leftOut.set(dropped.id, { reason: exclusion, by: exclusion === 'undecided' ? undefined : kept });
    else if (!dropped.isSpent) {
      const isLater = Number(kept.item.day) > Number(dropped.item.day);
      leftOut.set(dropped.id, { reason: exclusions[isLater ? 'laterMeeting' : 'statedAgain'] as Exclusion, by: kept });
      partners.set(dropped.id, kept);
    } else if (!kept.isSpent && !parts.includes(reason)) join(kept, dropped, reason);
  };
  const bestFor = (later: Grant): Match | undefined =>
    [...new Set(soughtBy(later).flatMap((key) => latest(key, later)))]
      .filter(({ decision }) => decision !== later.decision)
      .map((earlier) => {
        const relation = { ...relationOf(earlier, later), paid: paid.get(earlier)?.cents ?? 0 };
        return { earlier, ...compare(earlier.claim, later.claim, relation) };
      })
      .filter(({ verdict, reason }) =>
        later.isCounted ? verdict !== 'different' || parts.includes(reason) : reason === 'replacement',
      )
      // A payment belongs to the latest award that fits it.
      .sort((a, b) => rankOf(a) - rankOf(b) || Number(order.get(b.earlier)) - Number(order.get(a.earlier)))[0];
  for (const later of withRowsLast(grants)) {
    const best = matchOf(later, () => bestFor(later));
    if (best) {
      const { earlier, verdict, reason, keeps } = best;
      const { cents = 0, unsure = [] } = paid.get(earlier) ?? {};
      if (payments.includes(reason)) paid.set(earlier, { cents: cents + later.claim.cents, unsure });
      if (openParts.includes(reason)) unsure.push(later);
      if (reason === 'lastPart') for (const part of unsure.splice(0)) join(part, earlier, reason);
      if (keeps === 'first') join(later, earlier, reason);
      else if (keeps) join(earlier, later, reason);
      else if (verdict === 'unsure' && !later.isSpent) partners.set(later.id, earlier);
    }
    if (!later.isCounted || leftOut.has(later.id)) continue;
    order.set(later, order.size);
    for (const key of keysOf(later)) if (!index.get(key)?.push(later)) index.set(key, [later]);
  }
}

const rankOf = ({ verdict, reason }: Comparison): number =>
  (reasons as readonly Reason[]).indexOf(reason) + (verdict === 'same' ? 0 : reasons.length);

/** A list of payments may stand before the award that it pays in the same meeting. */
function withRowsLast(grants: readonly Grant[]): Grant[] {
  const meetings = [...Map.groupBy(grants, ({ item }) => item.meeting).values()];
  return meetings.flatMap((own) => own.sort((a, b) => Number(is(a.claim, 'row')) - Number(is(b.claim, 'row'))));
}
