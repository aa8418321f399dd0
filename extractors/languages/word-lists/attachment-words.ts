// The schema of attachments.yaml: attachments, in lists and in sentences.
import * as z from 'zod';

import { phrases } from './list-schemas.ts';

export const attachmentWords = z.strictObject({
  /** Words for one attachment, before its number or letter: "bilag", "appendix", "exhibit". */
  nouns: phrases,
  /** Words next to a listed attachment that say that the public may read it. */
  open: phrases,
  /** The same for one that the public may not read. */
  closed: phrases,
  /** Beginnings of a title that close the attachment, if some words of `closed` also begin ordinary titles. */
  closedTitles: phrases.optional(),
  /** How a list at the end of the minutes names an item: "zu top #". */
  items: phrases,
  /** Single words after the type of a file: PDF-"fil". */
  files: phrases,
  /** Single words that make the date after them a part of the title: Plan "dated" 3 May. */
  dated: phrases,
  /** Heads of the column with the titles. */
  titleHeads: phrases,
  /** Heads of a column of attachments in a table of items, besides the labels of sections.yaml. */
  columnHeads: phrases,
  /** Lines of a list that are not attachments: "se alle bilag". */
  notListed: phrases,
  /** Phrases after the name of an attached document: "vedlægges", "is attached". */
  attached: phrases,
  /** The same in brackets: "vedlagt", "copy attached". */
  bracketed: phrases,
  /** Phrases before the name: "attached is", "vedlagt er". */
  attachedBefore: phrases,
  /** References whose last word begins the attachment's name, unless it is named earlier: "see attached" report. */
  pointers: phrases,
  /** References by number that count as an attachment where none is listed: "bilag #", "se bilag #". */
  mentions: phrases,
  /** Phrases for an attachment of another paper: "annexed to the contract". */
  elsewhere: phrases,
  /** Negations and future forms, which cancel these phrases: "ikke", "vil blive". */
  negations: phrases,
  /** Verbs and pronouns that end the name of the document: "blev", "which". */
  verbs: phrases,
  /** Verbs after which the name of the document begins: "fremlagde", "presented". */
  actives: phrases,
  /** Words that end a name after a pointer: "for" in "see attached report for details". */
  stops: phrases,
  /** Words after the name that introduce the author: "af", "by", "v/". */
  makers: phrases,
  /** Words before a name that are not part of it: "drøftelse af", "copy of". */
  lead: phrases,
  /** Articles and possessives that begin the name of a document within a sentence: "the", "his". */
  articles: phrases,
  /** Words that join an article to the preceding words: "of" in "the report of the board". */
  joining: phrases,
  /** Pronouns, which do not name a document: "den", "it", "which". */
  pronouns: phrases,
  /** Number of pages of an attachment, with the slot {number}. */
  pages: phrases,
});
export type AttachmentWords = Readonly<z.infer<typeof attachmentWords>>;
