import { expect, it } from 'vitest';
import { withYears } from '#extractors/meetings/years.ts';

/** `day/month`, then perhaps a year of two or four digits, and a weekday after `w`. */
function dateOf(printed: string) {
  if (printed === '?') return undefined;
  const [, day, month, year, weekday] = /^(\d+)\/(\d+)(?:-(\d+))?(?:w(\d))?$/u.exec(printed) ?? [];
  const twoDigitYear = year?.length === 2;
  return {
    day: Number(day),
    month: Number(month),
    year: year ? Number(year) + (twoDigitYear ? 2000 : 0) : null,
    twoDigitYear,
    weekday: weekday ? Number(weekday) : null,
  };
}

it.each([
  ['between two meetings', '12/10-1907 9/11 3/12-1907', '1907 1907 1907'],
  ['over the new year', '12/11-1907 9/12 14/1 2/3-1908', '1907 1907 1908 1908'],
  ['after the last full date', '12/11-1907 9/12 14/1 2/6 1/11 5/2', '1907 1907 1908 1908 1908 1909'],
  ['before the first', '9/12 14/1 2/3-1908', '1907 1908 1908'],
  ['of annual meetings', '10/3-1901 8/3 12/3 9/3-1904', '1901 1902 1903 1904'],
  ['in a volume that starts with the newest', '2/3-1908 4/2-1908 9/12', '1908 1908 1907'],
  ['of a meeting entered a little late', '3/6-1907 30/7-1907 21/7 8/9-1907', '1907 1907 1907 1907'],
  ['by its weekday in a long gap', '1/1-1905 4/5w5 1/12-1907', '1905 1906 1907'],
  ['past a meeting without a date', '12/11-1907 ? 14/1', '1907 ? 1908'],
  ['with its century', '12/11-1899 14/1-00 2/3', '1899 1900 1900'],
  ['unless two digits alone would put it in the future', '12/11-35 14/12-35', '? ?'],
  ['unless no meeting has one', '12/11 14/1', '? ?'],
  ['unless two digits are far from every other year', '12/11-1907 14/12-40', '1907 ?'],
])('infers a year %s', (_, printed, years) => {
  expect(withYears(printed.split(' ').map(dateOf)).map((iso) => iso?.slice(0, 4) ?? '?')).toEqual(years.split(' '));
});
