// Selects the profile whose template is most similar to a document.

import type { Layout } from '#extractors/layout/model.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { fingerprintOf } from './fingerprint.ts';
import { templateSimilarity } from './template.ts';

export interface Selection {
  readonly profile: Profile;
  /** Null for a profile without a template. */
  readonly similarity: number | null;
}

export interface SelectionOptions {
  /** Ignore each template's `minSimilarity`. */
  readonly force?: boolean;
  /** Wins a tie. Other ties go to the first name. */
  readonly preferred?: Profile | undefined;
}

/** The best match, otherwise a profile without a template, otherwise null. The order of `profiles` does not matter. */
export function selectProfile(
  layout: Pick<Layout, 'text'>,
  profiles: readonly Profile[],
  { force = false, preferred }: SelectionOptions = {},
): Selection | null {
  if (profiles.length === 0) return null;
  const fingerprint = fingerprintOf(layout);
  const matches = profiles.flatMap((profile): Selection[] => {
    if (profile.template === undefined) return [{ profile, similarity: null }];
    const similarity = templateSimilarity(fingerprint, profile.template);
    return force || similarity >= profile.template.minSimilarity ? [{ profile, similarity }] : [];
  });
  matches.sort(
    (one, other) =>
      (other.similarity ?? -1) - (one.similarity ?? -1) ||
      Number(other.profile === preferred) - Number(one.profile === preferred) ||
      compare(one.profile.name, other.profile.name) ||
      compare(JSON.stringify(one.profile), JSON.stringify(other.profile)),
  );
  return matches[0] ?? null;
}

function compare(one: string, other: string): number {
  return Number(one > other) - Number(one < other);
}
