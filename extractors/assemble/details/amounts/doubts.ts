// Steps that make a counted sum unknown, because its words or its place in the decision speak against it.
import { factSpan, sharedLength } from '#extractors/annotations/spans.ts';
import { regionMatchers } from '#extractors/languages/matchers/regions.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { fold } from '#extractors/text/folding.ts';
import { creditSuffix } from '#extractors/text/international.ts';
import { firstPhrase, hasPhrase, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { agreesInPart } from '../points.ts';
import { adoptedSubstitute } from '../substitutes.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';
import { isListed } from './lists.ts';
import { ownTextUpTo, type Reading } from './owners.ts';
import { doubted, isCounted, isPossible, notSpent, type Sum } from './states.ts';
import { rulesOutPayment, wordingIn } from './wording.ts';

/** Characters above a bid in which the sale is described. */
const saleReach = 1500;
/** Letters by which a body's name is inflected: "Byråd", "Byrådet". */
const maxEnding = 2;

/** A model's kind stands. */
function doubting(
  test: (sum: Sum, reading: Reading, all: readonly Sum[]) => boolean,
): (sums: readonly Sum[], reading: Reading) => Sum[] {
  return (sums, reading) =>
    sums.filter((sum) => isCounted(sum) && !sum.isGiven && test(sum, reading, sums)).map(doubted);
}

/** "£12 per hour", "to discontinue the grant of £600", "to transfer £900" */
export const wordsRuleOut = doubting((sum, reading, all) => {
  // A later sum of a sentence has the wording of the first, which the model sees past: "£1 per head, or £900".
  if (sum.isProposed && all.some(({ sentence, start }) => sentence.start === sum.sentence.start && start < sum.start))
    return false;
  if (sum.wording === 'doubtful' || sum.wording === 'transfer' || mayBeCredit(sum, all, reading)) return true;
  const own = ownTextUpTo(sum.clause.start, reading).find(({ end }) => end === sum.line.start);
  if (!own || sum.head !== undefined) return false;
  // The layout may have cut the decision's sentence at the end of a short line.
  const { segmented } = reading.place;
  const lead =
    segmented.layout.text
      .slice(own.start, own.end)
      .split(/[.;:]\s|\t|\d[.,]\d/u)
      .at(-1) ?? '';
  return rulesOutPayment({ start: own.end - lead.length, end: own.end }, segmented);
});

/** "-£120", "120.00-", "(£120)" or "£120 CR" in a list. A mark that most of the rows have only sets off their sums. */
function mayBeCredit(sum: Sum, all: readonly Sum[], { place: { segmented } }: Reading): boolean {
  const isMarked = ({ start, end, line }: Sum): boolean => {
    const [before, after] = [segmented.folded.slice(line.start, start), segmented.folded.slice(end, line.end)];
    return /[ (][-−]$/u.test(before) || creditSuffix.test(after) || (before.endsWith(' (') && after === ')');
  };
  if (sum.value < 0) return false;
  // In a sentence, the mark sets nothing off if it follows a preposition: "a change order of -$800", "for ($800)".
  const [, word = '', sign] =
    /(\p{L}{0,12}) (\(-?|-)$/u.exec(segmented.folded.slice(sum.clause.start, sum.start)) ?? [];
  const isWhole = sign === '-' || (sign === '(' && segmented.folded[sum.end] === ')');
  if (sign === '(-' || (isWhole && segmented.lexicon.language.details.prepositions.includes(word))) return true;
  if (sum.list === undefined || !isMarked(sum)) return false;
  const rows = all.filter(({ list }) => list === sum.list);
  const isSetOff = (row: Sum): boolean => isMarked(row) || segmented.folded.slice(row.start - 2, row.start) === '- ';
  return 2 * rows.filter(isSetOff).length <= rows.length;
}

/** "grants greater than £1,800 need the council's approval", "the Clerk may spend up to £750", unlike "no more than £900". */
export function limitIsNoSpending(sums: readonly Sum[], { place: { segmented } }: Reading): Sum[] {
  const { folded, lexicon } = segmented;
  const isLimit = ({ clause, start }: Sum): boolean => {
    const lead = { start: clause.start, end: start };
    const cue = cuesIn(detailWords(lexicon).limits, folded, lead).find(({ end }) => start - end <= 1);
    return cue !== undefined && !hasCue(detailWords(lexicon).ceilings, folded, lead);
  };
  return sums
    .filter((sum) => isPossible(sum) && !sum.isGiven && isLimit(sum))
    .map((sum) => (sum.payee ? doubted(sum) : notSpent(sum)));
}

/** "to adopt the 2026 budget with expenditures of $2,400,000" is a plan. After "and", another action may have begun. */
export function budgetIsNoSpending(sums: readonly Sum[], reading: Reading): Sum[] {
  const { folded, lexicon } = reading.place.segmented;
  const { budgeting, budgetSources } = detailWords(lexicon);
  const isAdoption = ({ start, end }: Span): boolean => {
    const [lead = ''] = /(?:\S{1,20} ){0,2}$/u.exec(folded.slice(Math.max(0, start - 42), start)) ?? [];
    return !hasPhrase(budgetSources, lead + folded.slice(start, end));
  };
  return sums.flatMap((sum) => {
    if (!isPossible(sum) || sum.isGiven || sum.head === 'payments' || sum.payee?.source === 'decision') return [];
    const cue = ownTextUpTo(sum.sentence.end, reading)
      .flatMap((span) => cuesIn(budgeting, folded, span))
      .findLast((each) => each.start < sum.start && isAdoption(each));
    if (!cue) return [];
    const isJoined = lexicon.language.general.and.some((and) => folded.slice(cue.end, sum.start).includes(` ${and} `));
    return isListed(sum) || (cue.start >= sum.sentence.start && !isJoined) ? notSpent(sum) : doubted(sum);
  });
}

/** "to raise the chair's stipend to £900 and the members' to £600" sets rates, and pays nothing yet. */
export const newRateIsNoPayment = doubting(({ sentence, clause, list, head }, reading) => {
  const { segmented } = reading.place;
  const { setting, tariffs } = detailWords(segmented.lexicon);
  const namesRate = (span: Span): boolean => hasCue(tariffs, segmented.folded, span);
  const setsRate = (span: Span): boolean => hasCue(setting, segmented.folded, span) && namesRate(span);
  if (head === 'payments') return false;
  if (list !== undefined && ownTextUpTo(list, reading).some(setsRate)) return true;
  return setsRate(sentence) && (namesRate(clause) || wordingIn([clause], segmented) !== 'spending');
});

/** "to approve the minutes, with item 6 corrected to show a price of £900": the earlier meeting has spent it. */
export const correctionIsNoPayment = doubting(({ start }, reading) => {
  const { segment, segmented } = reading.place;
  const { minutes, corrections } = regionMatchers(segmented.lexicon);
  if (!hasCue(minutes, segmented.folded, segment.title)) return false;
  const lead = ownTextUpTo(start, reading).map((span) => sliceOf(segmented.folded, span));
  const rest = lead.join(' ').slice(firstPhrase(minutes, lead.join(' '))?.end ?? Infinity);
  const isQuoted = rest.split('"').length % 2 === 0;
  return isQuoted || hasPhrase(corrections, rest);
});

/** Accepting a bid brings money in if the item is about a sale. */
export const bidInSaleIsIncome = doubting(({ clause, line, head }, { place: { segment, segmented } }) => {
  const { bids, sales } = detailWords(segmented.lexicon);
  const above = { start: Math.max(segment.heading.start, line.start - saleReach), end: clause.end };
  return (
    (head === 'offers' || hasCue(bids, segmented.folded, clause)) &&
    [segment.title, above].some((span) => hasCue(sales, segmented.folded, span))
  );
});

/** A committee that agrees "that the council grant £900" spends nothing yet, and nor does a board that proposes it. */
export const superiorDecides = doubting(({ sentence, end }, reading) => {
  const { segmented, context } = reading.place;
  const { committees, superiors } = detailWords(segmented.lexicon);
  const body = fold(context.bodies.join(', '));
  const isAdvice = body !== '' && hasCue(decisionMatchers(segmented.lexicon).recommending, segmented.folded, sentence);
  if (!isAdvice && !hasPhrase(committees, body)) return false;
  // A later clause may only say where the money comes from.
  const [rest = ''] = segmented.folded.slice(end, sentence.end).split(', ', 1);
  const areOthers = ownTextUpTo(end + rest.length, reading)
    .flatMap((span) => cuesIn(superiors, segmented.folded, span))
    .map((cue) => !body.includes(sliceOf(segmented.folded, cue).slice(0, -maxEnding)));
  // A council that is named itself has the last word, whichever committee has advised it.
  return areOthers.includes(true) && (hasPhrase(committees, body) || !areOthers.includes(false));
});

/** "Ek moved an amendment to raise it to £900.": the amendment may have been lost, or have replaced the sum of the motion. */
export const amendmentMayBeLost = doubting(({ sentence, clause }, { place }) => {
  const { decision, item, segmented } = place;
  const substitute = adoptedSubstitute(place);
  if (substitute) return sentence.end <= substitute.start;
  const { amendments, budgets, changes } = detailWords(segmented.lexicon);
  const has = (matcher: PhraseMatcher<unknown>): boolean => hasCue(matcher, segmented.folded, sentence);
  // A later clause may let an officer sign amendments to the contract.
  const isMoved = hasCue(amendments, segmented.folded, { start: sentence.start, end: clause.end });
  if (decision.outcome !== 'adopted-amended') return isMoved && !has(changes) && !has(budgets);
  const at = item.decisions.findIndex(({ id }) => id === decision.id);
  const before = item.decisions[at - 1];
  // The text of the motion may stand above its amendment, and its result below.
  const isBetween = before?.outcome === 'adopted' && sentence.end <= factSpan(before).start;
  return [item.decisions[at + 1], isBetween ? before : undefined].some(
    (each) => each !== undefined && /\d/u.test(each.text) && hasCue(amendments, segmented.folded, factSpan(each)),
  );
});

/** "for $80,000, with a contingency of ~$8,000~" */
export function isContingency(sum: Sum, sums: readonly Sum[], { place: { segmented } }: Reading): boolean {
  const hasPrice = sums.some(({ isOwn, value }) => isOwn && value > sum.value);
  return (
    hasPrice && !isListed(sum) && hasCue(detailWords(segmented.lexicon).contingencies, segmented.folded, sum.clause)
  );
}

/** A contingency is not spent unless the price is. */
export function contingencyNeedsPrice(sums: readonly Sum[], reading: Reading): Sum[] {
  const sure = sums.filter(isCounted);
  const hasPrice = (sum: Sum): boolean => sure.some(({ value }) => value > sum.value);
  return sure.filter((sum) => !sum.isGiven && isContingency(sum, sums, reading) && !hasPrice(sum)).map(doubted);
}

/** "Approved, except for the grant to the choir.": nothing says which of the proposed sums was left out. */
export function pointMayBeLeftOut(sums: readonly Sum[], { place }: Reading): Sum[] {
  const sure = sums.filter((sum) => isCounted(sum) && sum.head !== 'payments');
  const proposed = sure.filter((sum) => sharedLength([sum], place.passages) === 0);
  return proposed.length > 1 && agreesInPart(place) ? proposed.filter(({ isGiven }) => !isGiven).map(doubted) : [];
}
