// The names of months and weekdays, from Intl, because the word lists of extraction are slow to load.

import { memoised } from '#catalogue/memoised.ts';
import { type Calendar, calendarOf } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';

const supported = (language: string): string =>
  /^[a-z]{2}$/u.test(language) && Intl.DateTimeFormat.supportedLocalesOf(language).length > 0 ? language : 'en';

/** English leaves the order of day and month open. */
export const calendarFor = memoised((language): Calendar => {
  const code = supported(language);
  return calendarOf(code, code === 'en' ? null : 'dmy', code === 'en' ? { sept: 9 } : {});
});

/** Folded, from Sunday on. */
export const weekdaysFor = memoised((language): string[] => {
  const format = new Intl.DateTimeFormat(supported(language), { weekday: 'long', timeZone: 'UTC' });
  return Array.from({ length: 7 }, (_, day) => fold(format.format(Date.UTC(2023, 0, 1 + day))));
});
