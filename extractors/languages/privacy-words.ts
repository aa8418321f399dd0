// The schema of privacy.yaml: notes about what readers do not get, and sensitive subjects. They are no features of the tagger.
import * as z from 'zod';
import { sensitiveSubject } from '../../schemas/masks.ts';
import { phrases, rows } from './list-schemas.ts';

export const privacyWords = z.strictObject({
  /** Words that keep something out of a copy, or limit it to one: "omitted", "not for", "only in". */
  omissions: phrases,
  /** Copies of the minutes, and the ways in which they reach their readers: "version", "website", "circulation". */
  copies: phrases,
  /** Words about one person's case. Those of policy, such as "health" or "children", would mark half of a council's items. */
  subjects: rows(sensitiveSubject),
  /** Where nouns are capitalised: determiners and adjectives that never precede a name ("each", "annual"). */
  beforeThings: phrases.default([]),
  /** Capitalised words are no name if all of them are listed here. List a given name ("August") only in a phrase. */
  commonWords: phrases.default([]),
});
