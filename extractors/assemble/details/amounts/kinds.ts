// Weighs the readers' opinions on a sum. It counts if they agree that it is spent, and is unknown unless something else explains it.
import { sureKind } from '../../../../schemas/decision.ts';
import { hull, sharedLength } from '../../../annotations/spans.ts';
import { decisionMatchers } from '../../../parse/decisions/matchers.ts';
import { fold } from '../../../text/folding.ts';
import { hasPhrase, type PhraseMatcher, startsWithPhrase } from '../../../text/phrases/matcher.ts';
import { type Span, sliceOf } from '../../../text/span.ts';
import { wordsIn } from '../place.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';
import { ownSpans, type Reading } from './owners.ts';
import type { PrintedSum } from './sums.ts';
import { type Sum, undecided } from './weights.ts';
import { isAgainst, type Wording, wordingIn } from './wording.ts';

const modelConfidence = 0.9;
/** Characters above a bid in which the sale is described. */
const saleReach = 1500;
/** Letters by which a body's name is inflected: "Byråd", "Byrådet". */
const maxEnding = 2;
/** Words of a clause that only gives the sum for what was said before it. */
const maxDependentWords = 12;

/** The tagger's probability of expenditure from which a sum is unknown, and from which it counts. */
interface Limits {
  readonly doubtful: number;
  readonly sure: number;
}

const never = Infinity;
const contrary: Limits = { doubtful: 0.45, sure: 0.85 };

/** For a sum in the decision's own words, by what its clause says. Chosen on labelled real minutes. */
const stated: Readonly<Record<Wording, Limits>> = {
  spending: { doubtful: 0, sure: 0.35 },
  none: { doubtful: 0, sure: 0.68 },
  mixed: { doubtful: 0.05, sure: 0.75 },
  doubtful: { doubtful: 0, sure: never },
  income: contrary,
  fee: contrary,
  other: contrary,
  transfer: { ...contrary, sure: never },
};
/** For the price of a contract or of an accepted offer. */
const contracted: Limits = { doubtful: 0, sure: 0.25 };
/** For words of spending where the tagger saw no decision, so that its doubt says little. */
const unseen: Limits = { doubtful: 0, sure: 0.02 };
/** For a stated sum if the title or the rest of the decision speaks of accounts, fees or income. */
const explained: Limits = { doubtful: 0.12, sure: 0.68 };
/** For such a sum if only the words of an earlier sentence speak of spending. */
const afterSpending: Limits = { doubtful: 0, sure: 0.5 };
/** For a sum elsewhere in the item. */
const listed: Limits = { doubtful: 0.2, sure: 0.65 };
const reported: Limits = { doubtful: 0.35, sure: 0.85 };

/** A model's kind stands, and a sum that it leaves out is at most unknown. */
export function withKind(sum: PrintedSum, isInText: boolean, reading: Reading): Sum {
  const { marked } = reading;
  const given = marked?.find((each) => sharedLength([each], [sum]) > 0)?.kind;
  if (given)
    return {
      ...sum,
      isOwn: true,
      isGiven: true,
      kind: given,
      spent: given === 'expenditure' ? modelConfidence : 1 - modelConfidence,
    };
  const isOwn = isInText && (sum.hasSign || sum.tagged !== undefined) && !isInRecital(sum, reading);
  if (!sum.tagged) return { ...sum, isOwn, kind: null, spent: isOwn && !marked ? undecided : 0 };
  const { kind, expenditure } = sum.tagged;
  const spent = scaled(expenditure, limitsFor(sum, isOwn, reading));
  return { ...sum, isOwn, kind, spent: marked ? Math.min(spent, undecided) : spent };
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

function limitsFor(sum: PrintedSum, isOwn: boolean, reading: Reading): Limits {
  const limits = isOwn ? statedLimits(sum, reading) : sum.list === undefined ? reported : listed;
  return (sum.tagged?.expenditure ?? 0) < limits.sure || mayCount(sum, reading) ? limits : { ...limits, sure: never };
}

/** False if its words rule out counting it, whatever the tagger says. */
export function mayCount(sum: PrintedSum, reading: Reading): boolean {
  return (
    stated[sum.wording].sure !== never &&
    ![isBidInSale, isAskedOfSuperior, isInAmendment].some((test) => test(sum, reading))
  );
}

function statedLimits(sum: PrintedSum, reading: Reading): Limits {
  const { wording, tagged, hasSign, list } = sum;
  if (isAgainst(wording)) return stated[wording];
  const { segment, segmented } = reading.place;
  // A row, or a sentence such as "Amount: £640", depends on the words that lead to it.
  const isDependent = wording === 'none' || list !== undefined;
  const lead = isDependent ? wordingIn(ownTextUpTo(list ?? sum.start, reading), segmented) : 'none';
  const isExplained =
    reading.marked !== undefined ||
    !hasSign ||
    tagged?.kind === 'income' ||
    tagged?.kind === 'fee' ||
    isAgainst(lead) ||
    isAgainst(wordingIn([segment.title], segmented));
  if (isExplained) return explained;
  if (isDependent)
    return lead === 'spending' && wording !== 'mixed' && wordsIn(reading.place, sum.clause) <= maxDependentWords
      ? afterSpending
      : stated.none;
  if (wording !== 'spending') return stated[wording];
  const { contracts, offers } = detailWords(segmented.lexicon);
  const isPrice = [contracts, offers].some((matcher) => hasCue(matcher, segmented.folded, sum.clause));
  if (reading.isAdded || isPrice) return reading.isAdded ? unseen : contracted;
  // A proposal may be reported with its reasons, in which other sums are spent.
  return sharedLength([sum], reading.place.passages) > 0 ? stated.spending : stated.none;
}

function ownTextUpTo(offset: number, reading: Reading): Span[] {
  return ownSpans(reading).flatMap(({ start, end }) => (start < offset ? { start, end: Math.min(end, offset) } : []));
}

/** Accepting a bid brings money in if the item is about a sale. */
function isBidInSale({ clause, line, head }: PrintedSum, { place: { segment, segmented } }: Reading): boolean {
  const { bids, sales } = detailWords(segmented.lexicon);
  const above = { start: Math.max(segment.heading.start, line.start - saleReach), end: clause.end };
  return (
    (head === 'offers' || hasCue(bids, segmented.folded, clause)) &&
    [segment.title, above].some((span) => hasCue(sales, segmented.folded, span))
  );
}

/** A committee that agrees "that the council grant £900" spends nothing yet, and nor does a board that proposes it. */
function isAskedOfSuperior({ sentence, end }: PrintedSum, reading: Reading): boolean {
  const { segmented, context } = reading.place;
  const { committees, superiors } = detailWords(segmented.lexicon);
  const body = fold(context.bodies.join(', '));
  const isAdvice = body !== '' && hasCue(decisionMatchers(segmented.lexicon).recommending, segmented.folded, sentence);
  if (!isAdvice && !hasPhrase(committees, body)) return false;
  // A later clause may only say where the money comes from.
  const [rest = ''] = segmented.folded.slice(end, sentence.end).split(', ', 1);
  return ownTextUpTo(end + rest.length, reading)
    .flatMap((span) => cuesIn(superiors, segmented.folded, span))
    .some((cue) => !body.includes(sliceOf(segmented.folded, cue).slice(0, -maxEnding)));
}

/** "Ek moved an amendment to raise it to £900.": the amendment may have been lost. */
function isInAmendment({ sentence }: PrintedSum, { place: { decision, segmented } }: Reading): boolean {
  const { amendments, changes } = detailWords(segmented.lexicon);
  const has = (matcher: PhraseMatcher<unknown>): boolean => hasCue(matcher, segmented.folded, sentence);
  return (
    decision.outcome !== 'adopted-amended' &&
    has(amendments) &&
    !has(changes) &&
    !has(detailWords(segmented.lexicon).budgets)
  );
}

/** Moves the limits to those of a record, which are the same for all sums. */
function scaled(probability: number, { doubtful, sure }: Limits): number {
  if (probability < doubtful) return ((1 - sureKind) * probability) / doubtful;
  return probability < sure ? undecided : sureKind + ((1 - sureKind) * (probability - sure)) / (1 - sure);
}
