// Merges the annotations of all sources by precedence.
import { type Annotation, type AnnotationOf, annotationSources, type Role } from './annotation.ts';
import { overlap } from './spans.ts';

/** The annotations of a role that stand, in printed order. Each gives way to any overlapping one of a higher source. */
export function merge<R extends Role>(annotations: readonly Annotation[], role: R): AnnotationOf<R>[] {
  const claims = annotations.filter((each) => (each.role === 'not-fact' ? each.rejects : each.role) === role);
  const isFact = (claim: Annotation): claim is AnnotationOf<R> => claim.role === role;
  let merged: AnnotationOf<R>[] = [];
  for (const source of annotationSources.toReversed()) {
    const own = claims.filter((claim) => claim.source === source);
    if (own.length === 0) continue;
    const overruling = own.filter(({ replaces }) => !replaces);
    merged = merged.filter((lower) => !overruling.some((claim) => overlap(claim, lower) > 0));
    for (const claim of own) {
      if (isFact(claim)) merged.splice(indexFor(claim, merged), 0, claim);
      if (claim.replaces) merged = merged.filter((other) => !claim.replaces?.includes(other));
    }
  }
  return merged;
}

function indexFor({ inOrder, replaces, start }: Annotation, merged: readonly Annotation[]): number {
  if (inOrder) return merged.length;
  const replaced = replaces?.[0] ? merged.indexOf(replaces[0]) : -1;
  return replaced >= 0 ? replaced : merged.findLastIndex((other) => other.start <= start) + 1;
}

/** What the rules found, whether or not it stands. */
export function ruleAnnotations<R extends Role>(annotations: readonly Annotation[], role: R): AnnotationOf<R>[] {
  return merge(
    annotations.filter(({ source }) => source === 'rules'),
    role,
  );
}
