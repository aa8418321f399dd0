// Decodes the candidates that a profile has adapted into annotations of its own.

import type { Annotation, AnnotationOf, Role } from '#extractors/annotations/annotation.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import { resolve } from '#extractors/resolve/resolve.ts';
import type { Candidate } from '#extractors/tagger/decode/candidates.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { targetsOf, waivedIn } from './targets.ts';

/** All annotations of a role; undefined if the profile does not adapt it. */
export type Adapted = <R extends Role>(role: R) => AnnotationOf<R>[] | undefined;

export function adaptedAnnotations(
  rules: Annotated,
  candidates: readonly Candidate[] | undefined,
  profile: Profile,
): Adapted {
  if (!candidates) return () => undefined;
  const roles = new Set(targetsOf(profile).map(({ role }) => role));
  const annotations = resolve({ rules, candidates, isAdapted: true, waived: waivedIn(profile) }).map(
    (each): Annotation => ({ ...each, source: 'profile' }),
  );
  return <R extends Role>(role: R) =>
    roles.has(role) ? annotations.filter((each): each is AnnotationOf<R> => each.role === role) : undefined;
}
