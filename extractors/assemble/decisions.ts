// Builds decisions from annotations. Their amounts and dissent are added in `details/`, once they are placed.
import type { Decision } from '../../schemas/record.ts';
import { type DecisionAnnotation, ruleOf } from '../annotations/annotation.ts';
import { factSpan, spanDice } from '../annotations/spans.ts';
import { numberIn } from '../parse/decisions/numbers.ts';
import { outcomeIn } from '../parse/decisions/outcome.ts';
import { partsIn } from '../parse/decisions/parts.ts';
import { evidenceOf, sliceOf } from '../text/span.ts';
import type { Builder, Known } from './build.ts';
import { isLostElection } from './details/lost-election.ts';
import type { Scope } from './draft.ts';
import { valuesOf } from './typed-values.ts';

/** Span similarity from which the rules' outcome serves for a text that states none. */
const sameOutcome = 0.5;

export function decisionBuilder(scope: Scope): Builder<'decision', Decision> {
  return {
    role: 'decision',
    ruled: ({ parsed }) => parsed,
    parse: (annotation, known) => decisionAt(annotation, known, scope),
    valuesOf: valuesOf.decision,
    retype(fact, changed) {
      const decision: Decision = Object.assign(fact, changed);
      if (changed.outcome) decision.outcomeVerbatim = null;
      if (changed.text === undefined) return decision;
      const { parts: _outdated, ...retyped } = decision;
      return retyped;
    },
  };
}

function decisionAt(annotation: DecisionAnnotation, known: Known<Decision> | undefined, scope: Scope): Decision {
  const { segmented } = scope;
  const { layout, folded, lexicon } = segmented;
  const { confidence, passages = [annotation] } = annotation;
  const near = known?.fact;
  const marked = markedOutcome(annotation, scope);
  const wordsFor = (outcome: Decision['outcome']): string | null =>
    outcome === near?.outcome ? near.outcomeVerbatim : null;
  if (known?.isSame && !annotation.passages) {
    const outcome = marked ?? known.fact.outcome;
    return { ...known.fact, outcome, outcomeVerbatim: wordsFor(outcome), confidence };
  }
  const text = passages.map((span) => sliceOf(layout.text, span)).join(' ');
  const stated = outcomeIn(segmented, passages);
  const isAlike = near && spanDice(factSpan(near), annotation) >= sameOutcome;
  const outcome = marked ?? stated?.outcome ?? (isAlike ? near.outcome : 'unknown');
  const parts = partsIn(segmented, passages);
  const number = numberIn(folded, annotation, lexicon);
  return {
    id: near?.id ?? '',
    number: number ? sliceOf(layout.text, number) : (near?.number ?? null),
    text,
    ...(parts.length > 0 && { parts }),
    outcome,
    outcomeVerbatim: stated?.outcome === outcome ? sliceOf(layout.text, stated.span) : wordsFor(outcome),
    votes: near?.votes ?? [],
    dissent: [],
    amounts: [],
    confidence,
    evidence: passages.flatMap((span) => evidenceOf(layout, span, ruleOf(annotation))),
  };
}

/** The tagger takes the wording of an election for its success. Outcomes from people and language models stand. */
function markedOutcome(annotation: DecisionAnnotation, scope: Scope): Decision['outcome'] | undefined {
  const { source, outcome, passages = [annotation] } = annotation;
  const isPredicted = (source === 'tagger' || source === 'profile') && (outcome === 'elected' || outcome === 'adopted');
  return isPredicted && isLostElection(passages, scope) ? 'rejected' : outcome;
}
