// The schema of attachments.yaml: attachments, in lists and in sentences.
import * as z from 'zod';

import { phrases } from './list-schemas.ts';

export const attachmentWords = z.strictObject({
  /** Words for one attachment, before its number or letter: "bilag", "appendix", "exhibit". */
  nouns: phrases,
  /** Words beside a listed attachment that say whether the public may read it. */
  open: phrases,
  closed: phrases,
  /** Lines of a list that are no attachment: "se alle bilag". */
  notListed: phrases,
  /** What a sentence says of a paper that is attached; the paper is named before: "vedlægges", "is attached". */
  attached: phrases,
  /** The same, printed in brackets behind the name: "vedlagt", "copy attached". */
  bracketed: phrases,
  /** The paper is named behind: "attached is", "vedlagt er". */
  attachedBefore: phrases,
  /** A pointer whose last word opens the attachment's name where nothing names it before: "see attached" report. */
  pointers: phrases,
  /** Mentions by number that stand for an attachment where none is listed, in brackets or behind a word: "bilag #", "se bilag #". */
  mentions: phrases,
  /** Turns one of these into its opposite or into the future: "ikke", "vil blive". */
  negations: phrases,
  /** Verbs and pronouns at which the name of the paper ends: "blev", "which". */
  verbs: phrases,
  /** Verbs behind which the name of the paper begins: "fremlagde", "presented". */
  actives: phrases,
  /** Words at which a name behind a pointer ends: "see attached report for details". */
  stops: phrases,
  /** Words behind the name that tell whose it is, not what it is: "af", "by", "v/". */
  makers: phrases,
  /** Words before a name that are no part of it: "drøftelse af", "copy of". */
  lead: phrases,
  /** Articles and possessives with which the name of a paper begins inside a sentence: "the", "his". */
  articles: phrases,
  /** Words before an article that join it to what stands before: "of" in "the report of the board". */
  joining: phrases,
  /** Pronouns that name no paper: "den", "it", "which". */
  pronouns: phrases,
  /** Number of pages of an attachment, with the slot {number}. */
  pages: phrases,
});
export type AttachmentWords = Readonly<z.infer<typeof attachmentWords>>;
