// The schema of access.yaml: closed business and personal data.
import * as z from 'zod';

import { phrases } from './list-schemas.ts';

export const accessWords = z.strictObject({
  /** Markers that are also everyday words ("closed"), and so count only where a marker is expected. */
  ambiguous: phrases,
  /** Those of them that a table may say of a tree, a road or a task. No feature of the tagger. */
  everyday: phrases,
  /** Words that show that a table may classify business or papers. No feature of the tagger. */
  classified: phrases,
  /** Labels that show this only in a form, left of their value. No feature of the tagger. */
  statusLabels: phrases.exactOptional(),
  /** Markers of a single item: "confidential item". */
  itemMarkers: phrases,
  /** Other markers, in addition to `items.closed`. */
  markers: phrases,
  /** Headings of a closed part, and titles of closed minutes. */
  closedParts: phrases,
  /** Headings that close a part only if nothing else is on the line: "Part II". */
  numberedParts: phrases.exactOptional(),
  /** Headings of an open part. */
  openParts: phrases,
  /** Phrases that indicate closed business wherever they appear: "behind closed doors". */
  mentions: phrases,
  /** Mentions that an item is kept from readers or guests: "omitted from the circulated copy". No feature of the tagger. */
  restrictions: phrases,
  /** Statements that the body withdraws to talk in private. They close later items only if they end their own. */
  recesses: phrases,
  /** Words in such a statement that show that the body came back. */
  returns: phrases,
  /** Statements that the whole document is closed. */
  wholeDocument: phrases,
  /** Statements that the public leaves. */
  closing: phrases,
  /** Statements that the public is back. Keep them narrow: a false match publishes closed business. */
  reopening: phrases,
  /** Negations, conditions and future forms, which invalidate a reopening. */
  hypothetical: phrases,
  /** Phrases that extend a closure to later items. */
  following: phrases,
  /** Phrases that limit a closure to the current item. */
  thisItem: phrases,
  /** Words that make a closing statement a proposal or a plan. This and the next three are no features of the tagger. */
  intended: phrases,
  /** Words that put it off. */
  later: phrases,
  /** Words that show that it takes effect at once. */
  immediate: phrases,
  /** Words that make a numbered item the start of a closure. */
  onwards: phrases,
  /** Phrases that contain one of the above but close nothing: "no closed session". */
  exceptions: phrases,
  /** Further exceptions, which are no feature of the tagger: "no items were confidential". */
  denials: phrases,
  /** Further statements that a closed session ends. Keep them narrow. This and the next seventeen are no features of the tagger. */
  resumptions: phrases,
  /** All that may stand before the time at which a closed session begins: "Entered". */
  starts: phrases,
  /** All that may stand between the time at which a closed session begins and the time of its end: "Exited". */
  ends: phrases,
  /** Words that make such a statement a plan, in addition to `hypothetical`. */
  expected: phrases,
  /** Words that, before any statement that a closed session ends, make it a request or an announcement. */
  requests: phrases,
  /** Words which show that such a request was met: "at the request of". */
  granted: phrases,
  /** Words that oppose or put off a motion or a decision to end the session: "but", "after". */
  reservations: phrases,
  /** The closed option of a form or legend: "confidential". */
  closedWords: phrases,
  /** Its open option: "public". */
  publicWords: phrases,
  /** The answer "no", and words that negate an option. */
  negatives: phrases,
  /** Names of the edition for the public: "public version". */
  publicVersions: phrases,
  /** Words that say that this edition lacks the closed business: "removed". */
  removals: phrases,
  /** Labels of a list that explains symbols. */
  legends: phrases,
  /** Words of a sentence that explains a symbol: "items marked * are exempt". */
  marked: phrases,
  /** Words that put a private meeting before the one that the minutes record. */
  beforehand: phrases,
  /** Words that show that such a sentence may be about these minutes after all. */
  ownMeeting: phrases,
  /** Statements that the minutes of an earlier closed session are approved, which is open business. */
  minutesApproved: phrases,
  /** Words that take up the minutes just named: "that they be adopted", "No comments." */
  minutesImplied: phrases,
  /** What may follow the approval of such minutes in its sentence: "as a true record". */
  resultEndings: phrases.exactOptional(),
  /** Words before the numbers of items. */
  itemWords: phrases,
  /** Words between the ends of a range of numbers. */
  rangeWords: phrases,
  /** Labels of personal identity numbers. */
  idLabels: phrases,
  /** Labels of telephone numbers. */
  phoneLabels: phrases,
  /** What else has a number that may be a valid telephone number: a case, an account. Without the word for "number". */
  codeLabels: phrases,
  /** ISO 3166 codes of the countries that a telephone number without a country code may be from. */
  phoneCountries: phrases,
  /** Genitive endings of names besides "s". After a slash comes the ending that it replaces: "sen/nen". */
  genitives: phrases,
  /** Case endings of names, without diacritics. They are added to the name and to each of its stems. */
  caseEndings: phrases.exactOptional(),
  /** The endings of those stems, written like `genitives`. */
  stemEndings: phrases.exactOptional(),
  /** Changes of the consonants before the last vowel of a stem, written like `genitives`. */
  gradations: phrases.exactOptional(),
});
export type AccessWords = Readonly<z.infer<typeof accessWords>>;
