// Reads the amounts of a decision and of its operative text, or else those of the matter that it approves.
import type { Amount, DecisionPart } from '../../../schemas/record.ts';
import type { DecisionAnnotation } from '../../annotations/annotation.ts';
import { textKey } from '../../annotations/quotes.ts';
import { disjoint, hull, itemSpan, overlap } from '../../annotations/spans.ts';
import { moneyIn } from '../../parse/amounts/amounts.ts';
import type { Span } from '../../text/span.ts';
import { amountsIn, type FoundAmount, type Passage } from './amount-kinds.ts';
import { localCurrency } from './currency.ts';
import { dittoAmounts } from './ditto.ts';
import { addingUpTo, announcedPayments, listedPayments } from './payments.ts';
import { cite, isCarried, type Place, passagesOf, surroundings } from './place.ts';
import { onlyRefuses } from './refusals.ts';
import { isRequested } from './requests.ts';
import { printedAt } from './typed.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

/** Rows from which one grant of a list may well equal the two next to it. */
const longList = 8;

type Marked = NonNullable<DecisionAnnotation['amounts']>;

/** `marked` are the sums that the decision's source found. Their kinds stand, and any further sum is `other`. */
export function amountsOf(place: Place, operative: readonly DecisionPart[], marked: Marked = []): Amount[] {
  const sources = [
    () => dittoAmounts(place),
    () => announcedPayments(place),
    () => stated(operative, place),
    () => inTitle(place),
    () => listedPayments(place, operative),
    () => acceptedOffer(place),
  ];
  const printed = sources.reduce<FoundAmount[]>((found, read) => (found.length > 0 ? found : read()), []);
  const amounts = withoutUngranted(printed, place);
  const given = markedAmounts(marked, amounts, place);
  const further = amounts
    .filter(({ value }) => !given.some((each) => each.value === value))
    .map((amount): FoundAmount => (given.length > 0 ? { ...amount, kind: 'other' } : amount));
  return [...given, ...further].map(({ value, currency, verbatim, kind: named, start, end, offset }) => {
    const span = offset === null ? printedAt(verbatim, place) : { start: offset + start, end: offset + end };
    // A sum without a sign is not in the currency of a "$".
    const local = /[^\d.,]/u.test(verbatim) ? () => localCurrency(place.segmented) : () => null;
    const kind = given.length === 0 && named === 'expenditure' && span && isRequested(span, place) ? 'other' : named;
    return { value, currency: currency ?? local(), verbatim, kind, evidence: cite(place, span, 'amount') };
  });
}

/**
 * "Resolved to decline the grant of £500." is adopted, and spends nothing. Nor does the sum that was asked for, beside
 * the one that is granted. In a rejected decision the sums keep their kind, as the outcome says that they are not spent.
 */
function withoutUngranted(amounts: readonly FoundAmount[], place: Place): FoundAmount[] {
  const { decision, passages, segmented } = place;
  if (decision.outcome === 'rejected') return [...amounts];
  const isOwn = ({ offset, start }: FoundAmount): boolean =>
    offset === null || passages.some((each) => each.start <= offset + start && offset + start < each.end);
  const refusesAll = amounts.length > 0 && !amounts.some(isOwn) && onlyRefuses(hull(passages), segmented);
  const isGranted = amounts.some(({ kind, isAsked }) => kind === 'expenditure' && !isAsked);
  return amounts.map((amount) =>
    amount.kind === 'expenditure' && (refusesAll || amount.isRefused || (amount.isAsked && isGranted))
      ? { ...amount, kind: 'other' }
      : amount,
  );
}

/** Only within the item, since another may be closed. The value is always parsed from the page. */
function markedAmounts(marked: Marked, found: readonly FoundAmount[], place: Place): FoundAmount[] {
  if (marked.length === 0) return [];
  const { text, offset } = passageAt(itemSpan(place.segment), place);
  const inItem = moneyIn(text, place.segmented.lexicon).map((money) => ({ ...money, offset, isListed: false }));
  const printed = [...found, ...inItem].flatMap((money) =>
    money.offset === null
      ? []
      : { ...money, start: money.offset + money.start, end: money.offset + money.end, offset: 0 },
  );
  return disjoint(
    marked.flatMap(({ kind, ...span }) => {
      const money = printed.find((each) => overlap(each, span) > 0);
      return money ? { ...money, kind } : [];
    }),
  );
}

function stated(operative: readonly DecisionPart[], place: Place): FoundAmount[] {
  const own = sumsIn(passagesIn(place.decision, place), place);
  const referred = sumsIn(
    operative.flatMap((part) => passagesIn(part, place)),
    place,
  );
  // An amendment that names a sum may replace the recommended one.
  const isReplaced = place.decision.outcome === 'adopted-amended' && own.some(({ kind }) => kind === 'expenditure');
  const added = referred.map(
    (amount): FoundAmount => ({
      ...amount,
      kind: isReplaced ? 'other' : amount.kind,
      isListed: amount.isListed && own.length === 0,
    }),
  );
  return countedOnce([...own, ...added]);
}

function sumsIn(passages: readonly Passage[], place: Place): FoundAmount[] {
  return amountsIn(passages, passageAt(place.segment.title, place).text, place.segmented.lexicon);
}

function passagesIn({ text, evidence }: DecisionPart, place: Place): Passage[] {
  const printed = passagesOf(place.segmented.layout, evidence).map((span) => passageAt(span, place));
  return textKey(printed.map((each) => each.text).join(' ')) === textKey(text) ? printed : [{ text, offset: null }];
}

function passageAt({ start, end }: Span, { segmented }: Place): Passage {
  return { text: segmented.layout.text.slice(start, end), offset: start };
}

/** "Roof repair, £900" and below it "Approved.": the title is the matter of an item's only decision. */
function inTitle(place: Place): FoundAmount[] {
  const { item, segment } = place;
  const isOnly = item.decisions.length === 1 && segment.id === item.id;
  return isOnly ? countedOnce(sumsIn([passageAt(segment.title, place)], place)) : [];
}

/** "Resolved that the quotation be accepted.": the only sum since the previous decision. */
function acceptedOffer(place: Place): FoundAmount[] {
  const { decision, passages, segmented } = place;
  if (!isCarried(decision.outcome) || !hasCue(detailWords(segmented.lexicon).offers, segmented.folded, hull(passages)))
    return [];
  const amounts = countedOnce(sumsIn([passageAt(surroundings(place).before, place)], place));
  if (amounts.length !== 1) return [];
  // "Granted." makes the sum an expenditure, whatever the words before it.
  const [cue] = cuesIn(detailWords(segmented.lexicon).amounts, segmented.folded, hull(passages));
  return amounts.map((amount) => (amount.kind === 'other' && cue ? { ...amount, kind: cue.meaning } : amount));
}

/** Drops a sum that prose repeats. The sums next to a total that add up to it get the kind `other`. */
function countedOnce(amounts: readonly FoundAmount[]): FoundAmount[] {
  const kept: FoundAmount[] = [];
  for (const amount of amounts) {
    const same = kept.findLast(({ value, currency }) => value === amount.value && currency === amount.currency);
    // Money that is received and then appropriated is both income and expenditure.
    const isPassedOn = same?.kind === 'income' && amount.kind === 'expenditure' && amount.role === 'cover';
    // One applicant may be refused the sum that another is granted.
    const isOtherGrant = Boolean(same?.isRefused) !== Boolean(amount.isRefused) && same?.offset === amount.offset;
    if (!same || isPassedOn || isOtherGrant || (amount.isListed && same.isListed)) kept.push(amount);
    else if (same.isAsked && amount.kind === 'expenditure') kept[kept.indexOf(same)] = amount;
    else if (same.kind === 'other') same.kind = amount.kind;
  }
  // A total that includes a transfer is more than was spent.
  for (const [i, total] of kept.entries()) {
    const parts = addingUpTo(total.value, kept.slice(0, i).reverse());
    if (parts.some(({ isTransfer }) => isTransfer) && parts.some(({ kind }) => kind === 'expenditure'))
      total.kind = 'other';
  }
  for (const kind of ['expenditure', 'income'] as const) {
    const counted = kept.filter((each) => each.kind === kind && !each.isRefused && !each.isAsked);
    for (const [i, total] of counted.entries())
      for (const neighbours of [counted.slice(0, i).reverse(), counted.slice(i + 1)]) {
        const parts = total.kind === kind ? addingUpTo(total.value, neighbours) : [];
        const isChance =
          counted.length >= longList && parts.length === 2 && [total, ...parts].every(({ isEntry }) => isEntry);
        for (const part of isChance ? [] : parts) part.kind = 'other';
      }
  }
  return kept;
}
