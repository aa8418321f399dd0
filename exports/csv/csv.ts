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
  quoted_match: /^$|[\r\n]/u,
  cast: { string: (text) => (formulaStart.test(text) ? `'${text}` : text) },
};

/** One line, with its end. */
export const csvLine = (cells: readonly Cell[]): string => stringify([cells], options);

/** The text that a parsed cell was written from. */
export function textOfCell(cell: string): string {
  return cell.startsWith("'") && formulaStart.test(cell.slice(1)) ? cell.slice(1) : cell;
}
