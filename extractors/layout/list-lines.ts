// Tells where the lines of labelled lists begin a field, and where they only wrap.
import type { Line } from './model.ts';

/** `Present: Ann Holm` and `Absent: Bo Ek` are two fields, however full the first line is, unless it ends within a name or a sentence. */
export function isNextField(first: Line, above: Line, line: Line): boolean {
  const hasLabel = ({ text }: Line): boolean => /^\p{Lu}[\p{L}/-]{2,24}(?: [\p{L}/-]{1,24}){0,2}: \p{Lu}/u.test(text);
  const isWhole = /(?:[,;)]|\p{Lu}\S{0,30} \p{Lu}\S{1,30})$/u.test(above.text.slice(-64));
  return [first, line].every(hasBoldLabel) || ([first, line].every(hasLabel) && isWhole);
}

export function hasBoldLabel({ words, boldLead, text }: Line): boolean {
  return /^\p{Lu}/u.test(text) && words[boldLead - 1]?.word.text.endsWith(':') === true;
}

/** Full names that show a list with commas. A row of a name, a place and an office has fewer. */
const minNames = 4;
/** Lines above a break that are searched for them. */
const listReach = 3;

/** What stands between the commas, without brackets, which may be open at either end. */
const entriesOf = (text: string): string[] =>
  text.replaceAll(/ ?\([^()]{0,200}(?:\)|$)|^[^()]{0,200}\)/gu, '').split(/(?<!-), ?/u);
const isFullName = (entry: string): boolean => /^\p{Lu}\S{0,30}(?: \S{1,30}){0,4} \p{Lu}[\p{L}'’-]{1,40}$/u.test(entry);
const isOneWord = (entry: string): boolean => /^\p{Lu}[\p{L}'’-]{1,40}$/u.test(entry);

/**
 * In a list of full names with commas, the break between these lines lies within an entry. One of its halves is a lone
 * word or a bracket, or the list has broken in that way before.
 *
 *   Bo Ek (A), Ida Marie       Bo Ek (A), Ida           Bo Ek (A), Ida Lund
 *   Lund (B), Per Dam (C)      Marie Lund (B), …        (B), Per Dam (C)
 */
export function wrapsEntry(paragraph: readonly Line[], line: Line): boolean {
  const above = paragraph.slice(-listReach);
  const text = above.map((each) => each.text).join(' ');
  if (!text.includes(', ') || /(?:[,;:]|\S\S\.)$/u.test(text.slice(-3)) || line.text.includes(':')) return false;
  const before = entriesOf(text);
  const [tail = '', [head = '', ...after]] = [before.pop(), entriesOf(line.text)];
  const names = [...before, ...after].filter(isFullName).length;
  if (2 * names <= before.length + after.length) return false;
  if (head === '') return names > 1;
  if (names < minNames) return false;
  const isCut = isOneWord(tail) || (isOneWord(head) && (after.length > 0 || line.text.endsWith(')')));
  return isCut || (after.length > 0 && isWrappedList(above));
}

/** Its lines are then no rows. */
export function isWrappedList(lines: readonly Line[]): boolean {
  return lines.some((line, i) => wrapsEntry(lines.slice(Math.max(0, i - listReach), i), line));
}
