// A language's data → its lexicon: the data, its calendar and what the rooms compile from it, once a process.

import { type Calendar, calendarOf } from '../text/dates.ts';
import { memoised } from '../text/memoised.ts';
import { type NumberWords, numberWordsOf } from '../text/number-words.ts';
import { ordinalDaysOf } from './dates/ordinal-days.ts';
import type { Language } from './language.ts';

export interface Lexicon {
  readonly language: Language;
  readonly calendar: Calendar;
  readonly numbers: NumberWords;
  readonly abbreviations: ReadonlySet<string>;
  /** Words of money, without a last full stop. */
  readonly currencies: ReadonlySet<string>;
}

/** Given a language's data, returns its lexicon. */
export function lexiconOf(language: Language): Lexicon {
  const { general } = language;
  const numbers = numberWordsOf(general.numberWords, general.and);
  const isSpelling = Object.values(general.numberWords).includes(1000);
  let calendar: Calendar | null = null;
  let currencies: ReadonlySet<string> | null = null;
  return {
    language,
    /** Made when first asked: most documents are in one language, and `Intl` takes its time. */
    get calendar() {
      calendar ??= calendarOf(
        language.code,
        general.dateOrder,
        general.extraMonths,
        isSpelling ? { ...numbers, ordinals: ordinalDaysOf(language) } : null,
      );
      return calendar;
    },
    numbers,
    abbreviations: new Set(general.abbreviations),
    get currencies() {
      currencies ??= new Set(
        language.decisions.currencies.flatMap(([, words]) => words.map((word) => word.replace(/\.$/u, ''))),
      );
      return currencies;
    },
  };
}

/**
 * Keeps what a compile function makes of a lexicon: `const matcher = perLexicon((lexicon) => phraseMatcher(…))`,
 * then `matcher(lexicon)`. Compiled on first use, kept as long as the lexicon lives.
 */
export function perLexicon<T>(compile: (lexicon: Lexicon) => T): (lexicon: Lexicon) => T {
  const compiled = memoised(compile);
  // Nearly every call has the lexicon of the one before, and needs no lookup.
  let latest: { readonly lexicon: Lexicon; readonly value: T } | undefined;
  return (lexicon) => {
    if (latest?.lexicon !== lexicon) latest = { lexicon, value: compiled(lexicon) };
    return latest.value;
  };
}
