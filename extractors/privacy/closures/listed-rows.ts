// Tells the entries of a table of contents from the rows that divide them.
import type { Source } from './source.ts';

/** Among entries with numbers, one without a number divides them. A number that only the page prints does not count. */
export function hasNumberedRows({ record, listed, text }: Source, except: string): boolean {
  const others = record.items.filter(({ id, parent }) => id !== except && parent === null && listed?.has(id));
  const numbered = others.filter(({ id, number }) => {
    const [row, digits] = [listed?.get(id), number?.match(/\d+/u)?.[0]];
    if (!row || !digits) return Boolean(number);
    return text.slice(text.lastIndexOf('\n', row.start) + 1, row.end).match(/\d+/u)?.[0] === digits;
  });
  return numbered.length > 0 && 2 * numbered.length >= others.length;
}
