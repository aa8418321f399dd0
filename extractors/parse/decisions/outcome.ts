// Classifies the outcome of a decision and locates the words that state it.
//
//   Tilbagesendes AFD med bemærkning, at byrådet har vedtaget indstillingen. B kunne ikke tiltræde …
//   ~ returned                                   ^^^^^^^^^^^^ adopted          ~ dissent

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { Outcome } from '#extractors/languages/word-lists/decision-words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { findPhrases, firstPhrase, hasPhrase, openingOf, type PhraseMatch } from '#extractors/text/phrases/matcher.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, placedIn, type Span } from '#extractors/text/span.ts';
import { isEmptyField } from '../empty-fields.ts';
import { decisionMatchers } from './matchers.ts';
import { onlyWordsMotion } from './motion-wording.ts';
import { resultMatchers } from './rulings.ts';
import { decisionThresholds as t } from './thresholds.ts';

export interface FoundOutcome {
  readonly outcome: Outcome;
  readonly span: Span;
}

/** A text, which need not be a whole document. */
type Wording = Pick<Segmented, 'folded' | 'lexicon'> & { readonly layout: { readonly text: string } };

/** The outcome of the first sentence that states one, or null. */
export function outcomeIn(segmented: Wording, spans: readonly Span[]): FoundOutcome | null {
  const { layout, folded, lexicon } = segmented;
  const printed = spans.flatMap((span) => sentencesIn(layout.text, span, lexicon));
  const addressed = printed[0] && recommendationIn(folded, printed[0], lexicon);
  if (addressed) return addressed;
  const isLead = (span: Span) => endsOpen(layout.text, span) || isProposal(folded, span, lexicon);
  const sentences = [...printed.filter((span) => !isLead(span)), ...printed.filter(isLead)];
  const found = sentences.map((sentence) => outcomeOfSentence(sentence, segmented));
  const first =
    found.find((outcome) => outcome !== null && outcome.outcome !== 'no-decision') ??
    found.find((outcome) => outcome !== null) ??
    null;
  const outranks = outranked.get(first?.outcome);
  return found.find((outcome) => outcome !== null && outranks?.has(outcome.outcome)) ?? first;
}

/** "The committee recommends to the council that …": what follows is the other body's to decide. */
function recommendationIn(folded: string, sentence: Span, lexicon: Lexicon): FoundOutcome | null {
  const match = firstPhrase(resultMatchers(lexicon).addressed, folded.slice(sentence.start, sentence.end));
  return match && match.start < t.outcomeReach ? { outcome: 'recommended', span: placedIn(match, sentence) } : null;
}

function endsOpen(text: string, { end }: Span): boolean {
  return text[end - 1] === ',' || text[end - 1] === ':';
}

/** "Ek proposed that the paragraph be deleted.": a proposal gives the outcome only as a last resort. */
function isProposal(folded: string, { start, end }: Span, lexicon: Lexicon): boolean {
  return hasPhrase(decisionMatchers(lexicon).proposing, folded.slice(start, end));
}

/** The outcome of a sentence together with its antecedent: a mere "enligt förslag" may elect or amend. */
export function outcomeWithAntecedent(
  segmented: Segmented,
  deciding: Span,
  texts: readonly Span[],
): FoundOutcome | null {
  const own = outcomeIn(segmented, [deciding]);
  if (own !== null && own.outcome !== 'adopted' && own.outcome !== 'no-decision') return own;
  const stated = outcomeIn(segmented, texts);
  return stated !== null && (own?.outcome !== 'adopted' || outranksAdopted.has(stated.outcome)) ? stated : own;
}

const outranksAdopted: ReadonlySet<Outcome> = new Set(['elected', 'adopted-amended']);

/**
 * Outcomes that a later sentence can override: "Noted the report. Approved the budget." is an approval, and
 * so is "The amendment was rejected. The motion was adopted."
 */
const outranked: ReadonlyMap<Outcome | undefined, ReadonlySet<Outcome>> = new Map([
  [
    'noted',
    new Set<Outcome>(['adopted', 'adopted-amended', 'rejected', 'postponed', 'referred', 'returned', 'recommended']),
  ],
  ['adopted', new Set<Outcome>(['adopted-amended'])],
  ['rejected', new Set<Outcome>(['adopted', 'adopted-amended'])],
  ['withdrawn', new Set<Outcome>(['adopted', 'adopted-amended'])],
]);

const defeats: ReadonlySet<Outcome> = new Set(['rejected', 'withdrawn']);

function outcomeOfSentence(sentence: Span, { layout, folded, lexicon }: Wording): FoundOutcome | null {
  const matchers = decisionMatchers(lexicon);
  const inside = folded.slice(sentence.start, sentence.end);
  const keys = wordKeys(inside);
  const dissent = findPhrases(matchers.dissent, inside, keys);
  const negations = findPhrases(resultMatchers(lexicon).negations, inside, keys);
  const matches = findPhrases(matchers.outcomes, inside, keys).filter(
    (match) =>
      !isNegated(match, negations, inside) &&
      !(defeats.has(match.meaning) && onlyWordsMotion(match, inside, lexicon)) &&
      !isEmptyField(layout.text, sentence.start + match.end, lexicon) &&
      !dissent.some((exclusion) => overlaps(exclusion, match) && !saysWho(match, exclusion)),
  );
  const always = new Set<string>(lexicon.language.decisions.outcomes[0]?.[1]);
  const first =
    matches.find(
      (match) => match.start < t.outcomeReach || trailingOutcomes.has(match.meaning) || always.has(match.phrase),
    ) ?? matches[0];
  return first ? { outcome: first.meaning, span: placedIn(first, sentence) } : null;
}

/**
 * "The committee could not support it": worded like dissent, but the longer phrase shows that the body itself
 * is the subject.
 */
function saysWho(match: Span, dissent: Span): boolean {
  return match.start < dissent.start && match.end >= dissent.end;
}

/** Outcomes that also count at the end of a long motion: "… as amended". */
const trailingOutcomes: ReadonlySet<Outcome> = new Set(['adopted-amended', 'rejected', 'postponed']);

/** "could not agree", "godkendes ikke": an approval with a negation directly after it or at most two words before. */
function isNegated(match: PhraseMatch<Outcome>, negations: readonly Span[], folded: string): boolean {
  if (match.meaning !== 'adopted' && match.meaning !== 'elected') return false;
  return negations.some(({ start, end }) =>
    end <= match.start
      ? /^ (?:\p{L}{1,20} ){0,2}$/u.test(folded.slice(end, match.start))
      : folded.slice(match.end, start) === ' ',
  );
}

/** Whether the text orders something ("That two benches be bought.") instead of reporting what happened. */
export function isOperative({ layout, folded, lexicon }: Segmented, spans: readonly Span[]): boolean {
  const { operative, operativeOpenings, negations, disagreement } = resultMatchers(lexicon);
  const sentences = spans
    .flatMap((span) => sentencesIn(layout.text, span, lexicon))
    .map(({ start, end }) => folded.slice(start, end));
  const end = sentences.findIndex((sentence) => hasPhrase(negations, sentence) || hasPhrase(disagreement, sentence));
  return sentences
    .slice(0, end < 0 ? undefined : end)
    .some(
      (sentence) =>
        hasPhrase(operative, sentence) ||
        openingOf(operativeOpenings, sentence) !== null ||
        hasPhrase(decisionMatchers(lexicon).formal, sentence),
    );
}
