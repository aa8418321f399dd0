// Finds the headers and footers that no other page repeats: in short minutes, on the first page only, or on all but the first.
//
//                           2 | Page      ← names its own page
//   Board of Directors, 9 January         ← below the page number
import { lexicons } from '#extractors/languages/languages.ts';
import { mostCommon } from '../lines.ts';
import type { FurnitureKind, Line } from '../model.ts';
import type { Row } from '../rows.ts';
import { layoutThresholds as t } from '../thresholds.ts';

export interface PageRows {
  readonly page: number;
  readonly height: number;
  readonly rows: Row[];
}

/** Layout runs before the language is known. */
export const pageWords = new Set(lexicons.flatMap(({ language }) => language.general.page));

/** Given a page and the furniture found so far, returns its further furniture. */
export function unrepeatedFurniture(page: PageRows, found: ReadonlyMap<Line, FurnitureKind>): [Line, FurnitureKind][] {
  const zone = t.furnitureZone * page.height;
  const rows = page.rows.filter(({ lines }) => lines.some((line) => !found.has(line)));
  const head = rows.slice(0, 1).filter((row) => page.page > 1 && row.baseline < zone && hasLabel(row, page.page));
  const [top] = rows;
  if (top && top.baseline < zone && isExcerptHeader(top)) head.push(top);
  if (top && page.page > 1 && continuesItem(top)) head.push(top);
  const foot = page.rows.filter(({ baseline }) => baseline > page.height - zone).slice(-t.footerRows);
  const labelled = foot.findIndex((row) => hasLabel(row, page.page));
  const smallPrint = smallPrintOf(rows, page.height);
  return [...head, ...(labelled < 0 ? [] : foot.slice(labelled)), ...smallPrint]
    .flatMap(({ lines }) => lines.filter((line) => !found.has(line)))
    .map((line) => [line, isPageLabel(line.text, page.page) ? 'page-number' : 'running-line']);
}

const continuedWords = new Set(
  lexicons.flatMap(({ language }) => language.general.continued.map((word) => word.replace('.', ''))),
);

/** `§ 12 continued    Case 2031/45` above the text of a page. */
function continuesItem({ lines: [first, ...others] }: Row): boolean {
  const words = first?.text.toLowerCase().match(/[\p{L}'’]{1,40}|\d{1,4}|§/gu) ?? [];
  const rest = words.filter((word) => !continuedWords.has(word));
  const isNumber = rest.length === words.length - 1 && /^§ \d{1,4}$|^\d{1,4} §$/u.test(rest.join(' '));
  return isNumber && others.every(({ text }) => /\d/u.test(text));
}

/** `Page 12    The Courier    May 1961`: a page scanned from a periodical keeps its own number. */
function isExcerptHeader({ lines }: Row): boolean {
  const isLabel = ({ text, scanned }: Line): boolean => {
    const number = Number(/\d{1,4}/u.exec(text)?.[0]);
    return scanned && number > 1 && isPageLabel(text, number);
  };
  return lines.length > 2 && lines.some(isLabel);
}

/** A label by itself, or after a dash or bar at the end of a line. A sentence that refers to a page has neither. */
function hasLabel({ lines }: Row, page: number): boolean {
  return lines.some(
    ({ text }) => isPageLabel(text, page) || isPageLabel(text.split(/\s[-–—|•·]\s/u).at(-1) ?? '', page),
  );
}

/** `Page 2`, `Seite 2 von 3`, `2 | P a g e`, `- 2 -`, `2 (3)`, where 2 is the number of the page. */
function isPageLabel(text: string, page: number): boolean {
  const packed = text.toLowerCase().replaceAll(/\s/gu, '');
  const bare = /^(?:[-–—](\d{1,4})[-–—]|(\d{1,4})\(\d{1,4}\))$/u.exec(packed);
  if (bare) return Number(bare[1] ?? bare[2]) === page;
  const found =
    /^(?<word>[\p{L}.]{1,10}):?(?<number>\d{1,4})(?:[\p{L}/(]{1,3}\d{1,4}\)?)?$/u.exec(packed) ??
    /^(?<number>\d{1,4})\|(?<word>\p{L}{1,10})$/u.exec(packed);
  return pageWords.has(found?.groups?.word ?? '') && Number(found?.groups?.number) === page;
}

/** The foot of a letterhead: a few rows in small type, well below the text, with a web or email address or a phone number. */
function smallPrintOf(rows: readonly Row[], height: number): Row[] {
  const at = rows.findLastIndex((row, i) => row.baseline - (rows[i - 1]?.baseline ?? 0) > t.footerGapEm * row.size);
  const foot = rows.slice(at);
  if (at < 1 || foot.length > t.footerRows || (foot[0]?.baseline ?? 0) < (1 - t.furnitureZone) * height) return [];
  const body = mostCommon(
    rows.slice(0, at).flatMap(({ lines }) => lines),
    ({ size }) => size,
    ({ text }) => text.length,
  );
  const lines = foot.flatMap((row) => row.lines);
  const isSmall = lines.every(({ size }) => size < body - t.sameSizePt);
  return isSmall && lines.some(({ text }) => contact.test(text)) ? foot : [];
}

const contact = /\bwww\.\w|\w@\w|\+\d{1,3}[ (]{1,2}\d|\b\d{3}\)?[ .-]\d{3}[.-]\d{4}\b/iu;
