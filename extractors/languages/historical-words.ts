// The schema of historical.yaml: the spellings and date forms of older minutes.
import * as z from 'zod';

import { replacements, words } from './list-schemas.ts';

export const historicalWords = z.strictObject({
  /** The last year in which the old spelling was common, some time after its reform. */
  until: z.int(),
  /** Frequent words that reveal the old spelling in an undated text. */
  markers: words,
  /** From old letters to modern ones, which are never longer. Applied only where the result is a known word. */
  spellings: replacements,
  /** The same for whole words, such as plural verb forms. */
  words: replacements,
  /** Days of the month in words, from the first on. `|` separates variants. */
  days: words.transform((days) => days.join(', ')),
  /** Words between the parts of a date: "the 14th day of March in the year 1893". */
  dateFillers: words.transform((fillers) => fillers.join('|')),
});
export type HistoricalWords = Readonly<z.infer<typeof historicalWords>>;
