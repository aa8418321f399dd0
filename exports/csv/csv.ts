// Writes CSV (RFC 4180) in which no spreadsheet finds a formula.
import { type Options, stringify } from 'csv-stringify/sync';

/** Null is written as an empty cell, and an empty string as `""`. */
export type Cell = string | number | null;

/**
 * The start of a formula, also after white space, which the option `escape_formulas` misses. Apostrophes before it count
 * too, so that removing one always restores the text.
 */
const formulaStart = /^['"\s]*[=+\-@\t\r＝＋－＠]/u;

/**
 * A spreadsheet that splits at another separator than the file's ignores the quotation marks, so it starts a cell within
 * the text. A file with semicolons may be split at commas, where `100,-` is a price.
 */
const formulaAhead = String.raw`(?=['"\p{Zs}]*[=+\-@＝＋－＠])`;
const innerStart = String.raw`(?<=[;\t\r\n])`;
const innerFormulas = new RegExp(innerStart + formulaAhead, 'gu');
const innerGuards = new RegExp(`${innerStart}'${formulaAhead}`, 'gu');
const formulasAfterComma = new RegExp(String.raw`(?<=,)(?!(?<=\d,)-(?![\p{L}\d(]))${formulaAhead}`, 'gu');

const guarded = (text: string): string => (formulaStart.test(text) ? "'" : '') + text.replaceAll(innerFormulas, "'");

const options: Options = {
  record_delimiter: 'windows',
  // A spreadsheet may split at any of these separators, whichever of them the file uses.
  quoted_match: /^$|[\r\n\t,;]/u,
  cast: { string: guarded },
};

const semicolonOptions: Options = {
  ...options,
  delimiter: ';',
  cast: { string: (text) => guarded(text).replaceAll(formulasAfterComma, "'") },
};

/** One line, with its end. */
export type CsvLine = (cells: readonly Cell[]) => string;

export const csvLine: CsvLine = (cells) => stringify([cells], options);

/** Excel needs it to detect UTF-8. */
export const byteOrderMark = '\uFEFF';

/** Countries whose spreadsheets use semicolons although they write a decimal point. */
const semicolonRegions = ['CH', 'LI'];

/**
 * Writes lines as a spreadsheet of this locale reads them: with semicolons and decimal commas for `da` or `de-AT`.
 * An unknown locale, such as the `*` of an HTTP client, gets `csvLine`.
 */
export function csvLineFor(locale: string): CsvLine {
  if (!isLocale(locale)) return csvLine;
  if (semicolonRegions.includes(new Intl.Locale(locale).region ?? ''))
    return (cells) => stringify([cells], semicolonOptions);
  if (!new Intl.NumberFormat(locale).format(0.5).includes(',')) return csvLine;
  const cast = { ...semicolonOptions.cast, number: (value: number) => String(value).replace('.', ',') };
  return (cells) => stringify([cells], { ...semicolonOptions, cast });
}

export function isLocale(text: string): boolean {
  try {
    return Intl.NumberFormat.supportedLocalesOf(text).length > 0;
  } catch {
    return false;
  }
}

/** The text that a parsed cell of `csvLine` was written from. */
export function textOfCell(cell: string): string {
  const text = cell.replaceAll(innerGuards, '');
  return text.startsWith("'") && formulaStart.test(text.slice(1)) ? text.slice(1) : text;
}

/** Ends a CSV whose query failed midway. The quotation mark is never closed, so a strict reader refuses the file. */
export const incompleteMark = '"INCOMPLETE: the query was stopped here, and rows are missing.\r\n';
