// The schema of catalogue.yaml: keywords, search and the comparison of names. All entries are lowercase words.
import * as z from 'zod';

import { phrases, words } from './list-schemas.ts';

export const catalogueWords = z.strictObject({
  /** Words that any minutes use, whatever the subject. They and their inflections are never keywords. */
  common: words,
  /** Words or endings for "meeting" that can be dropped from a body's name: "Board Meeting", "bestyrelsesmøde". */
  meetings: words,
  /** Words or endings for a meeting that is itself the body: "generalforsamling". */
  assemblies: words,
  /** Kinds of meeting of one body: "ordinary", "special". */
  qualifiers: words,
  /** The qualifiers that make a body of a plain meeting: "Annual Meeting". */
  annual: words,
  /** Words that mark a file name as that of a draft. A hyphen stands for a space. */
  drafts: words,
  /** Words that mark it as that of a corrected or final edition. */
  revisions: words.default([]),
  /** Words that mark it as that of an edition without personal details. */
  redactions: words.default([]),
  /** Words before either that say it is not so, or not yet. A hyphen stands for a space. */
  negations: words.default([]),
  /** Nouns for documents that form a compound with a word for a draft: "referatudkast". */
  documents: words,
  /** Words of unfilled fields and of the titles of documents. A name of only such words names nobody. */
  placeholders: words,
  /** Nouns before the number of an attachment, also as file names abbreviate them. A hyphen stands for a space. */
  attachments: words,
  /** Likewise before the number of an agenda item: "Item [4]". */
  agendaItems: words,
  /** Names of folders that say only what sort of files they hold: "Papers", "Scans". */
  folders: words.default([]),
  /** Titles that can remain in front of a printed name, without their full stops. */
  titles: words,
  /** The lowercase parts of surnames: "van", "da". */
  particles: words,
  /** The key of an office, then its names, joined by `=`. A hyphen stands for a space. */
  offices: words,
  /** Phrases that say who presides. A hyphen stands for a space, `name` for the person, and `any` for a few words. */
  presiding: words.default([]),
  /** Articles, prepositions and legal forms, which do not distinguish names. */
  fillers: words,
  /** Words that the short name of a body omits: "Board [of Directors]". */
  neutral: words,
  /** Nouns or endings that name a body. Added to a name, they make another body: "Council [Finance Committee]". */
  bodies: words,
  /** The words in the name of the body whose officers a general meeting elects: "Executive Committee". */
  boards: words,
  /** The words in the name of the body that governs a public authority: "Town Council", "byrådet". */
  councils: words.default([]),
  /** Words that mark a meeting of several bodies: "Joint", "fællesmøde". */
  joint: words.default([]),
  /** Words that stand between the bodies of such a meeting: "and", "with". */
  conjunctions: words.default([]),
  /** Nouns that do not identify an organization on their own. */
  organizations: words,
  /** Those of them, and of the jurisdictions, that one municipality uses side by side: "commune", "ville", "mairie". */
  municipalities: words.default([]),
  /** Two words that end in one of them, but name a part of a town: "historic district". */
  areas: words.default([]),
  /** The levels of government that a letterhead lists, the largest first: "State of …, County of …". */
  jurisdictions: words.default([]),
  /** Derivational suffixes that the stemmer leaves: "kloak|ering". */
  derivations: words,
  /** Nouns that often form part of a compound, although they are short: "Rad|weg". */
  compoundParts: words,
  /** The words of a question that name no subject, even with a capital: "When", "[what was] decided", German "Sie". */
  questions: words.default([]),
  /** Letters in an old and in today's spelling, joined by `=`. Leave out pairs that tell modern words apart. */
  spellings: words.default([]),
  /** Endings of two forms of a word, or of their stems, that the stemmer does not connect: "cy|kel=kl". */
  inflections: words.default([]),
  /** Words that a title gains when its matter is taken up again: "Car park (continued)", "Car park (page 12)". */
  resumed: words,
  /** Words of a title that say how a matter is handled, and not what it is: "Approval of the revised [plan]". */
  procedural: words,
  /** Endings in which a verb and its nouns differ: "demoli|shing", "demoli|tion". */
  verbalEndings: words,
  /** Phrases for the headings of the parts of an item, which name no subject: "Public comments". */
  itemParts: phrases,
  /** The kinds of measure that keep their number from meeting to meeting, each with its spellings joined by `=`. */
  measures: words,
  /** Likewise, those that each body numbers by itself. */
  bodyMeasures: words,
  /** Phrases that stand right before the measure that an item deals with, and not before one that it cites. */
  measureLeads: phrases,
  /** Labels of a field that has only the number under which the item's measure was passed. */
  measureFields: phrases.optional(),
  /** Phrases for amending or repealing a measure, but not for adopting it "as amended". */
  measureChanges: phrases,
  /** Phrases for the readings of a measure. The last is a third or final one, or several that are held together. */
  firstReading: phrases,
  secondReading: phrases,
  lastReading: phrases,
  /** Nouns for minutes, also as the end of a compound. Of a noun in two words, the last. */
  minutes: words.default([]),
  /** Further words with which a body approves its own minutes: "[confirm] the minutes of the meeting [held] on". */
  approving: words.default([]),
  /** Words that mark those minutes as something else: "[closed] session", "were [received]". */
  otherMinutes: words.default([]),
  /** Names, letters and abbreviations of one party, joined by `=`. A hyphen stands for a space. */
  parties: words,
});
export type CatalogueWords = Readonly<z.infer<typeof catalogueWords>>;
