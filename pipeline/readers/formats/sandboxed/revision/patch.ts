// Gives stored pages the words of a new typesetting, and leaves the others in their places. Corrections, clearances
// and the ids of a volume's meetings refer to those places.
import { closingKey, type LinkedText, type MarkedPage } from '../formatted/pages.ts';
import { a4, pitch, type TextPage, type TypedLine } from '../text-pdf.ts';
import { align } from './alignment.ts';

/** A word or a punctuation mark. */
export interface Token extends TypedLine {
  readonly page: number;
  /** Of its table, from 1. Outside tables, 0. */
  readonly column: number;
}

export interface Patch {
  /** Null if the new words or markings have no room there. */
  readonly pages: MarkedPage[] | null;
  readonly hasRemovals: boolean;
  /** The text of each row that has new words. */
  readonly extended: string[];
}

/** With more of its rows empty, a page no longer reads like the original. */
const maxLostRows = 15;
export const character = pitch * a4.size;
export const endOf = ({ x, text }: TypedLine): number => x + [...text].length * character;
const rowOf = ({ page, baseline }: Token): string => `${page} ${baseline}`;
export const lineOf = (token: Token): string => `${rowOf(token)} ${token.column}`;
const isFooter = ({ baseline }: TypedLine): boolean => baseline > a4.height - a4.margin;
const footerOf = (page: TextPage | undefined): TypedLine[] => page?.lines.filter(isFooter) ?? [];

export function patch(stored: readonly TextPage[], fresh: readonly MarkedPage[]): Patch {
  const [old, now] = [linesOf(stored), linesOf(fresh)];
  const pairs = align(old, now);
  const rows = Map.groupBy(now.flat(), rowOf);
  const placed = place(now, rows, pairs, stored);
  const footers = (pages: readonly TextPage[]): Set<string> =>
    new Set(
      pages.map((page) =>
        footerOf(page)
          .map(({ text }) => text)
          .join(''),
      ),
    );
  return {
    pages: placed && pagesWith(placed, old.flat(), stored, fresh),
    hasRemovals: pairs.size < old.flat().length || !footers(stored).isSubsetOf(footers(fresh)),
    extended: [...rows.values()]
      .filter((row) => row.some((token) => !pairs.has(token)))
      .map((row) => row.map(({ text }) => text).join(' ')),
  };
}

/** The borders of the cells of a row, from the left. */
function edgesAt(page: TextPage | undefined, baseline: number): number[] {
  return (page?.strokes ?? [])
    .filter(([, top, , bottom]) => top < baseline && baseline < bottom)
    .map(([x]) => x)
    .sort((a, b) => a - b);
}

/** Column by column, because that order does not depend on where lines and pages break. */
function linesOf(pages: readonly TextPage[]): Token[][] {
  const tokens = tokensOf(pages).sort((a, b) => a.column - b.column);
  return [...Map.groupBy(tokens, lineOf).values()];
}

export function tokensOf(pages: readonly TextPage[]): Token[] {
  return pages.flatMap((own, page) =>
    own.lines
      .filter((line) => !isFooter(line))
      .flatMap(({ text: all, x, baseline, font = 0 }) => {
        const column = edgesAt(own, baseline).filter((edge) => edge < x).length;
        return Array.from(all.matchAll(/[\p{L}\p{N}]{1,999}|\S/gu), ({ 0: text, index }) => ({
          text,
          x: endOf({ x, baseline, text: all.slice(0, index) }),
          baseline,
          font,
          page,
          column,
        }));
      }),
  );
}

/** A new word goes beside its neighbour, or into its empty cell, and pushes the rest of that line to the right. */
function place(
  lines: readonly Token[][],
  rows: ReadonlyMap<string, Token[]>,
  pairs: ReadonlyMap<Token, Token>,
  stored: readonly TextPage[],
): Map<Token, Token> | null {
  const placed = new Map<Token, Token>();
  const firstKnown = (tokens: readonly Token[] = []): Token | undefined =>
    tokens
      .values()
      .map((token) => pairs.get(token))
      .find(Boolean);
  const inCell = (token: Token): Token | undefined => {
    const beside = firstKnown(rows.get(rowOf(token)));
    const edge = beside && edgesAt(stored[beside.page], beside.baseline)[token.column - 1];
    return beside && edge ? { ...beside, column: token.column, x: edge + character } : undefined;
  };
  const ends = new Map<string, number>();
  for (const line of lines)
    for (const [i, token] of line.entries()) {
      const [old, before] = [pairs.get(token), line[i - 1]];
      const near = old ?? (before ? placed.get(before) : (firstKnown(line) ?? inCell(token)));
      if (near?.column !== token.column) return null;
      const space = before && endOf(before) === token.x ? 0 : character;
      const x = Math.max(near.x, (ends.get(lineOf(near)) ?? 0) + space);
      const own = x === old?.x ? old : { ...token, x, baseline: near.baseline, page: near.page };
      const page = stored[own.page];
      if (own !== old && endOf(own) > (edgesAt(page, own.baseline)[own.column] ?? page?.width ?? 0)) return null;
      ends.set(lineOf(own), endOf(own));
      placed.set(token, own);
    }
  return placed;
}

/** Null if a page holds both text that a marking closes and text that it does not, or has lost most of its text. */
function pagesWith(
  placed: ReadonlyMap<Token, Token>,
  old: readonly Token[],
  stored: readonly TextPage[],
  fresh: readonly MarkedPage[],
): MarkedPage[] | null {
  const changed = new Set(Array.from(new Set(old).symmetricDifference(new Set(placed.values())), rowOf));
  const byPage = Map.groupBy(placed, ([, { page }]) => page);
  const pages: MarkedPage[] = [];
  for (const [index, page] of stored.entries()) {
    const own = byPage.get(index) ?? [];
    const rows = new Set(page.lines.flatMap((line) => (isFooter(line) ? [] : line.baseline)));
    const lost = rows.difference(new Set(own.map(([, { baseline }]) => baseline))).size;
    if (lost > maxLostRows || (lost > 0 && own.length === 0)) return null;
    const sources = [...new Set(own.map(([token]) => fresh[token.page]))];
    if (new Set(sources.map((source) => closingKey(source?.markings))).size > 1) return null;
    const isChanged = ({ baseline }: TypedLine): boolean => changed.has(`${index} ${baseline}`);
    const links = own.flatMap(([token, moved]): LinkedText[] => {
      const link = fresh[token.page]?.links?.find(
        (each) => each.baseline === token.baseline && each.x <= token.x && token.x < endOf(each),
      );
      return link ? [{ ...moved, url: link.url }] : [];
    });
    const lines = [
      ...page.lines.filter((line) => !isFooter(line) && !isChanged(line)),
      ...own.map(([, token]) => token).filter(isChanged),
      ...footerOf(sources[0]),
    ];
    pages.push({
      ...page,
      links,
      lines: lines.sort((a, b) => a.baseline - b.baseline),
      markings: sources[0]?.markings ?? [],
    });
  }
  return pages;
}
