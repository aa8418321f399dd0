// Merges the annotations of one role with the facts that the rules found: corrections, model, profile, rules.
import { type Span, spanKey } from '../text/span.ts';
import { type Annotation, annotationSources, type FactAnnotation, type SourcedSpan } from './annotation.ts';
import { byStart, overlap } from './spans.ts';

export interface Merge<Role extends FactAnnotation['role'], Fact> {
  readonly role: Role;
  readonly ruleFacts: readonly Fact[];
  spanOf(fact: NoInfer<Fact>): Span;
  /** `confirmed` is the rules' fact on exactly this span. Returns null if the span does not parse. */
  build(annotation: FactAnnotation & { role: Role }, confirmed: Fact | undefined): Fact | null;
}

/** Returns the facts in printed order. A fact gives way to any overlapping annotation of a higher-ranking source. */
export function mergeFacts<Role extends FactAnnotation['role'], Fact>(
  annotations: readonly Annotation[],
  { role, ruleFacts, spanOf, build }: Merge<Role, Fact>,
): Fact[] {
  const claims = annotations.filter((each) => (each.role === 'not-fact' ? each.rejects : each.role) === role);
  if (claims.length === 0) return [...ruleFacts];
  const outranking = annotationSources.map((_, rank) => claims.filter((claim) => rankOf(claim) < rank));
  const survives = (span: Span, rank: number): boolean =>
    !(outranking[rank] ?? claims).some((claim) => overlap(claim, span) > 0);
  const unclaimed = Map.groupBy(
    ruleFacts.map((fact) => ({ ...spanOf(fact), fact })),
    spanKey,
  );
  const built = claims
    .filter((claim): claim is FactAnnotation & { role: Role } => claim.role === role && survives(claim, rankOf(claim)))
    .flatMap((annotation) => {
      const fact = build(annotation, unclaimed.get(spanKey(annotation))?.shift()?.fact);
      return fact === null ? [] : [{ start: annotation.start, end: annotation.end, fact }];
    });
  const kept = [...unclaimed.values()].flat().filter((span) => survives(span, annotationSources.length));
  return [...built, ...kept].sort(byStart).map(({ fact }) => fact);
}

export function rankOf({ source }: SourcedSpan): number {
  return annotationSources.indexOf(source);
}

/** The name that evidence gives as its rule, such as `profile-decision`. */
export function ruleOf({ source, role }: FactAnnotation): string {
  return `${source}-${role}`;
}
