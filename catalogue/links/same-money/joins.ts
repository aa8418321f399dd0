// Joins the sums that are the same money for one payee, and pairs those that may be.
//
//   12 March   Resolved to accept the quotation of Ek Roofing of £1,500 plus VAT for the hall roof.
//    9 April   1043  Ek Roofing  Hall roof  £1,800.00
import { lexiconFor } from '../../../extractors/languages/languages.ts';
import { restates } from '../../../extractors/parse/decisions/restatement.ts';
import { fold } from '../../../extractors/text/folding.ts';
import { sharedTerms, termsOf } from '../../facets/terms.ts';
import type { Grant } from '../amounts.ts';
import { rules } from '../rules.ts';
import {
  differInPurpose,
  haveOnePayee,
  type Statement,
  sharePurpose,
  speaksOfPaying,
  stateOtherPurposes,
} from './statements.ts';

export interface SameMoney {
  /** For each sum that is left out, the one that counts instead. */
  readonly covered: Map<Grant, Grant>;
  /** For a sum that counts, an earlier one that counts too and may be the same money. */
  readonly doubtful: Map<Grant, Grant>;
}

/** Days within which awarded work is paid or accepted. */
const contractDays = 800;

/** The usual rates of VAT in percent, present and former. */
const taxRates = [5, 6, 7, 10, 12, 13, 14, 15, 16, 17.5, 18, 19, 20, 21, 22, 23, 24, 25, 25.5];

const centsOf = ({ value }: Grant): number => Math.round(100 * value);

/** In cents. The tax may be rounded either way. */
const withTax = (award: Grant): number[] =>
  taxRates.flatMap((rate) => {
    const gross = (centsOf(award) * (100 + rate)) / 100;
    return [...new Set([Math.floor(gross), Math.ceil(gross)])];
  });

/** Takes the counted sums of one organization and currency, in order of time. */
export function sameMoneyAmong(grants: readonly Grant[], read: (grant: Grant) => Statement): SameMoney {
  const found: SameMoney = { covered: new Map(), doubtful: new Map() };
  const order = new Map(grants.map((grant, at) => [grant, at]));
  const byCents = Map.groupBy(grants, centsOf);
  const byPayee = Map.groupBy(grants, ({ payeeId }) => payeeId);
  const byFirstWord = Map.groupBy(grants, ({ payee, item }) => termsOf(payee ?? '', item.language)[0]?.stem);
  const joined = new Set<Grant>();
  /** Those after the award that are still free. A list of payments may also stand before it in its meeting. */
  const after = (award: Grant, others: readonly Grant[] = []): Statement[] =>
    others
      .filter((other) => other.decision !== award.decision && !joined.has(other) && !found.covered.has(other))
      .filter((other) => daysBetween(award, other) <= contractDays)
      .sort((a, b) => Number(order.get(a)) - Number(order.get(b)))
      .map(read)
      .filter((other) => other.isRow || Number(order.get(other.grant)) > Number(order.get(award)))
      .filter((other) => haveOnePayee(read(award), other));
  /** A sum that a person has counted is never the one that is left out. */
  const join = (leftOut: Grant, kept: Grant, maySwap = true): void => {
    if (!leftOut.isSpent) found.covered.set(leftOut, kept);
    else if (!kept.isSpent && maySwap) found.covered.set(kept, leftOut);
  };
  const stated = grants.filter((grant) => grant.value > 0 && !(grant.isApart && speaksOfPaying(grant)));
  for (const grant of stated)
    for (const later of found.covered.has(grant) ? [] : after(grant, byCents.get(centsOf(grant)))) {
      const earlier = read(grant);
      if (earlier.isRow || later.isRow) continue;
      const isMotion = later.grant.item === grant.item && later.grant.isVoted && !grant.isVoted;
      if (isRepeat(earlier, later)) isMotion ? join(grant, later.grant) : join(later.grant, grant);
      else if (daysBetween(grant, later.grant) <= rules.proposalDays && !later.says('recurring'))
        found.doubtful.set(later.grant, grant);
    }
  // A payment belongs to the latest award that fits it.
  const open = stated.filter((grant) => !found.covered.has(grant)).reverse();
  for (const grant of open) {
    const fitting = [centsOf(grant), ...withTax(grant)].flatMap((cents) => byCents.get(cents) ?? []);
    const others = after(grant, fitting).filter(({ isPayment }) => isPayment);
    if (others.length === 0 || read(grant).isRow || joined.has(grant)) continue;
    const sure = others.filter((payment) => paysInFull(read(grant), payment));
    const { grant: payment } = sure.find((each) => each.grant.value === grant.value) ?? sure[0] ?? {};
    if (!payment) {
      const unsure = others.find((each) => daysBetween(grant, each.grant) <= rules.proposalDays);
      if (unsure && !unsure.says('recurring')) found.doubtful.set(unsure.grant, grant);
      continue;
    }
    joined.add(grant).add(payment);
    // The payment is what was really spent. In the same meeting, the award has the better wording for it.
    if (payment.item.meeting === grant.item.meeting && payment.value === grant.value) join(payment, grant);
    else join(grant, payment);
  }
  for (const grant of open.filter((each) => !joined.has(each) && each.period !== 'month' && read(each).isAward)) {
    const named = [...read(grant).stems].flatMap((stem) => byFirstWord.get(stem) ?? []);
    const own = new Set([...named, ...((grant.payeeId !== null && byPayee.get(grant.payeeId)) || [])]);
    const smaller = [...own].filter(({ value }) => value > 0 && value < grant.value);
    const others = after(grant, smaller).filter((each) => each.isPayment || each.isPart);
    const parts = partsOf(read(grant), others);
    for (const other of others)
      if (parts.includes(other)) {
        joined.add(other.grant);
        join(other.grant, grant, false);
      } else if (parts.length === 0 && mayBePart(read(grant), other)) found.doubtful.set(other.grant, grant);
  }
  return found;
}

/** Infinite unless the second is in the same meeting, or is known to be in a later one. */
function daysBetween({ item }: Grant, { item: later }: Grant): number {
  if (item.meeting === later.meeting) return 0;
  if (item.scope === null || item.day === null || later.day === null || later.day < item.day) return Infinity;
  return later.day - item.day;
}

/** The same sum is stated again under its item, or when the award is ratified, signed or finally accepted. */
function isRepeat(earlier: Statement, later: Statement): boolean {
  const [one, other] = [earlier.grant, later.grant];
  if (isFurther(earlier, later)) return false;
  if (one.item === other.item) {
    if (one.isVoted !== other.isVoted) return true;
    if (!one.isVoted) return !areParallel(one, other) && !stateOtherPurposes(earlier, later);
    // Of two motions, the second must repeat the first or carry it out.
    if (restates(one.wording, other.wording, lexiconFor(one.item.language))) return true;
    return (later.isPayment && !earlier.isPayment) || (later.says('confirming') && !earlier.says('confirming'));
  }
  if (!earlier.isAward) return false;
  if (later.says('completing') && !earlier.says('completing')) return true;
  if (!later.says('confirming') || daysBetween(one, other) > rules.proposalDays) return false;
  if (figuresOf(one) && figuresOf(other) && figuresOf(one) !== figuresOf(other)) return false;
  if (stateOtherPurposes(earlier, later)) return false;
  // Many awards also say who is to sign, so two such decisions may be two contracts.
  return !earlier.says('confirming') || sharedTerms(one.item.title, other.item.title, one.item.language) === 1;
}

const isFurther = (earlier: Statement, later: Statement): boolean => later.says('further') && !earlier.says('further');

const figuresOf = ({ item }: Grant): string | undefined => item.title.match(/\d{1,12}/gu)?.join();

/** Two grants begin alike: "Resolved to buy a bench from Ek for £90. Resolved to buy a table from Ek for £90." */
function areParallel(one: Grant, other: Grant): boolean {
  const leadOf = ({ wording, payee }: Grant): string[] =>
    fold(
      wording
        .slice(0, Math.max(0, wording.indexOf(payee ?? '')) || undefined)
        .split(/\d/u, 1)
        .join(),
    ).split(' ');
  const [lead, otherLead] = [leadOf(one), leadOf(other)];
  const differing = lead.findIndex((word, at) => word !== otherLead[at]);
  return differing < 0 || 2 * differing >= Math.min(lead.length, otherLead.length);
}

function paysInFull(award: Statement, payment: Statement): boolean {
  const days = daysBetween(award.grant, payment.grant);
  const isSameMeeting = award.grant.item.meeting === payment.grant.item.meeting;
  if (!award.isAward && !(isSameMeeting && payment.isRow)) return false;
  if (!payment.isRow && payment.isAward && !sharePurpose(award, payment)) return false;
  if (isFurther(award, payment) && !payment.isPart) return false;
  const isEqual = payment.grant.value === award.grant.value;
  // One instalment may be larger than another by a rate of tax.
  if (!isEqual && award.isPart && payment.isPart && !award.says('awards')) return false;
  // A sum with cents seldom fits by chance.
  const hasCents = centsOf(payment.grant) % 100 !== 0;
  if (days > rules.proposalDays) return (isEqual || hasCents || award.says('tax')) && sharePurpose(award, payment);
  if (hasCents) return true;
  // A sentence that only approves a bill has no other purpose, even if its title is "Finance".
  const isBill = !payment.isRow && payment.statedPurpose.size === 0 && !payment.says('recurring');
  const fits = isBill || !differInPurpose(award, payment);
  if (isEqual) return fits || (payment.isRow && payment.says('awards'));
  return sharePurpose(award, payment) || (fits && award.says('tax'));
}

/** The payments that add up to the award. Until they do, those that are called a part of it. */
function partsOf(award: Statement, payments: readonly Statement[]): Statement[] {
  const wholes = [centsOf(award.grant), ...withTax(award.grant)];
  const fitting = payments.filter((each) => !differInPurpose(award, each));
  const named = payments.filter((each) => each.isPart);
  const runs = [fitting, named].map((run) => {
    let paid = 0;
    return run.map((payment) => {
      paid += centsOf(payment.grant);
      return { payment, paid };
    });
  });
  for (const run of runs) {
    const isWhole = (paid: number): boolean => paid === wholes[0] || (award.says('tax') && wholes.includes(paid));
    const last = run.findIndex(({ paid }) => isWhole(paid));
    const [first] = run.map(({ payment }) => payment);
    // Small bills add up to a round sum by chance, sooner or later.
    const isLikely = first && (first.isPart || daysBetween(award.grant, first.grant) <= rules.proposalDays);
    if (last > 0 && isLikely) return run.slice(0, last + 1).map(({ payment }) => payment);
  }
  const limit = Math.max(...wholes);
  return (runs[1] ?? []).flatMap(({ payment, paid }) => (paid <= limit && fitting.includes(payment) ? payment : []));
}

function mayBePart(award: Statement, payment: Statement): boolean {
  const isSoon = daysBetween(award.grant, payment.grant) <= rules.proposalDays;
  if (payment.isPart) return isSoon || sharePurpose(award, payment);
  const isForIt = payment.purpose.size > 0 && payment.purpose.isSubsetOf(award.stems);
  return isSoon && isForIt && !payment.says('recurring');
}
