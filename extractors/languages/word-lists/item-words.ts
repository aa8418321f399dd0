// The schema of items.yaml: item headings and contents lists.
import * as z from 'zod';
import { itemClassification } from '#schemas/item.ts';
import { documentKind } from '#schemas/record.ts';
import { phrases, rows } from './list-schemas.ts';

export const itemWords = z.strictObject({
  /** Words before an item's number ("punkt", "pkt.", "sag nr."), as phrases. */
  words: phrases,
  /** Ordinal words that number items, from the first on, each with its variants. */
  ordinals: z.array(phrases).readonly(),
  /** Headings of a contents list. */
  contents: phrases,
  /** Beginnings of the line above the licence of an e-book. Only the English ones are read, whatever the book's language. */
  endMarks: phrases.default([]),
  /** Headings of an agenda that is printed before the minutes. */
  agenda: phrases,
  /** Routine titles and beginnings of titles, by the kind of item. */
  ritual: rows(itemClassification),
  /** Headings that are never items: signatures, appeals guidance, distribution. */
  never: phrases,
  /** Beginnings of the text after the last item: signatures, certificates. */
  closings: phrases,
  /** Titles, by the kind of document. */
  kinds: rows(documentKind),
  /** Words that show that a meeting was held: past tense, presence, decisions. */
  held: phrases,
  /** Markers of closed items, at the start or end of a title or on a line of their own. */
  closed: phrases,
  /** The same for open items. */
  open: phrases,
  /** Markers of items that were added at the meeting. */
  offAgenda: phrases,
  /** Labels before a case, journal or file number. */
  caseLabels: phrases,
  /** Labels before other numbers (documents, journal plan). */
  referenceLabels: phrases,
  /** Labels before the person or office that brings a matter, which is never its title. */
  sponsorLabels: phrases,
});
