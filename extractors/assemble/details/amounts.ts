// Gives the sums of an item to its decisions: each has those that it prints, and those around it that it may spend.
import { sureKind } from '../../../schemas/decision.ts';
import type { Amount, DecisionPart } from '../../../schemas/record.ts';
import type { DecisionAnnotation } from '../../annotations/annotation.ts';
import { textKey } from '../../annotations/quotes.ts';
import { hull, itemSpan, sharedLength, united } from '../../annotations/spans.ts';
import { moneyIn } from '../../parse/amounts/amounts.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { countedOnce, isListed, isPossible, isSure, type Sum, undecided } from './counted-once.ts';
import { localCurrency, onlyCurrency } from './currency.ts';
import { cite, type Place, passagesOf } from './place.ts';
import { type PrintedSum, sumsIn } from './sums.ts';
import { printedAt } from './typed.ts';
import { detailWords, hasCue } from './words.ts';

/** A decision, with what its source has read for it. */
export interface Reading {
  readonly place: Place;
  readonly operative: readonly DecisionPart[];
  /** The sums that a language model points at. */
  readonly marked: DecisionAnnotation['amounts'] | undefined;
  /** A reviewer has marked it, or it is a consent entry, so the tagger may have read its sums as those of a report. */
  readonly isAdded: boolean;
}

/** Confidence 1 is kept for a kind that a person has given. */
const maxConfidence = 0.99;
const modelConfidence = 0.9;
/** The tagger's probability of expenditure from which a sum is doubtful, and from which it counts, by where it stands. */
const limits = {
  decision: { doubtful: 0.12, sure: 0.68 },
  list: { doubtful: 0.2, sure: 0.65 },
  report: { doubtful: 0.35, sure: 0.85 },
} as const;

/** Given the decisions of an item in printed order, returns the amounts of each. */
export function amountsOf(decisions: readonly Reading[]): Amount[][] {
  const found = new Map(decisions.map((reading): [Reading, Sum[]] => [reading, []]));
  for (const neighbours of Map.groupBy(decisions, ({ place }) => place.segment.id).values()) {
    const [first] = neighbours;
    if (!first) continue;
    const { segment, barred } = first.place;
    const claims = neighbours.map((each) => [...ownSpans(each), ...(each.marked ?? [])]);
    // Only the item is searched, because another one may be closed to the public.
    const text = united([itemSpan(segment), ...neighbours.flatMap(ownSpans)]);
    const marked = neighbours.flatMap((each) => each.marked ?? []);
    const candidates = [...new Set(neighbours.flatMap(({ place }) => place.candidates ?? []))];
    for (const sum of text.flatMap((span) => sumsIn(span, marked, { ...first.place, candidates }))) {
      const owners = neighbours.filter((_, i) => sharedLength([sum], claims[i] ?? []) > 0);
      const isOwn = owners.length > 0;
      const nearest = isOwn || sharedLength([sum], barred) > 0 ? undefined : ownerOf(sum, neighbours);
      // A refusal spends none of the sums in its report.
      if (nearest?.place.decision.outcome === 'rejected') continue;
      for (const owner of nearest ? [nearest] : owners) found.get(owner)?.push(withKind(sum, isOwn, owner));
    }
  }
  return Array.from(found, ([reading, sums]) => withTypedText(amountsAmong(sums, reading), reading));
}

function amountsAmong(sums: readonly Sum[], reading: Reading): Amount[] {
  const { place } = reading;
  // Payments are approved, but no reader has found them.
  const isPaying = sums.length > 0 && !sums.some(isPossible) && approvesPayments(reading);
  if (isPaying) for (const sum of sums) if (isListed(sum)) sum.spent = undecided;
  const shown = new Set(sums.filter((sum) => sum.isOwn || isPossible(sum)));
  const kept = countedOnce(sums, place.segmented).filter((sum) => shown.has(sum) || isPossible(sum));
  statedSumPrevails(kept, place);
  return kept.map((sum) => amountOf(sum, place));
}

function ownSpans({ place, operative }: Reading): Span[] {
  return [...place.passages, ...operative.flatMap(({ evidence }) => passagesOf(place.segmented.layout, evidence))];
}

function approvesPayments(reading: Reading): boolean {
  const { folded, lexicon } = reading.place.segmented;
  return ownSpans(reading).some((span) => hasCue(detailWords(lexicon).payments, folded, span));
}

/** A report or a table leads to the next decision, unless the one before it announces it. */
function ownerOf(sum: PrintedSum, decisions: readonly Reading[]): Reading | undefined {
  const spanOf = ({ place }: Reading): Span => hull(place.passages);
  const before = decisions.findLast((each) => spanOf(each).start <= sum.start);
  const later = decisions.filter((each) => spanOf(each).start > sum.start);
  const payer = sum.list === undefined ? undefined : later.find(({ place }) => place.decision.outcome !== 'noted');
  const next = payer && approvesPayments(payer) ? payer : later[0];
  if (!before || !next) return before ?? next;
  const { folded, lexicon } = before.place.segmented;
  const span = spanOf(before);
  const announces =
    folded.slice(span.end - 1, span.end + 1).includes(':') ||
    (sum.list !== undefined && hasCue(detailWords(lexicon).following, folded, span));
  const isPaid = sum.list !== undefined && approvesPayments(before) && !approvesPayments(next);
  const endsParagraph = sum.line.start < span.end && spanOf(next).start >= sum.line.end;
  return announces || isPaid || endsParagraph ? before : next;
}

/** A model's kind stands, and a sum that it leaves out is at most doubtful. Without a model, the tagger decides. */
function withKind(sum: PrintedSum, isInText: boolean, { marked, isAdded }: Reading): Sum {
  const given = marked?.find((each) => sharedLength([each], [sum]) > 0)?.kind;
  const isOwn = isInText && (sum.hasSign || Boolean(given ?? sum.tagged));
  if (given)
    return { ...sum, isOwn, kind: given, spent: given === 'expenditure' ? modelConfidence : 1 - modelConfidence };
  if (!sum.tagged) return { ...sum, isOwn, kind: null, spent: isOwn && !marked ? undecided : 0 };
  const { kind, expenditure } = sum.tagged;
  const tagged = scaled(expenditure, limits[isOwn ? 'decision' : sum.list === undefined ? 'report' : 'list']);
  const spent = isAdded && isOwn && kind === 'other' ? Math.max(tagged, undecided) : tagged;
  return { ...sum, isOwn, kind, spent: marked ? Math.min(spent, undecided) : spent };
}

/** Moves the limits to those of a record, which are the same for all sums. */
function scaled(probability: number, { doubtful, sure }: (typeof limits)[keyof typeof limits]): number {
  if (probability < doubtful) return ((1 - sureKind) * probability) / doubtful;
  return probability < sure ? undecided : sureKind + ((1 - sureKind) * (probability - sure)) / (1 - sure);
}

/** Beside a sum that the decision states, another in the report may be what was asked for, and one in the motion what was amended. */
function statedSumPrevails(sums: readonly Sum[], { decision, passages }: Place): void {
  const isStated = (sum: Sum): boolean =>
    decision.outcome === 'adopted-amended' ? sharedLength([sum], passages) > 0 : sum.isOwn;
  if (!sums.some((sum) => isStated(sum) && isSure(sum))) return;
  for (const sum of sums) if (!isStated(sum) && !isListed(sum)) sum.spent = Math.min(sum.spent, undecided);
}

function amountOf(sum: Sum, place: Place): Amount {
  const { value, verbatim, spent, hasSign } = sum;
  const kind = isSure(sum) ? 'expenditure' : sum.kind === 'income' || sum.kind === 'fee' ? sum.kind : 'other';
  const confidence = isSure(sum) ? spent : 1 - spent;
  return {
    value,
    currency: sum.currency ?? (hasSign ? localCurrency(place.segmented) : onlyCurrency(place.segmented)),
    verbatim,
    kind,
    confidence: Math.min(maxConfidence, Math.round(confidence * 100) / 100),
    evidence: cite(place, sum, 'amount'),
  };
}

/**
 * Where a reviewer has typed the text, its sums replace the printed ones. No reader has seen that text, so a new sum
 * has a kind only if it corrects a printed one.
 */
function withTypedText(amounts: Amount[], { place, operative }: Reading): Amount[] {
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
      const { kind = 'other', confidence = undecided } = replaced || {};
      const cited = cite(place, printedAt(verbatim, place), 'amount');
      return {
        value,
        currency: currency ?? localCurrency(place.segmented),
        verbatim,
        kind,
        confidence,
        evidence: cited,
      };
    });
    const others = all.filter(
      (amount) => !printed.includes(amount) && !typed.some(({ value }) => value === amount.value),
    );
    return [...new Set([...typed, ...others])];
  }, amounts);
}
