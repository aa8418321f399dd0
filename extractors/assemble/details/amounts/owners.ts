// Finds the decision that a sum belongs to, if the sum is printed outside the text of all decisions.

import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { dropped } from '#extractors/annotations/proposal.ts';
import { hull, sharedLength } from '#extractors/annotations/spans.ts';
import { asksToReconsider, rankOfMotion } from '#extractors/parse/decisions/main-motions.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { firstPhrase } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { DecisionPart } from '#schemas/record.ts';
import { bodiesOf, type Place, paragraphsOf, passagesOf } from '../place.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';
import type { PrintedSum } from './sums.ts';

/** A decision, with what its source has read for it. */
export interface Reading {
  readonly place: Place;
  readonly operative: readonly DecisionPart[];
  /** The sums that a language model points at. */
  readonly marked: DecisionAnnotation['amounts'] | undefined;
  /** A reviewer has marked it, or it is a consent entry, so the tagger may have read its sums as those of a report. */
  readonly isAdded: boolean;
}

/** Words of a line that only names the kind of a motion. */
const maxLabelWords = 4;

export const ownSpans = memoised(({ place, operative }: Reading): Span[] => {
  return [...place.passages, ...operative.flatMap(({ evidence }) => passagesOf(place.segmented.layout, evidence))];
});

export function ownTextUpTo(offset: number, reading: Reading): Span[] {
  return ownSpans(reading).flatMap(({ start, end }) => (start < offset ? { start, end: Math.min(end, offset) } : []));
}

/** It speaks of "the payments" or "the bills", and not just of paying something. */
export const namesPayments = memoised((reading: Reading): boolean => {
  const { folded, lexicon } = reading.place.segmented;
  const cues = ownSpans(reading).flatMap((span) => cuesIn(detailWords(lexicon).tables, folded, span));
  return cues.some(({ meaning }) => meaning === 'payments');
});

export const speaksOfPaying = memoised((reading: Reading): boolean => {
  const { folded, lexicon } = reading.place.segmented;
  return (
    namesPayments(reading) || ownSpans(reading).some((span) => hasCue(detailWords(lexicon).payments, folded, span))
  );
});

/** The tagger may take a table by itself for a decision: each line ends in a figure, and no word or vote approves it. */
export function isBareTable({ place, marked, isAdded }: Reading): boolean {
  const { decision, passages, segmented } = place;
  if (marked || isAdded || decision.votes.length > 0 || decision.typed) return false;
  const { outcomes } = decisionMatchers(segmented.lexicon);
  return passages
    .flatMap((span) => paragraphsOf(place, span))
    .every(
      (line) =>
        /\d\P{L}{0,3}(?:\p{L}{2,3}\.?)?$/u.test(sliceOf(segmented.folded, line)) &&
        !hasCue(outcomes, segmented.folded, line),
    );
}

/**
 * Whether a sum from elsewhere in the item can be the decision's. A refusal or postponement spends none, and an answer
 * to a recommendation has only those of its own points, and of a table of payments or grants.
 */
export function takesReported({ head, grant }: PrintedSum, { place, operative }: Reading): boolean {
  const { decision } = place;
  const isLabelled = sharedLength(bodiesOf('decision', place), place.passages) > 0;
  // In running text, a withdrawn motion has named its sum in an earlier sentence.
  const isDropped = dropped.has(decision.outcome) && (isLabelled || decision.outcome !== 'withdrawn');
  if (isDropped && !decision.typed?.includes('outcome')) return false;
  const recommended = bodiesOf('recommendation', place);
  const isAnswer = isLabelled && operative.some(({ evidence }) => sharedLength(evidence, recommended) > 0);
  return decision.outcome !== 'rejected' && (!isAnswer || head === 'payments' || grant !== undefined);
}

const spanOf = ({ place }: Reading): Span => hull(place.passages);

/** `all` are the sums of the item. A report or a table leads to the next decision, unless the one before it announces it. */
export function ownerOf(
  sum: PrintedSum,
  all: readonly PrintedSum[],
  decisions: readonly Reading[],
): Reading | undefined {
  if (decisions.length < 2) return decisions[0];
  const announcer = decisions.findLast((each) => spanOf(each).start <= sum.start);
  if (announcer && announces(announcer, sum)) return announcer;
  const main = decisions.filter((each) => !isSideMotion(each));
  const candidates = main.length > 0 ? main : decisions;
  const rivals = sum.list === undefined ? candidates : possibleApprovals(sum, all, candidates);
  const before = rivals.findLast((each) => spanOf(each).start <= sum.start);
  const next = rivals.find((each) => spanOf(each).start > sum.start);
  if (!before || !next) return before ?? next;
  const endsParagraph = sum.line.start < spanOf(before).end && spanOf(next).start >= sum.line.end;
  return endsParagraph ? before : next;
}

/** A lost motion to amend or delay, a bare "Move to amend" or a motion to reconsider does not decide on the item's sums. */
const isSideMotion = memoised(({ place }: Reading): boolean => {
  const { decision, passages, segmented } = place;
  const isBare = wordCount(decision.text) <= maxLabelWords;
  const words = sliceOf(segmented.folded, hull(passages));
  // "to amend the contract" is a matter of its own.
  const { amendments, contracts } = detailWords(segmented.lexicon);
  const [verb, contract] = [firstPhrase(amendments, words), firstPhrase(contracts, words)];
  if (verb && contract && /^ (?:\p{L}{1,4} )?$/u.test(words.slice(verb.end, contract.start))) return false;
  // Correcting an outcome moves no sum to another decision.
  const isLost = decision.outcome === 'rejected' && !decision.typed?.includes('outcome');
  const isLostOrBare = isLost || (isBare && decision.outcome === 'adopted');
  return isLostOrBare ? rankOfMotion(words, segmented.lexicon) !== 'main' : asksToReconsider(words, segmented.lexicon);
});

function announces(reading: Reading, { list }: PrintedSum): boolean {
  const { folded, lexicon } = reading.place.segmented;
  const span = spanOf(reading);
  return (
    folded.slice(span.end - 1, span.end + 1).includes(':') ||
    (list !== undefined && hasCue(detailWords(lexicon).following, folded, span))
  );
}

/**
 * Narrows the decisions to those that may approve a table. A test that none of them passes is skipped.
 *
 *     Mowing £400.00 / Printing £95.00
 *     Agreed to pay for a £50 voucher.                 <- has a smaller sum of its own
 *     The committee recommended the payments.          <- only advises
 *     Resolved to make the payments.
 */
function possibleApprovals(
  row: PrintedSum,
  all: readonly PrintedSum[],
  decisions: readonly Reading[],
): readonly Reading[] {
  const rows = all.filter(({ list }) => list === row.list);
  const isOnOtherSum = (each: Reading): boolean => {
    const spans = ownSpans(each);
    const stated = all.filter((sum) => sum.list === undefined && sharedLength([sum], spans) > 0);
    return statesOtherSum(stated, rows);
  };
  const isPaid = row.head === 'payments' || decisions.some(namesPayments);
  const tests: ((each: Reading) => boolean)[] = [
    (each) => !isPaid || !isOnOtherSum(each),
    ({ place }) => !isPaid || place.decision.outcome !== 'recommended',
    namesPayments,
    (each) => isPaid && speaksOfPaying(each),
    ({ place }) => isPaid && place.decision.outcome !== 'noted',
  ];
  return tests.reduce((left, test) => (left.some(test) ? left.filter(test) : left), decisions);
}

/** The sums that a decision states are too small to be the total of the table. */
export function statesOtherSum(stated: readonly PrintedSum[], rows: readonly PrintedSum[]): boolean {
  return stated.length > 0 && stated.every(({ value }) => rows.some((row) => row.value > value));
}
