// Defines the spellings and date forms of a language's older minutes.

export interface HistoricalWords {
  /** The last year in which the old spelling was common, some time after its reform. */
  readonly until: number;
  /** Frequent words that reveal the old spelling in an undated text. */
  readonly markers: readonly string[];
  /** From old letters to modern ones, which are never longer. Applied only where the result is a known word. */
  readonly spellings: Readonly<Record<string, string>>;
  /** The same for whole words, such as plural verb forms. */
  readonly words: Readonly<Record<string, string>>;
  /** Days of the month in words, from the first on. Commas separate days, and `|` separates variants. */
  readonly days: string;
  /** Words between the parts of a date, separated by `|`: "the 14th day of March in the year 1893". */
  readonly dateFillers: string;
}
