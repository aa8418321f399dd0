// The schema of general.yaml: words that belong to no single kind of fact.
import * as z from 'zod';

import { numbers, phrases, words } from './list-schemas.ts';

export const generalWords = z.strictObject({
  /** The most frequent function words, in lowercase. They identify the language of a text. */
  functionWords: z.array(z.string().min(1)).readonly(),
  /** Abbreviations in lowercase, without their last full stop. They do not end a sentence. */
  abbreviations: words,
  /** Words that another must follow, in their printed case: "the", "No.". They apply to the lines of every language. */
  leadingWords: words,
  /** The order of a numeric date; null if several are common. `ymd` applies to 24-05-14, and is otherwise `dmy`. */
  dateOrder: z.enum(['dmy', 'mdy', 'ymd']).nullable(),
  /** Month names that `Intl` lacks, folded, with their number from 1 to 12. */
  extraMonths: numbers,
  /** Numbers in words, folded, as far as votes need them. */
  numberWords: numbers,
  /** Words after the hour of a time in words ("horas"), folded. Empty where times are not spelled out. */
  hours: words,
  /** Words for parts of an hour → minutes ("media" → 30), folded. */
  hourParts: numbers,
  /** Words for "and", folded. */
  and: words,
  /** Words for "neither", which deny what their sentence says of each name after them, and for "nor". */
  neither: words,
  /** Negations besides those of results.yaml: "no", "didn't". */
  denials: phrases,
  nor: words,
  /** Words that open a clause of a motion ("1. That the plan be adopted"), folded. */
  that: words,
  /** Values that say "none": "ingen", "-", folded. */
  none: words,
  /** Words for "page" in headers and footers: "side 3 af 9". */
  page: words,
  /** Words that mark a table as continued on another page, lower case. */
  continued: words,
  /** Labels that word processors print before a tracked change in the margin ("Deleted:"), lower case. */
  trackedChanges: words,
  /** Words of minutes that no other list has. They only extend the vocabulary that corrects OCR errors. */
  otherWords: words,
});
