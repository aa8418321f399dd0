// Gives each decision its kind. It is business unless its words, its item's title or its list show otherwise.

import { type FactAnnotation, originalOf } from '#extractors/annotations/annotation.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { type Decision, type DecisionKind, decisionKind, type Item } from '#schemas/record.ts';
import { withTopic } from '../topics.ts';
import { markCorrected } from '../typed-values.ts';
import { isOnList } from './lists.ts';
import { isProcedure } from './procedure.ts';
import { isAmendment, isEarlyReading } from './steps.ts';

/**
 * The items have their corrections, so a kind follows a corrected text or title until a person sets the kind itself.
 * `origins` has the annotation of each decision by id.
 */
export function withKinds(
  items: readonly Item[],
  origins: ReadonlyMap<string, FactAnnotation>,
  lexicon: Lexicon,
): Item[] {
  return items.map((item) => ({
    ...item,
    decisions: item.decisions.map((decision) => {
      const annotation = origins.get(decision.id);
      const answered = annotation?.role === 'decision' ? originalOf(annotation).kind : undefined;
      const read = answered ?? kindRead(decision, item, items, lexicon);
      const kind = typedKind(annotation) ?? read;
      const marked = kind === read ? decision : markCorrected(decision, 'decision', { kind });
      return withTopic({ ...marked, kind }, annotation);
    }),
  }));
}

function kindRead(decision: Decision, item: Item, items: readonly Item[], lexicon: Lexicon): DecisionKind {
  if (isOnList(decision, item, items, lexicon) || isProcedure(decision, item, items, lexicon)) return 'procedure';
  const isStep = isAmendment(decision, item, items, lexicon) || isEarlyReading(decision, item, items, lexicon);
  return isStep ? 'step' : 'business';
}

function typedKind(annotation: FactAnnotation | undefined): DecisionKind | undefined {
  if (!annotation) return undefined;
  return decisionKind.options.find((kind) => kind === annotation.values?.kind) ?? typedKind(annotation.amends);
}
