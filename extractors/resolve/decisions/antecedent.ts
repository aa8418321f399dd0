// Finds the sentence that names the matter of a decision which only refers back to it.
import { hull, spansIn } from '../../annotations/spans.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { resultMatchers } from '../../parse/decisions/rulings.ts';
import { lacksSubject } from '../../parse/decisions/subjectless.ts';
import { findPhrases, hasPhrase, startsWithPhrase } from '../../text/phrases/matcher.ts';
import { sentencesIn } from '../../text/sentences.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { type Decision, type DecisionContext, isAboutAnother, isFormal, isMoved } from './context.ts';

/** Characters of a sentence that refers back for its matter, with its mover and seconder. */
const maxAnaphorLength = 120;

/** The sentence before "The motion was approved." or "Ek moved that the bill be paid.", where the rules have not linked it. */
export function antecedentOf(decision: Decision, from: number, context: DecisionContext): Span | undefined {
  const { segmented } = context.rules;
  const { layout, folded, lexicon } = segmented;
  const isLinked = (decision.candidate?.verdict?.start ?? Infinity) < decision.start;
  if (isLinked || context.isAdapted || decision.proposed !== 'adopted' || isFormal(decision)) return undefined;
  const sentences = sentencesIn(layout.text, hull(spansIn(layout.blocks, decision).slice(0, 1)), lexicon);
  const at = sentences.findIndex(({ start }) => start === decision.start);
  const [before, own] = [sentences[at - 1], sentences[at]];
  if (!before || !own || own.end - own.start > maxAnaphorLength || spansIn(context.votes, before).length > 0)
    return undefined;
  // Without headings, the first sentence of a paragraph is also its title.
  if (before.start < from && !context.headings.some(({ start, end }) => start === before.start && end === from))
    return undefined;
  const words = sliceOf(folded, own);
  if (findPhrases(resultMatchers(lexicon).unnamedMatters, words).some(({ end }) => end >= words.length - 1))
    return before;
  const hasOwnClause = lexicon.language.general.that.some((word) => words.includes(` ${word} `));
  const { proposed } = decisionMatchers(lexicon);
  const subject = startsWithPhrase(proposed, words);
  // A proposal that its own sentence mentions again has been dealt with there.
  if (!subject || hasOwnClause || hasPhrase(proposed, sliceOf(folded, before))) return undefined;
  const refersBack =
    lacksSubject(words.slice(subject.end), lexicon) || decision.candidate?.verdict?.rule === 'decision-motion';
  return refersBack && isMoved(before, segmented) && !isAboutAnother(before, own, context) ? before : undefined;
}
