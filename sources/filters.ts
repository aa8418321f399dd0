// Chooses among the entries of a listing, and counts them by body and year.
import type { FoundBody, SourceFilters } from '#schemas/web.ts';
import type { SourceEntry } from './source.ts';
import { decoded } from './web/address.ts';

const plain = (text: string): string => text.normalize('NFC').toLowerCase().replace(/\s+/g, ' ').trim();

/** A link without a day may still name its year: "Minutes, spring 2019". Of several, the latest counts. */
function yearOf({ day, name }: SourceEntry): number | null {
  const years = day ? [day.slice(0, 4)] : name.match(/(?<![\d/])(?:19|20)\d\d(?![\d/])(?![-–]\d\d\b)/g);
  return years && Math.max(...years.map(Number));
}

/** What is not known of an entry leaves it in. */
export function isWanted(entry: SourceEntry, filters: SourceFilters): boolean {
  const { from = '', exclude = [], excludeBodies = [], onlyMinutes, papers } = filters;
  const { address, name, day, body = '', kind = 'minutes', supplied } = entry;
  if (kind !== 'minutes' && (supplied ? !papers : onlyMinutes)) return false;
  // An agenda is published before its meeting, but not years before.
  if (!day && entry.published && Number(entry.published.slice(0, 4)) + 1 < Number(from.slice(0, 4))) return false;
  if (day ? day < from : (yearOf(entry) ?? Infinity) < Number(from.slice(0, 4))) return false;
  // The address of a system's file says nothing about it.
  const texts = [body, name, supplied ? '' : decoded(address.replace(/^https?:\/\/[^/]{1,300}/, ''))].map(plain);
  return (
    !excludeBodies.some((each) => plain(each) === texts[0]) &&
    !exclude.some((words) => texts.some((text) => text.includes(plain(words))))
  );
}

export function bodiesOf(entries: readonly SourceEntry[]): FoundBody[] {
  return [...Map.groupBy(entries, ({ body = '' }) => body)]
    .sort(([one], [other]) => one.localeCompare(other, 'en'))
    .map(([name, own]) => ({
      name,
      count: own.length,
      years: Array.from(Map.groupBy(own, yearOf), ([year, { length }]) => ({ year, count: length })).sort(
        (one, other) => (other.year ?? 0) - (one.year ?? 0),
      ),
    }));
}
