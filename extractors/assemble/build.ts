// Builds the facts of one role: merges its annotations, parses each, and sets the values that a person typed.
import { mainFields } from '#schemas/confirmation.ts';
import type { FactValues } from '#schemas/edits/correction.ts';
import {
  type Annotation,
  type AnnotationOf,
  type FactAnnotation,
  originalOf,
  type Role,
} from '../annotations/annotation.ts';
import { merge } from '../annotations/merge.ts';
import { type CorrectableFact, changedValues, markCorrected } from './typed-values.ts';

interface Editor<Fact> {
  valuesOf(fact: Fact): FactValues;
  /** `changed` has only keys of this role. `typed` also has the values that were typed as they already stood. */
  retype(fact: Fact, changed: FactValues, typed: FactValues): Fact;
}

export interface Builder<R extends Role, Fact> extends Editor<Fact> {
  readonly role: R;
  parse(annotation: AnnotationOf<R>): Fact;
}

export interface Built<R extends Role, Fact> {
  readonly annotation: AnnotationOf<R>;
  readonly fact: Fact;
}

export function buildFacts<R extends Role, Fact extends CorrectableFact>(
  annotations: readonly Annotation[],
  builder: Builder<R, Fact>,
): Built<R, Fact>[] {
  return merge(annotations, builder.role).map((annotation) => ({
    annotation,
    fact: withValues(builder.parse(originalOf(annotation)), annotation, builder),
  }));
}

const hasMainFields = (role: Role): role is Role & keyof typeof mainFields => role in mainFields;

/** Sets the values of an annotation, after those of the ones that it amends. */
export function withValues<Fact extends CorrectableFact>(
  parsed: Fact,
  { role, values, isReviewed, amends, confirms }: FactAnnotation,
  editor: Editor<Fact>,
): Fact {
  const fact = amends ? withValues(parsed, amends, editor) : parsed;
  if (!values || !hasMainFields(role)) return fact;
  // The kind, topic and details of a decision depend on its item, so they are set once it is placed.
  const {
    kind: _kind,
    topic: _topic,
    operative: _operative,
    amounts: _amounts,
    dissent: _dissent,
    elected: _elected,
    ...own
  } = values;
  const changed = changedValues(editor.valuesOf(fact), own);
  if (isReviewed && Object.keys(changed).length === 0) return fact;
  return editor.retype(markCorrected(fact, role, changed, confirms), changed, own);
}
