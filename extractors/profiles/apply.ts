// Extracts a document's facts with a profile.
import type { Profile } from '../../schemas/profile.ts';
import { extractFacts, type MinutesFacts } from '../facts/facts.ts';
import { withVocabulary } from './vocabulary.ts';

/** `rules` are the facts found without the profile. Pure. */
export function applyProfile(rules: MinutesFacts, profile: Profile): MinutesFacts {
  const segmented = withVocabulary(rules.segmented, profile);
  return segmented === rules.segmented ? rules : extractFacts(segmented);
}
