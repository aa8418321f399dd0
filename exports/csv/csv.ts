// Writes CSV (RFC 4180) in which no spreadsheet finds a formula.
import { type Options, stringify } from 'csv-stringify/sync';

/** Null is written as an empty cell, and an empty string as `""`. */
export type Cell = string | number | null;

/**
 * The start of a formula, also after white space, which the option `escape_formulas` misses. Apostrophes before it count
 * too, so that removing one always restores the text.
 */
const formulaStart = /^'{0,100}\s{0,100}[=+\-@\t\r＝＋－＠]/u;

const options: Options = {
  record_delimiter: 'windows',
  // A spreadsheet may split at any of these separators, whichever of them the file uses.
  quoted_match: /^$|[\r\n\t,;]/u,
  cast: { string: (text) => (formulaStart.test(text) ? `'${text}` : text) },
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
    return (cells) => stringify([cells], { ...options, delimiter: ';' });
  if (!new Intl.NumberFormat(locale).format(0.5).includes(',')) return csvLine;
  const cast = { ...options.cast, number: (value: number) => String(value).replace('.', ',') };
  return (cells) => stringify([cells], { ...options, delimiter: ';', cast });
}

export function isLocale(text: string): boolean {
  try {
    return Intl.NumberFormat.supportedLocalesOf(text).length > 0;
  } catch {
    return false;
  }
}

/** The text that a parsed cell was written from. */
export function textOfCell(cell: string): string {
  return cell.startsWith("'") && formulaStart.test(cell.slice(1)) ? cell.slice(1) : cell;
}

/** Ends a CSV whose query failed midway. The quotation mark is never closed, so a strict reader refuses the file. */
export const incompleteMark = '"INCOMPLETE: the query was stopped here, and rows are missing.\r\n';
