// Builds the facts of one role: merges its annotations, pairs each with the rules' reading of its place, and parses it.
import type { FactValues } from '../../schemas/correction.ts';
import {
  type Annotation,
  type AnnotationOf,
  type FactAnnotation,
  type Role,
  ruleOf,
} from '../annotations/annotation.ts';
import { merge, ruleAnnotations } from '../annotations/merge.ts';
import { overlapIndex, sameSpan, sharedLength } from '../annotations/spans.ts';
import type { Span } from '../text/span.ts';
import { type CorrectableFact, changedValues, markCorrected, withRule } from './typed-values.ts';

/** A fact that was already parsed at the place of an annotation. */
export interface Known<Fact> {
  readonly fact: Fact;
  /** False if it only overlaps the annotation. */
  readonly isSame: boolean;
}

export interface Builder<R extends Role, Fact> {
  readonly role: R;
  /** The fact of an annotation of the rules. */
  ruled(annotation: AnnotationOf<R>): Fact | undefined;
  parse(annotation: AnnotationOf<R>, known: Known<Fact> | undefined): Fact;
  valuesOf(fact: Fact): FactValues;
  /** `changed` has only keys of this role. */
  retype(fact: Fact, changed: FactValues): Fact;
}

export interface Built<R extends Role, Fact> {
  readonly annotation: AnnotationOf<R>;
  /** The annotation, those that it amends, and last the one of the rules for the same place. */
  readonly lineage: readonly AnnotationOf<R>[];
  readonly fact: Fact;
}

export function buildFacts<R extends Role, Fact extends CorrectableFact>(
  annotations: readonly Annotation[],
  builder: Builder<R, Fact>,
): Built<R, Fact>[] {
  return withLineages(annotations, builder.role).map(({ annotation, amended, ruled }) => {
    const [first = annotation, ...later] = amended.toReversed();
    const fact = ruled && builder.ruled(ruled);
    const known = fact && { fact, isSame: sameSpan(ruled, first) };
    const start = builder.ruled(first) ?? parsed(first, known, builder);
    return {
      annotation,
      lineage: ruled ? [...amended, ruled] : amended,
      fact: later.reduce(
        (earlier, next) =>
          next.values ? withValues(earlier, next, builder) : parsed(next, { fact: earlier, isSame: true }, builder),
        start,
      ),
    };
  });
}

function parsed<R extends Role, Fact extends CorrectableFact>(
  annotation: AnnotationOf<R>,
  known: Known<Fact> | undefined,
  builder: Builder<R, Fact>,
): Fact {
  const fact = builder.parse(annotation, known);
  // A profile repeats the facts for which it has no model.
  const named = annotation.source === 'profile' && known?.isSame ? fact : withRule(fact, ruleOf(annotation));
  return withValues(named, annotation, builder);
}

/** Sets the values that a person typed. */
export function withValues<Fact extends CorrectableFact>(
  fact: Fact,
  { role, values, isReviewed }: FactAnnotation,
  builder: Pick<Builder<Role, Fact>, 'valuesOf' | 'retype'>,
): Fact {
  if (!values) return fact;
  // The details of a decision depend on its item, so they are set once it is placed.
  const { operative: _operative, amounts: _amounts, dissent: _dissent, elected: _elected, ...own } = values;
  const changed = changedValues(builder.valuesOf(fact), own);
  if (isReviewed && Object.keys(changed).length === 0) return fact;
  return builder.retype(markCorrected(fact, role, changed), changed);
}

interface Lineage<R extends Role> {
  readonly annotation: AnnotationOf<R>;
  /** The annotation and those that it amends, latest first. */
  readonly amended: AnnotationOf<R>[];
  /** The overruled annotation of the rules for the same place. None serves twice. */
  ruled?: AnnotationOf<R> | undefined;
}

/** The merged annotations of a role. */
export function withLineages<R extends Role>(annotations: readonly Annotation[], role: R): Lineage<R>[] {
  const isOwn = (each: FactAnnotation | undefined): each is AnnotationOf<R> => each?.role === role;
  const chain = (each: FactAnnotation | undefined): AnnotationOf<R>[] =>
    isOwn(each) ? [each, ...chain(each.amends)] : [];
  const all = merge(annotations, role).map((annotation): Lineage<R> => ({ annotation, amended: chain(annotation) }));
  const open = all.filter(({ amended }) => !amended.at(-1)?.parsed);
  if (open.length === 0) return all;
  const free = new Set(ruleAnnotations(annotations, role)).difference(new Set(all.flatMap(({ amended }) => amended)));
  const near = overlapIndex([...free]);
  for (const score of [(a: Span, b: Span) => Number(sameSpan(a, b)), sharedText])
    for (const entry of open.filter(({ ruled }) => !ruled)) {
      const span = entry.amended.at(-1) ?? entry.annotation;
      [entry.ruled] = near(span)
        .filter((each) => free.has(each) && score(span, each) > 0)
        .sort((a, b) => score(span, b) - score(span, a));
      if (entry.ruled) free.delete(entry.ruled);
    }
  return all;
}

function sharedText(span: Span, ruled: FactAnnotation): number {
  return sharedLength([span], ruled.role === 'heading' ? [ruled] : (ruled.parsed?.evidence ?? []));
}
