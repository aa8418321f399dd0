// Formats dates and numbers in the interface language.
import { moneyText } from '#exports/money.ts';
import { useMessages } from './language.tsx';

export interface Format {
  /** Takes YYYY-MM-DD. */
  date(date: string | null): string;
  /** The meetings of a volume share the name of its file, so the date comes first. */
  meeting(name: string, date: string | null | undefined): string;
  /** Takes an ISO timestamp and shows local time. */
  dateTime(timestamp: string): string;
  number(value: number): string;
  money(value: number, currency: string | null, inColumn?: boolean): string;
  percent(ratio: number): string;
}

function formatFor(locale: string): Format {
  const dates = new Intl.DateTimeFormat(locale, { day: 'numeric', month: 'short', year: 'numeric', timeZone: 'UTC' });
  const times = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' });
  const formatted = (format: Intl.DateTimeFormat, text: string): string =>
    Number.isNaN(Date.parse(text)) ? text : format.format(new Date(text));
  return {
    date: (date) => (date === null ? '–' : formatted(dates, date)),
    meeting: (name, date) => (date ? `${formatted(dates, date)} · ${name}` : name),
    dateTime: (timestamp) => formatted(times, timestamp),
    number: new Intl.NumberFormat(locale).format,
    money: (value, currency, inColumn) => moneyText(value, currency, locale, inColumn),
    percent: new Intl.NumberFormat(locale, { style: 'percent' }).format,
  };
}

const formats = { en: formatFor('en-GB'), da: formatFor('da') };

export function useFormat(): Format {
  return useMessages(formats);
}
