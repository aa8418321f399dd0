// The schema of items.yaml: item headings and contents lists.
import * as z from 'zod';
import { itemClassification } from '../../schemas/item.ts';
import { documentKind } from '../../schemas/record.ts';
import { phrases, rows } from './list-schemas.ts';

export const itemWords = z.strictObject({
  /** Words before an item's number ("punkt", "pkt.", "sag nr."), as phrases. */
  words: phrases,
  /** Words that number items in order, first to last: each as the alternatives in which it is printed. */
  ordinals: z.array(phrases).readonly(),
  /** Heads of a contents list. */
  contents: phrases,
  /** Heads of an agenda printed before the minutes proper. */
  agenda: phrases,
  /** Ritual titles and title beginnings, with what kind of item they are. */
  ritual: rows(itemClassification),
  /** Headings that are never items: signatures, appeals guidance, distribution. */
  never: phrases,
  /** Beginnings of what stands behind the last item: signatures, certificates. */
  closings: phrases,
  /** Titles that tell the kind of document. */
  kinds: rows(documentKind),
  /** Words of a meeting that was held: past tense, presence, decisions. */
  held: phrases,
  /** Marks of closed and open items, at the start or end of a title or on a line of their own. */
  closed: phrases,
  open: phrases,
  /** Marks of items added at the meeting. */
  offAgenda: phrases,
  /** Labels before a case, journal or file number. */
  caseLabels: phrases,
  /** Labels before other numbers (documents, journal plan). */
  referenceLabels: phrases,
});
export type ItemWords = Readonly<z.infer<typeof itemWords>>;
