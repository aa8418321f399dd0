// Decides whether two sums or motions are the same thing. The first row of the table that fits gives the answer.
import { areAmong, type Claim, is, overlap, sharedPart, type Trait, type Words, without } from './claim.ts';
import { inDecision, maxWithTax } from './in-decision.ts';
import { type Answer, different, first, type Pair, type Relation, second, unsure } from './pair.ts';

export interface Comparison extends Answer {
  readonly reason: keyof typeof table | 'nothingShared';
}

/** Days that one proposal takes through its committees and readings. A later grant of the same sum is a new one. */
export const proposalDays = 180;
/** Days within which awarded work is paid or accepted. Sums that lie further apart are always different. */
export const contractDays = 800;
/** The usual rates of VAT in percent, present and former. */
const taxRates = [5, 6, 7, 10, 12, 13, 14, 15, 16, 17.5, 18, 19, 20, 21, 22, 23, 24, 25, 25.5];
/** The share of the shorter wording that a report has in common with the motion that it describes. */
const sameGrant = 0.8;
/** The same for a purchase and the one that replaces it, and the highest factor between their prices. */
const samePurchase = 0.4;
const priceChange = 1.5;
/** Words that two wordings must share. With fewer, "the minutes" would restate any motion on minutes. */
const minShared = 2;
/** The share of the longer wording that the shorter must have, unless they state the same sum or number. */
const minCoverage = 0.4;

const table = {
  printedOnce: (p) => p.within === 'print' && second,
  otherPayee: (p) => haveOtherPayees(p) && !isReplaced(p) && different,
  // "for the summer camp" and "for the winter camp" share a word, as two wordings of one purpose do.
  otherPurpose: (p) =>
    haveOtherPurposes(p) && (p.isEqual && mayRepeat(p) && overlap(p.a.purpose, p.b.purpose) ? unsure : different),

  // The sums of one decision, which the later rows do not concern.
  ...inDecision,

  // A motion, and the words that follow it.
  restatement: (p) => p.within === 'motion' && (restates(p) ? second : different),

  // A matter that returns.
  laterReading: (p) => p.isEqual && p.link === 'reading' && second,
  laterBody: (p) => p.isEqual && p.link === 'body' && second,
  laterMeeting: (p) => p.isEqual && p.link === 'case' && !is(p.a, 'bills') && second,
  replacement: (p) => isReplaced(p) && second,

  // Equal sums in one meeting.
  budget: (p) => isInMeeting(p) && p.isEqual && onlyOne(p, 'budget') && (is(p.a, 'budget') ? second : first),
  twoRows: (p) => (both(p, 'row') || (isInMeeting(p) && both(p, 'apart'))) && different,
  further: (p) => p.isEqual && becomes(p, 'further') && !is(p.b, 'part') && (mayRepeat(p) ? unsure : different),
  statedAgain: (p) => p.isEqual && (p.within === 'nested' || (p.within === 'item' && isStatedAgain(p))) && fuller(p),
  repeatedInItem: (p) => p.isEqual && p.within === 'item' && isRepeatedInItem(p) && voted(p),

  // An award, and what becomes of it. The payment is what was really spent, but in one meeting the award says more.
  confirmation: (p) => p.isEqual && isConfirmed(p) && first,
  payment: (p) => p.isEqual && paysInFull(p) && (isInMeeting(p) || (p.paid > 0 && is(p.b, 'part')) ? first : second),
  paymentWithTax: (p) => isWithTax(p.a.cents, p.b.cents) && paysInFull(p) && second,
  lastPart: (p) => p.paid > 0 && isWhole(p.a, p.paid + p.b.cents) && fitsAward(p) && !isNewAward(p.b) && first,
  partOfWork: (p) => isNamedPart(p) && overlap(p.b.topic, p.a.topic) && first,
  part: (p) => isNamedPart(p) && !(is(p.b, 'row') && isForOtherWork(p)) && first,

  rareFigure: (p) => isInMeeting(p) && p.isEqual && isRare(p.a) && (areTwoMatters(p) ? unsure : voted(p)),
  samePrice: (p) => (p.isEqual || (is(p.b, 'payment') && isWithTax(p.a.cents, p.b.cents))) && mayRepeat(p) && unsure,
  // These two become parts if the payments add up to the award.
  possiblePart: (p) => mayBePart(p) && (is(p.b, 'part') || areAmong(p.b.topic, p.a.words, p.a.title)) && unsure,
  relatedPayment: (p) => mayBePart(p) && !isForOtherWork(p) && different,
} satisfies Record<string, (pair: Pair) => Answer | false>;

export const reasons = Object.keys(table) as readonly (keyof typeof table)[];

/** `a` is printed or decided before `b`, unless they have a tie. */
export function compare(a: Claim, b: Claim, relation: Relation): Comparison {
  const { within, link, tie, days = 0, paid = 0, hasOnePayee = false } = relation;
  const pair = { a, b, within, link, tie, days, paid, hasOnePayee, isEqual: a.cents === b.cents };
  for (const reason of reasons) {
    const answer = table[reason](pair);
    if (answer) return { ...answer, reason };
  }
  return { verdict: 'different', reason: 'nothingShared' };
}

const both = ({ a, b }: Pair, trait: Trait): boolean => is(a, trait) && is(b, trait);
const onlyOne = ({ a, b }: Pair, trait: Trait): boolean => is(a, trait) !== is(b, trait);
const becomes = ({ a, b }: Pair, trait: Trait): boolean => !is(a, trait) && is(b, trait);
const voted = (p: Pair): Answer => (becomes(p, 'voted') ? second : first);
const fuller = (p: Pair): Answer =>
  p.within === 'item' && !is(p.b, 'voted') && !onlyOne(p, 'operative') && p.b.wording.length < p.a.wording.length
    ? first
    : second;
const isInMeeting = ({ within }: Pair): boolean => within !== 'archive';
const isSoon = ({ days }: Pair): boolean => days <= proposalDays;

/** Within one item, a paragraph may hold both claims. */
const ownWords = ({ within }: Pair, claim: Claim): Words =>
  within === 'item' && !is(claim, 'apart') ? claim.wording : claim.words;

/** One name may be a short form of the other, or be misread from words that both print. */
function haveOtherPayees(p: Pair): boolean {
  const { a, b } = p;
  if (p.hasOnePayee || a.payee.length === 0 || b.payee.length === 0) return false;
  const isNamed = ({ payee }: Claim, other: Claim): boolean => areAmong(payee, other.payee, ownWords(p, other));
  return !isNamed(a, b) && !isNamed(b, a);
}

/** One of them may have no payee, if it prints the other's name in full. */
function haveOnePayee({ a, b, hasOnePayee }: Pair): boolean {
  if (hasOnePayee || areAmong(b.payee, a.words, a.title)) return true;
  return (a.payee.length > 1 || b.payee.length === 0) && areAmong(a.payee, b.words, b.title);
}

/** Each states a purpose with a word that the other lacks. A wording may gain or lose words, but not exchange one. */
function haveOtherPurposes(p: Pair): boolean {
  const { a, b } = p;
  if (a.purpose.length === 0 || b.purpose.length === 0 || onlyOne(p, 'budget') || isReplaced(p)) return false;
  const isApart = p.within === 'archive' || p.within === 'meeting';
  // A bill or a later step has its own words for the work.
  if (p.link !== undefined || (isApart && (becomes(p, 'payment') || is(b, 'part') || becomes(p, 'completion'))))
    return !overlap(b.purpose, a.words, a.title, a.background) && !overlap(a.purpose, b.words, b.title);
  const hasOwnWord = ({ purpose }: Claim, other: Claim): boolean =>
    !areAmong(purpose, other.purpose, other.payee, ownWords(p, other), isApart ? other.title : []);
  // A recipient that is not known as a payee opens the purpose: "£200 to the choir for a piano".
  const namesOther = (named: Claim, other: Claim): boolean =>
    named.payee.length > 0 &&
    other.payee.length === 0 &&
    !overlap(named.payee, other.purpose, ownWords(p, other)) &&
    hasOwnWord({ ...other, purpose: other.purpose.slice(0, 1) }, named);
  return (hasOwnWord(a, b) && hasOwnWord(b, a)) || (!isApart && (namesOther(a, b) || namesOther(b, a)));
}

/** All that one wording says about the matter is in the other. A single other name or number makes it another matter. */
function restates({ a, b }: Pair): boolean {
  const [few, many] = a.wording.length <= b.wording.length ? [a.wording, b.wording] : [b.wording, a.wording];
  const own = few.filter((word) => !many.includes(word));
  const isAlike = few.length - own.length >= Math.max(minShared, few.length / 2);
  if (is(b, 'resolution') && isAlike && !own.some((word) => /^\d/u.test(word))) return true;
  const hasNumber = few.some((word) => /^\d{3}/u.test(word));
  return few.length >= minShared && own.length === 0 && (hasNumber || few.length >= minCoverage * many.length);
}

/** "Ek cannot supply the mower that was approved at £5,000. Resolved to buy it from Lund for £5,400." */
function isReplaced(p: Pair): boolean {
  const { a, b } = p;
  const isOfMatter = p.within === 'item' || p.link === 'case' || p.link === 'title';
  if (!b.replaces.includes(a.cents) && !(is(b, 'replacement') && isOfMatter)) return false;
  if (!isSoon(p) || is(a, 'apart') || is(b, 'apart') || is(b, 'further')) return false;
  const factor = Math.max(a.cents / b.cents, b.cents / a.cents);
  return factor <= priceChange && sharedPart(a.wording, b.wording) >= samePurchase;
}

const mayRepeat = (p: Pair): boolean => isSoon(p) && !is(p.a, 'row') && !is(p.b, 'recurring') && haveOnePayee(p);

/** A proposal and its decision, a spoken motion and the clerk's summary, or a report and the motion that follows. */
function isStatedAgain(p: Pair): boolean {
  const { a, b } = p;
  if (onlyOne(p, 'operative') || (is(a, 'titled') && onlyOne(p, 'apart'))) return true;
  if (!is(b, 'row') && a.wording.join() === b.wording.join()) return true;
  if (both(p, 'voted')) return false;
  return restates(p) || (onlyOne(p, 'voted') && sharedPart(a.wording, b.wording) >= sameGrant);
}

/** Of two motions, the second must repeat the first or carry it out. */
function isRepeatedInItem(p: Pair): boolean {
  if (is(p.b, 'row') || !haveOnePayee(p)) return false;
  return !both(p, 'voted') || restates(p) || becomes(p, 'payment') || becomes(p, 'confirmation');
}

/** The award is ratified, signed or finally accepted. */
function isConfirmed(p: Pair): boolean {
  const { a, b } = p;
  if (p.within === 'item' || p.days > contractDays || !is(a, 'award') || is(b, 'row') || !haveOnePayee(p)) return false;
  if (becomes(p, 'completion')) return true;
  const [own, others] = [a, b].map(({ title }) => title.filter((word) => /^\d/u.test(word)).join());
  if (!is(b, 'confirmation') || !isSoon(p) || (own && others && own !== others)) return false;
  // Many awards also say who is to sign, so two such decisions may be two contracts.
  return !is(a, 'confirmation') || sharedPart(a.title, b.title) === 1;
}

/** The tax may be rounded either way. */
const isWithTax = (net: number, gross: number): boolean =>
  gross > net && taxRates.some((rate) => Math.abs((net * (100 + rate)) / 100 - gross) < 1);

const isWhole = (award: Claim, cents: number): boolean =>
  cents === award.cents || (is(award, 'tax') && isWithTax(award.cents, cents));

/** The second says what it is for, and the first has none of those words. */
const isForOtherWork = ({ a, b }: Pair): boolean =>
  a.topic.length > 0 && b.topic.length > 0 && !overlap(b.topic, a.words, a.title, a.background);

function paysInFull(p: Pair): boolean {
  const { a: award, b: payment, isEqual } = p;
  if (!is(payment, 'payment') || p.days > contractDays || !haveOnePayee(p)) return false;
  // Once it is paid, the same sum is a new bill, unless a final payment quotes the whole.
  if (p.paid >= award.cents && !is(payment, 'part')) return false;
  if (!is(award, 'award') && !(isInMeeting(p) && is(payment, 'row'))) return false;
  const sharesTopic = overlap(award.topic, payment.topic);
  if ((is(payment, 'award') && !sharesTopic) || (becomes(p, 'further') && !is(payment, 'part'))) return false;
  // One instalment may be larger than another by a rate of tax.
  if (!isEqual && both(p, 'part') && !is(award, 'offer')) return false;
  // A sum with cents seldom fits by chance.
  const hasCents = payment.cents % 100 !== 0;
  if (!isSoon(p)) return (isEqual || hasCents || is(award, 'tax')) && sharesTopic;
  // A sentence that only approves a bill has no other purpose, even if its title is "Finance".
  const isBill = !is(payment, 'row') && payment.purpose.length === 0 && !is(payment, 'recurring');
  const fits = isBill || !isForOtherWork(p);
  if (isEqual) return hasCents || fits || (is(payment, 'row') && is(payment, 'offer'));
  return hasCents || sharesTopic || (fits && is(award, 'tax'));
}

/** It is smaller than what is left of an award. A part that names no payee must name the work. */
function fitsAward(p: Pair): boolean {
  const { a, b } = p;
  if (!is(a, 'award') || a.period === 'month' || p.days > contractDays || b.cents <= 0 || b.cents >= a.cents)
    return false;
  const namesWork = is(b, 'part') && is(b, 'payment') && b.topic.length - without(b.topic, a.topic).length >= minShared;
  return p.paid + b.cents <= maxWithTax * a.cents && (namesWork || haveOnePayee(p));
}

const isNewAward = (claim: Claim): boolean => is(claim, 'offer') && !is(claim, 'payment') && !is(claim, 'part');

const isNamedPart = (p: Pair): boolean => is(p.b, 'part') && !isNewAward(p.b) && fitsAward(p);

/** Small bills add up to a round sum by chance, sooner or later, so the first must follow soon. */
function mayBePart(p: Pair): boolean {
  const isPaid = (is(p.b, 'payment') || is(p.b, 'part')) && !is(p.b, 'recurring');
  return isPaid && (isSoon(p) || p.paid > 0) && fitsAward(p);
}

/** Such a figure is seldom printed twice by chance. */
const isRare = ({ cents }: Claim): boolean => cents >= 100_000 && cents % 10_000 !== 0;

/** Two trucks for two departments have one price, and a title each. */
const areTwoMatters = ({ a, b }: Pair): boolean =>
  [a, b].every((claim) => is(claim, 'voted') && claim.topic.length > 0) &&
  !areAmong(a.topic, b.words, b.title) &&
  !areAmong(b.topic, a.words, a.title);
