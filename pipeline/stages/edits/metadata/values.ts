// Turns labelled values, from a row, a path or a request, into supplied metadata.
import { overlay } from '#extractors/annotators/metadata/state.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';
import { type DateOrder, parseDate } from './dates.ts';
import { isAccessHeader, kindNamed, meansOpen, type Role, roleOf } from './vocabulary.ts';

export type Cell = readonly [header: string, value: string];
export type Warn = (message: string) => void;

/** Removes invisible characters and extra white space. */
export function cleanText(text: string): string {
  return text
    .normalize('NFC')
    .replace(/(?!\p{Join_Control})\p{Cf}/gu, '')
    .split(/[\s\p{Cc}]/u)
    .filter(Boolean)
    .join(' ');
}

/** The cell whose header names the role best. */
export function cellFor(role: Role, cells: readonly Cell[]): Cell | undefined {
  const rank = ([header]: Cell): number => roleOf(header)?.rank ?? 0;
  return cells.filter(([header]) => roleOf(header)?.role === role).sort((one, other) => rank(one) - rank(other))[0];
}

/** Empty cells supply nothing. A cell that is not used for a field is kept as a free column. */
export function valuesOf(given: readonly Cell[], order: DateOrder | undefined, warn: Warn): Supplied {
  const cells = given.map(([header, value]): Cell => [header, cleanText(value)]).filter(([, value]) => value !== '');
  const values: Supplied = {};
  const used: (Cell | undefined)[] = [];
  for (const field of ['organization', 'body', 'shelfMark', 'sourceUrl'] as const) {
    const cell = cellFor(field, cells);
    if (cell === undefined || /^(?:[-–—?]|#?n\/a|null)$/i.test(cell[1])) continue;
    if (field === 'sourceUrl' && !/^https?:\/\//i.test(cell[1])) {
      warn(`"${cell[1]}" is not a URL. It must start with http:// or https://.`);
      continue;
    }
    values[field] = cell[1];
    used.push(cell);
  }
  const kindCell = cellFor('documentKind', cells);
  const kind = kindCell && kindNamed(kindCell[1]);
  if (kind) {
    values.documentKind = kind;
    used.push(kindCell);
  }
  const [date, access] = [dateIn(cells, order, warn), accessIn(cells)];
  const free = new Set(cells).difference(new Set([...used, ...date.used, ...access.used]));
  return overlay(
    { ...values, ...date.values, ...access.values },
    free.size > 0 ? { extra: Object.fromEntries(free) } : {},
  );
}

/** For values that a user sets directly. Throws `bad_args` where a sheet gives a warning. */
export function strictValues(cells: readonly Cell[], order?: DateOrder): Supplied {
  return valuesOf(cells, order, (message) => {
    throw new MinutebookError('bad_args', message);
  });
}

interface Reading {
  readonly values: Supplied;
  readonly used: readonly Cell[];
}

const nothing: Reading = { values: {}, used: [] };

function dateIn(cells: readonly Cell[], order: DateOrder | undefined, warn: Warn): Reading {
  const [date, year, month, day] = (['date', 'year', 'month', 'day'] as const).map((role) => cellFor(role, cells));
  const used = (date ? [date] : [year, year && month, year && month && day]).filter((cell) => cell !== undefined);
  if (used.length === 0) return nothing;
  const text = used.map(([, value]) => value).join(' ');
  const parsed = parseDate(text, order);
  if ('date' in parsed) return { values: parsed, used };
  warn(`"${text}" ${parsed.problem}.`);
  return nothing;
}

function accessIn(cells: readonly Cell[]): Reading {
  const conditions = cells.filter(([header]) => isAccessHeader(header));
  const restriction = conditions.find(([header, value]) => !meansOpen(header, value));
  const cell = restriction ?? conditions[0];
  return cell ? { values: { access: cell[1], restricted: restriction !== undefined }, used: [cell] } : nothing;
}
