// Weighs the readers' opinions on a sum. It counts if they agree that it is spent, and is unknown unless something else explains it.

import { hull, sharedLength } from '#extractors/annotations/spans.ts';
import { startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { sureKind } from '#schemas/decision.ts';
import { wordsIn } from '../place.ts';
import { detailWords, hasCue } from '../words.ts';
import { isListed } from './lists.ts';
import { ownSpans, ownTextUpTo, type Reading } from './owners.ts';
import { proposedLimits } from './proposed/kinds.ts';
import { isCounted, type Sum, undecided, unknown } from './states.ts';
import type { PrintedSum } from './sums.ts';
import { isAgainst, type Wording, wordingIn } from './wording.ts';

const modelConfidence = 0.9;
/** Words of a clause that only gives the sum for what was said before it. */
const maxDependentWords = 12;

/** Characters. A longer decision may have taken in a report, whose bids are no awards. */
const maxAwardLength = 1500;

/** The tagger's probability of expenditure from which a sum is unknown, and from which it counts. */
interface Limits {
  readonly doubtful: number;
  readonly sure: number;
}

const plain: Limits = { doubtful: 0, sure: 0.68 };
const contrary: Limits = { doubtful: 0.45, sure: 0.85 };

/** For a sum in the decision's own words, by what its clause says. Chosen on labelled real minutes. */
const stated: Readonly<Record<Wording, Limits>> = {
  spending: { doubtful: 0, sure: 0.35 },
  none: plain,
  mixed: { doubtful: 0.05, sure: 0.75 },
  doubtful: plain,
  income: contrary,
  fee: contrary,
  other: contrary,
  transfer: contrary,
};
/** For the price of a contract or of an accepted offer. */
const contracted: Limits = { doubtful: 0, sure: 0.25 };
/** For a sum whose recipient the decision names, by whether its clause speaks of spending. */
const awarded: Limits = { doubtful: 0, sure: 0.02 };
const named: Limits = { doubtful: 0, sure: 0.12 };
/** For words of spending where the tagger saw no decision, so that its doubt says little. */
const unseen: Limits = { doubtful: 0, sure: 0.02 };
/** For a stated sum if the title or the rest of the decision speaks of accounts, fees or income. */
const explained: Limits = { doubtful: 0.12, sure: 0.68 };
/** For a stated sum if only the words of an earlier sentence speak of spending. */
const afterSpending: Limits = { doubtful: 0, sure: 0.5 };
/** For a sum elsewhere in the item. */
const listed: Limits = { doubtful: 0.2, sure: 0.65 };
const reported: Limits = { doubtful: 0.35, sure: 0.85 };

/** A model's kind stands, and a sum that it leaves out is at most unknown. */
export function withKind(sum: PrintedSum, isInText: boolean, reading: Reading): Sum {
  const { marked } = reading;
  const given = marked?.find((each) => sharedLength([each], [sum]) > 0)?.kind;
  if (given) {
    const state = given === 'expenditure' ? 'counted' : 'not spent';
    return { ...sum, isOwn: true, isGiven: true, kind: given, state, confidence: modelConfidence, reason: 'model' };
  }
  const isOwn = isInText && (sum.hasSign || sum.tagged !== undefined) && !isInRecital(sum, reading);
  if (!sum.tagged) {
    const unmarked: Sum = { ...sum, isOwn, kind: null, state: 'not spent', confidence: 1, reason: 'unmarked' };
    return isOwn && !marked ? unknown(unmarked) : unmarked;
  }
  const { kind, expenditure } = sum.tagged;
  const elsewhere = isListed(sum) ? listed : reported;
  const limits = sum.isProposed ? proposedLimits : isOwn ? statedLimits(sum, reading) : elsewhere;
  const read: Sum = { ...sum, isOwn, kind, ...stateAt(expenditure, limits), reason: 'tagger' };
  return marked && isCounted(read) ? { ...unknown(read), reason: 'model' } : read;
}

/** "Whereas the council bought a lorry for £30,000;" is background, even inside a resolution. */
function isInRecital({ clause, line, sentence }: PrintedSum, reading: Reading): boolean {
  const { segmented } = reading.place;
  // "Having regard to the law, the council grants £900." goes on to decide.
  const isLast =
    hull(ownSpans(reading)).end <= sentence.end && !segmented.folded.slice(clause.end, sentence.end).includes(';');
  if (isLast) return false;
  const parts = sliceOf(segmented.folded, { start: line.start, end: clause.end }).split(/[;.:] /u);
  return (
    startsWithPhrase(detailWords(segmented.lexicon).recitals, parts.at(-1)?.replace(/^\P{L}{1,4}/u, '') ?? '') !== null
  );
}

/** What the title, and the words that lead to it, say about a sum in the decision. */
export function contextOf({ wording, list, start }: PrintedSum, reading: Reading): 'contrary' | 'spending' | 'none' {
  const { segment, segmented } = reading.place;
  // A row, or a sentence such as "Amount: £640", depends on the words that lead to it.
  const isDependent = wording === 'none' || list !== undefined;
  const lead = isDependent ? wordingIn(ownTextUpTo(list ?? start, reading), segmented) : 'none';
  if (isAgainst(lead) || isAgainst(wordingIn([segment.title], segmented))) return 'contrary';
  return lead === 'spending' ? lead : 'none';
}

function statedLimits(sum: PrintedSum, reading: Reading): Limits {
  const { wording, tagged, hasSign, clause } = sum;
  if (isAgainst(wording)) return stated[wording];
  const { segmented, passages } = reading.place;
  const context = contextOf(sum, reading);
  const isReceived = tagged?.kind === 'income' || tagged?.kind === 'fee';
  if (reading.marked || !hasSign || isReceived) return explained;
  const isNamed = sum.payee !== undefined && sum.payee.source !== 'row' && wording !== 'doubtful';
  if (context === 'contrary') return isNamed && wording === 'spending' ? contracted : explained;
  const isBrief = reading.place.decision.text.length <= maxAwardLength;
  if (isNamed) return wording === 'spending' && sum.payee?.source === 'decision' && isBrief ? awarded : named;
  const { contracts, offers } = detailWords(segmented.lexicon);
  // A point such as "- to accept the quote of £900" is a clause, although it looks like a row.
  const acceptsOffer = wording === 'spending' && hasCue(offers, segmented.folded, clause);
  if (wording === 'none' || (isListed(sum) && !acceptsOffer)) {
    const isShort = wordsIn(reading.place, clause) <= maxDependentWords;
    return context === 'spending' && wording !== 'mixed' && isShort ? afterSpending : plain;
  }
  if (wording !== 'spending') return stated[wording];
  if (reading.isAdded) return unseen;
  if (acceptsOffer || hasCue(contracts, segmented.folded, clause)) return contracted;
  // A proposal may be reported with its reasons, in which other sums are spent.
  return sharedLength([sum], passages) > 0 ? stated.spending : plain;
}

/** Moves the limits to those of a record, which are the same for all sums. */
function stateAt(probability: number, { doubtful, sure }: Limits): Pick<Sum, 'state' | 'confidence'> {
  if (probability < doubtful) return { state: 'not spent', confidence: 1 - ((1 - sureKind) * probability) / doubtful };
  if (probability < sure) return { state: 'unknown', confidence: undecided };
  return { state: 'counted', confidence: sureKind + ((1 - sureKind) * (probability - sure)) / (1 - sure) };
}
