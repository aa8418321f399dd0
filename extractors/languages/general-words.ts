// The schema of general.yaml: words that belong to no single kind of fact.
import * as z from 'zod';

import { numbers, words } from './list-schemas.ts';

export const generalWords = z.strictObject({
  /** The commonest small words, lower case: they tell the language of a text. */
  functionWords: z.array(z.string().min(1)).readonly(),
  /** Abbreviations without their last full stop, lower case: no sentence ends behind them. */
  abbreviations: words,
  /** Order of an all-number date; null where both are usual. */
  dateOrder: z.enum(['dmy', 'mdy']).nullable(),
  /** Month words beyond what Intl gives, folded → 1..12. */
  extraMonths: numbers,
  /** Numbers in words, folded, up to what votes need. */
  numberWords: numbers,
  /** Words behind the hour of a time in words ("horas"), folded; empty where times are not spelled out. */
  hours: words,
  /** Words for parts of an hour → minutes ("media" → 30), folded. */
  hourParts: numbers,
  /** Words for "and", folded. */
  and: words,
  /** Words that open a clause of a motion ("1. That the plan be adopted"), folded. */
  that: words,
  /** Values that say "none": "ingen", "-", folded. */
  none: words,
  /** Words for a page in page furniture ("side 3 af 9"). */
  page: words,
  /** Words that mark a table as continued on another page, lower case. */
  continued: words,
  /** Labels that word processors print before a tracked change in the margin ("Deleted:"), lower case. */
  trackedChanges: words,
  /** Words of minutes that no other list has. They only extend the vocabulary that corrects OCR errors. */
  otherWords: words,
});
export type GeneralWords = Readonly<z.infer<typeof generalWords>>;
