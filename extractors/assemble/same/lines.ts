// Finds the paragraph or table row in which a sum is printed.
import { crownSign } from '#extractors/text/international.ts';

/** Characters. A longer line is prose. */
const maxCell = 160;
/** Characters above a sum in which its list is looked at. */
const listReach = 4000;

/** The text before the sum at the offset, and from it on. Undefined if the offset does not lead to it. */
export function lineAround(text: string, at: number, verbatim: string): [before: string, after: string] | undefined {
  const [start, end] = [at > 0 ? text.lastIndexOf('\n', at - 1) + 1 : 0, text.indexOf('\n', at)];
  const [before, after] = [text.slice(start, at), text.slice(at, end < 0 ? undefined : end)];
  const line = before + after;
  if (after === '' || !line.replaceAll('\t', ' ').includes(verbatim)) return undefined;
  if (/\p{L}{4}/u.test(line)) return [before, after];
  const above = text
    .slice(Math.max(0, start - listReach), start)
    .split('\n')
    .slice(0, -1);
  return [[...wrappedCells(above, line), before].join('\t'), after];
}

const hasSum = new RegExp(
  String.raw`(?:\p{Sc} ?\d[\d.,]{0,15}|\d[.,]\d\d|\d ?\p{Sc}|\d ${crownSign})(?![.,/]?\d)`,
  'u',
);
const endsWithSum = new RegExp(String.raw`(?:\p{Sc} ?[\d.,]{1,15}|\d[.,]\d\d|\d ?\p{Sc}|\d ${crownSign})$`, 'u');

/**
 * A sum in a line of its own follows its payee and purpose, but only in a list whose entries end with their sums.
 * Otherwise the lines above it are the rest of another entry.
 */
function wrappedCells(above: readonly string[], line: string): string[] {
  const list = above.slice(above.findLastIndex((text) => text.length > maxCell || text.endsWith(':')) + 1);
  const previous = list.findLastIndex((text) => hasSum.test(text));
  if (opensWithSum(list) || [line, list[previous] ?? ''].some(hasCellAfterSum)) return [];
  const cells = list.slice(previous + 1);
  return cells.slice(cells.at(-1)?.includes('\t') ? -1 : -2);
}

function hasCellAfterSum(row: string): boolean {
  const last = row.split('\t').slice(1).at(-1) ?? '';
  return /\p{L}{2}/u.test(last) && !endsWithSum.test(last);
}

/** The first sum stands alone, with nothing above it but a sentence that leads to the list. */
function opensWithSum(list: readonly string[]): boolean {
  const at = list.findIndex((text) => hasSum.test(text));
  if (at < 0 || /\p{L}{4}/u.test(list[at] ?? '')) return false;
  return at === 0 || (Boolean(list[at - 1]?.endsWith('.')) && !list.at(-1)?.endsWith('.'));
}
