// The schema of kinds.yaml: words that tell minutes from the papers around them.
import * as z from 'zod';
import { phrases } from './list-schemas.ts';

export const kindWords = z.strictObject({
  /** Titles of minutes besides those of items.yaml, which also divide a volume into its meetings. */
  minutes: phrases,
  /** A title of minutes only if it is the whole first line, above a date. */
  notes: phrases,
  /** Titles of a document that calls a meeting. Unlike "Agenda", they do not head a list inside minutes. */
  notices: phrases,
  /** Titles of reports, budgets, newsletters and the like. */
  papers: phrases,
  /** Words that make a title on their line an item of business: "Approval of the minutes". */
  business: phrases,
  /** More words that open a task in an agenda. In a title, they say what the meeting was for: "to discuss the roof". */
  tasks: phrases,
  /** Calls to a meeting that is still to come. */
  summons: phrases,
  /** Greetings and header fields of letters. */
  letters: phrases,
  /** Labels of wording that is only proposed. */
  drafts: phrases,
  /** Says who came or stayed away. An agenda's "Apologies for absence" does not. */
  presence: phrases,
  /** Reports that the meeting began or ended. An agenda's "Call to order" does not. */
  proceedings: phrases,
  /** Reports that business was done. A draft resolution is not worded so. */
  reported: phrases,
  /** Says that a meeting is not held. */
  cancelled: phrases,
  /** Words with which minutes are signed. */
  signatures: phrases,
  /** Short forms of "minutes" in the names of files. */
  abbreviations: phrases,
  /** Words of a link to the earlier part of a list on a website. */
  archives: phrases.default([]),
  /** The whole text of a link or button that shows more of a list. */
  more: phrases.default([]),
});
