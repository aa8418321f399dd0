// Builds decisions from annotations. Their amounts and dissent are added in `details/`, once they are placed.

import type { Decision } from '#schemas/record.ts';
import { type DecisionAnnotation, passagesOf, ruleOf } from '../annotations/annotation.ts';
import { expectedOutcome } from '../annotations/expected-outcome.ts';
import { spansIn } from '../annotations/spans.ts';
import type { Lexicon } from '../languages/lexicon.ts';
import { evidenceOf } from '../layout/evidence.ts';
import type { Block } from '../layout/model.ts';
import type { Segmented } from '../outline/model.ts';
import type { Scope } from '../parse/context.ts';
import { numberIn } from '../parse/decisions/numbers.ts';
import { outcomeIn } from '../parse/decisions/outcome.ts';
import { partsIn } from '../parse/decisions/parts.ts';
import { resultMatchers } from '../parse/decisions/rulings.ts';
import { lacksSubject } from '../parse/decisions/subjectless.ts';
import { fold } from '../text/folding.ts';
import { hasPhrase } from '../text/phrases/matcher.ts';
import type { Span } from '../text/span.ts';
import { outside, sliceOf } from '../text/span.ts';
import type { Builder } from './build.ts';
import { valuesOf } from './typed-values.ts';

export function decisionBuilder(scope: Scope): Builder<'decision', Decision> {
  return {
    role: 'decision',
    parse: (annotation) => decisionAt(annotation, scope),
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

function decisionAt(annotation: DecisionAnnotation, scope: Scope): Decision {
  const { segmented } = scope;
  const { layout, folded, lexicon } = segmented;
  const passages = withoutAssignees(passagesOf(annotation), segmented);
  const printed = (span: Span | null | undefined): string | null => (span ? sliceOf(layout.text, span) : null);
  const stated = outcomeIn(segmented, passages);
  const [outcome, { outcomeWords }] = [expectedOutcome(annotation), annotation];
  const parts = partsIn(segmented, passages);
  return {
    id: '',
    number: printed(annotation.number ?? passages.map((span) => numberIn(folded, span, lexicon)).find(Boolean)),
    text: passages.map(printed).join(' '),
    ...(parts.length > 0 && { parts }),
    outcome,
    outcomeVerbatim: printed(outcomeWords ?? (stated?.outcome === outcome ? stated.span : null)),
    votes: [],
    dissent: [],
    amounts: [],
    confidence: annotation.confidence,
    evidence: passages.flatMap((span) => evidenceOf(layout, span, ruleOf(annotation))),
  };
}

/** "It was agreed to repair the ⇥ AQ/BF ⏎ gate.": initials in a later column say who acts. */
function withoutAssignees(passages: readonly Span[], { layout, lexicon }: Segmented): readonly Span[] {
  const isAssignee = (block: Block): boolean => {
    const words = sliceOf(layout.text, block);
    const isInitials = /^\p{Lu}{2,3}(?:[ /,&]{1,3}\p{Lu}{2,3}){0,5}$/u.test(words);
    return Boolean(block.cell?.column) && isInitials && !isVerdict(fold(words), lexicon);
  };
  const own = passages.flatMap((passage) => {
    const cells = spansIn(layout.blocks, passage).filter(isAssignee);
    return cells.length > 0 ? outside(passage, cells, layout.text) : passage;
  });
  return own.length > 0 ? own : passages;
}

/** "OK", "NO" */
function isVerdict(folded: string, lexicon: Lexicon): boolean {
  return lacksSubject(folded, lexicon) || hasPhrase(resultMatchers(lexicon).operativeOpenings, folded);
}
