// The schema of privacy.yaml: notes about what readers do not get, and sensitive subjects. They are no features of the tagger.
import * as z from 'zod';
import { personalSubject } from '#schemas/edits/masks.ts';
import { phrases, rows, words } from './list-schemas.ts';

export const privacyWords = z.strictObject({
  /** Words that keep something out of a copy, or limit it to one: "omitted", "not for", "only in". */
  omissions: phrases,
  /** Copies of the minutes, and the ways in which they reach their readers: "version", "website", "circulation". */
  copies: phrases,
  /** Words about one person's case. Those of policy, such as "health" or "children", would mark half of a council's items. */
  subjects: rows(personalSubject),
  /** Words that refer back to one person. In a language that omits its pronouns, also common verbs. */
  pronouns: phrases,
  /** Nouns for one private person: "neighbour", "tenant". */
  residents: phrases,
  /** Verbs of someone who addresses the meeting: "reported", "asked". */
  speech: phrases,
  /** Words beside which a subject is discussed in general: "campaign", "people with". */
  policy: phrases,
  /** Words that precede a place or an institution, but hardly a person: "the", "in". */
  beforePlaces: phrases.default([]),
  /** Words that make a name that of a place, firm or publication: "farm", "ltd". */
  placeWords: phrases,
  /** The kinds of street, as words of their own: "road", "rue". */
  streets: words,
  /** The ends of street names that are written as one word: "vej", "straße". */
  streetEndings: words.default([]),
  /** A home that is known by its number: "flat #". */
  dwellings: phrases,
  /** Where nouns are capitalised: determiners and adjectives that never precede a name ("each", "annual"). */
  beforeThings: phrases.default([]),
  /** Capitalised words are no name if all of them are listed here. List a given name ("August") only in a phrase. */
  commonWords: phrases.default([]),
});
