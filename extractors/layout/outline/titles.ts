// Finds the title of an entry as a heading on a page, whatever its case, punctuation and line breaks.
import { memoised } from '#extractors/text/memoised.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Layout, Line } from '../model.ts';

const t = {
  /** Letters by which a title is searched. Its end may be cut off or reworded. */
  searchLetters: 20,
  /** The share of a title that has to be printed. */
  printedShare: 0.7,
  /** Characters in front of a title on its line, such as "Item 12: (Public)". */
  leadChars: 40,
  /** Lines by which a heading may go on after the end of its entry. */
  furtherLines: 3,
  /** Points by which two lines of one heading may differ in size. */
  sameSizePt: 0.6,
} as const;

export interface PrintedTitle extends Span {
  /** The start of its first line. */
  readonly from: number;
  readonly line: Line;
}

interface PageText {
  readonly lines: readonly Line[];
  /** Its letters and digits in lowercase, and the offset of each. */
  readonly key: string;
  readonly offsets: readonly number[];
}

const startOf = ({ words }: Line): number => words[0]?.start ?? 0;
const endOf = ({ words }: Line): number => words.at(-1)?.end ?? 0;
const keyCharacter = /[\p{L}\p{N}]/gu;
const lowercase = (character: string): string => character.toLowerCase().slice(0, 1);

export const titleKey = (title: string): string => (title.match(keyCharacter) ?? []).map(lowercase).join('');

/** The lines of the body that are in no contents list, by page. */
export const linesByPage: (layout: Layout) => ReadonlyMap<number, Line[]> = memoised(({ blocks }: Layout) =>
  Map.groupBy(
    blocks.flatMap(({ lines, contents }) => (contents ? [] : lines)),
    ({ page }) => page,
  ),
);

const pageTexts = new WeakMap<readonly Line[], PageText>();

function pageText(lines: readonly Line[], text: string): PageText {
  const found = lines.flatMap((line) =>
    Array.from(text.slice(startOf(line), endOf(line)).matchAll(keyCharacter), (match) => ({
      character: lowercase(match[0]),
      offset: startOf(line) + match.index,
    })),
  );
  return { lines, key: found.map(({ character }) => character).join(''), offsets: found.map(({ offset }) => offset) };
}

export interface Search {
  readonly page: number;
  /** The offset from which to look. */
  readonly from: number;
  /** The heading may go on after the title's last word. */
  readonly mayBeCut: boolean;
}

/** The first line of the page that the title heads. Its number may be printed otherwise there. */
export function findTitle(title: string, layout: Layout, search: Search): PrintedTitle | null {
  const lines = linesByPage(layout).get(search.page);
  if (!lines) return null;
  const page = pageTexts.getOrInsertComputed(lines, () => pageText(lines, layout.text));
  const unnumbered = title.replace(/^\D{0,10}\d\S{0,10}\s/u, '');
  for (const key of new Set([title, unnumbered].map(titleKey))) {
    const start = key.slice(0, t.searchLetters);
    for (let at = start ? page.key.indexOf(start) : -1; at >= 0; at = page.key.indexOf(start, at + 1)) {
      const found = headingAt(at, key, page, layout, search);
      if (found) return found;
    }
  }
  return null;
}

function headingAt(at: number, key: string, page: PageText, { text }: Layout, search: Search): PrintedTitle | null {
  let length = 0;
  while (length < key.length && page.key[at + length] === key[length]) length++;
  const [start = 0, last = 0] = [page.offsets[at], page.offsets[at + length - 1]];
  const lineAt = (offset: number): number => page.lines.findIndex((line) => offset < endOf(line));
  const [line, lastLine] = [page.lines[lineAt(start)], page.lines[lineAt(last)]];
  if (!line || !lastLine || start < search.from || last < start || length < t.printedShare * key.length) return null;
  const [lead, rest] = [text.slice(startOf(line), start), text.slice(last + 1, endOf(lastLine))];
  if (lead.length > t.leadChars || /\p{L}$/u.test(lead) || (/\p{L}/u.test(lead) && !/\d/u.test(lead) && !line.bold))
    return null;
  if (/[.·…]{4}/u.test(rest)) return null;
  const found = { from: startOf(line), line, start };
  const isShort = length < key.length || search.mayBeCut;
  if (!isShort && !/[\p{L}\p{N}]/u.test(rest)) return { ...found, end: endOf(lastLine) };
  const isRunIn = line.boldLead + line.underlinedLead > 0 || /^[.:] /u.test(rest);
  if (!isShort && !lastLine.bold) return isRunIn && !/^\p{L}/u.test(rest) ? { ...found, end: last + 1 } : null;
  return { ...found, end: endOf(lastOfHeading(page.lines.slice(lineAt(last)), text) ?? lastLine) };
}

/** The last of the first lines that belong to one paragraph, or are bold in one size and close together. */
function lastOfHeading(lines: readonly Line[], text: string): Line | undefined {
  const goesOn = (above: Line, below: Line | undefined): boolean =>
    below !== undefined &&
    below.bold === above.bold &&
    Math.abs(below.size - above.size) < t.sameSizePt &&
    (text[startOf(below) - 1] !== '\n' || (above.bold && below.baseline - above.baseline < 1.5 * above.size));
  return lines.slice(0, t.furtherLines + 1).find((line, i) => !goesOn(line, lines[i + 1])) ?? lines[0];
}
