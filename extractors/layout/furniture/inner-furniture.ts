// Finds headers, footers and page numbers that are not at the edge of their page, by those of the other pages.
//
//   Council minutes   1 / 12      ← the footer of all pages
//   .                             ← a stray mark or a file code, on this page only
import type { FurnitureKind, Line } from '../model.ts';
import { layoutThresholds as t } from '../thresholds.ts';
import type { PageRows } from './page-labels.ts';
import { runningKey } from './running-keys.ts';

type Found = ReadonlyMap<Line, FurnitureKind>;

/** Given the furniture found so far, returns the rows in the margins that repeat it, and the stray marks beside them. */
export function innerFurniture(pages: readonly PageRows[], found: Found): [Line, FurnitureKind][] {
  const known = Map.groupBy(found.keys(), runningKey);
  const kindOf = (line: Line): FurnitureKind | undefined => {
    const isTwin = ({ page, baseline }: Line): boolean =>
      page !== line.page && Math.abs(baseline - line.baseline) < t.indentPt;
    return found.get(known.get(runningKey(line))?.find(isTwin) ?? line);
  };
  return pages.flatMap(({ page, rows, height }) => {
    const zone = t.furnitureZone * height;
    const head = rows.filter(({ baseline }) => baseline < zone);
    const foot = rows.filter(({ baseline }) => baseline > height - zone).reverse();
    // The title on the first page may have the words and the place of the later headers.
    return (page > 1 ? [head, foot] : [foot]).flatMap((margin) => {
      const repeated = margin.filter(({ lines }, i) => i > 0 && lines.every(kindOf));
      const outer = margin.slice(0, margin.findLastIndex((row) => repeated.includes(row)) + 1);
      return outer
        .flatMap((row) => (repeated.includes(row) || !row.lines.some(hasText) ? row.lines : []))
        .map((line): [Line, FurnitureKind] => [line, found.get(line) ?? kindOf(line) ?? 'running-line']);
    });
  });
}

export const hasText = ({ text }: Line): boolean => /[\p{L}\p{N}]/u.test(text);

/** `Side 3 af 9`, `Page 1 of 8`, `3/9`: a page and the number of pages. */
export function pageOfPages(text: string): { number: number; total: number } | null {
  const found = /^[-–\s]{0,3}(?:\p{L}{1,8}\.?\s)?(\d{1,4})\s?(?:\/|\p{Ll}{1,3}\s)\s?(\d{1,3})[-–\s.]{0,3}$/u.exec(
    text.trim(),
  );
  const [number, total] = [Number(found?.[1]), Number(found?.[2])];
  return number <= total ? { number, total } : null;
}

/**
 * `3 / 9` within the text looks like a lost vote. It is a page number if it fills a gap among those of the other pages,
 * or if the text counts from `1 / 9` to `9 / 9`, as one does that was copied from printed pages.
 */
export function innerPageNumbers(pages: readonly PageRows[], found: Found): Line[] {
  const labels = pages.flatMap(({ rows }) =>
    rows.flatMap(({ lines }) =>
      lines.flatMap((line) => {
        const label = pageOfPages(line.text);
        return label ? { ...label, line, isAlone: lines.length === 1 } : [];
      }),
    ),
  );
  return [...Map.groupBy(labels, ({ total }) => total)].flatMap(([total, series]) => {
    const printed = series.filter(({ line }) => found.has(line));
    const offsets = new Set(printed.map(({ line, number }) => line.page - number));
    const numbered = new Set(printed.map(({ line }) => line.page));
    const isWhole =
      total > 1 && series.length === total && series.every(({ number, isAlone }, i) => isAlone && number === i + 1);
    return series
      .filter(({ line, number }) => isWhole || (offsets.has(line.page - number) && !numbered.has(line.page)))
      .map(({ line }) => line);
  });
}
