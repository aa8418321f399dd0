// Reads the reply of a query that a statement cites: whether the statement reports it, and which rows to show.
import type { QueryCitation } from '#schemas/assist/answer.ts';
import { type Figure, figuresIn, isAmong, rounded } from './figures.ts';

/** A call that the user can run again, with the reply that the model saw. */
export interface Query extends Pick<QueryCitation, 'tool' | 'input'> {
  readonly reply: string;
}

const resultsOf = ({ reply }: Query): object[] => (JSON.parse(reply) as { results: object[] }).results;

const rowsOf = (query: Query): object[] => resultsOf(query).filter((row) => !('columns' in row));

const valuesIn = (value: unknown): unknown[] =>
  typeof value === 'object' && value !== null ? Object.values(value).flatMap(valuesIn) : [value];

/** The digits of an id are no figures. */
const ids = /\b[\da-f]{12,64}\b(?:\.\w{1,9}){0,4}/g;

/** Numbers also count when they are rounded. */
const figuresOf = (value: unknown): Figure[] =>
  typeof value === 'number'
    ? [0, 1, 2, 4].map((decimals) => ({ value: rounded(value, decimals) }))
    : figuresIn(String(value).replaceAll(ids, ''));

/** The conditions that a result meets, as in "3 grants were over $5,000". */
export const inputFigures = ({ input: { limit: _, ...input } }: Query): Figure[] => valuesIn(input).flatMap(figuresOf);

/** Those of its values, and the length of a whole list. */
export function resultFigures(query: Query): Figure[] {
  const rows = rowsOf(query);
  const isWhole = rows.length > 1 && query.reply.endsWith('null}');
  return [...valuesIn(rows).flatMap(figuresOf), ...(isWhole ? [{ value: rows.length }] : [])];
}

const wordsIn = (text: string): Set<string> => new Set(text.toLowerCase().match(/\p{L}{4,}/gu));

/** The statement has most words of the value, apart from those that were asked for. */
function repeats(text: string, value: unknown, asked = ''): boolean {
  const words = wordsIn(String(value)).difference(wordsIn(asked));
  return 2 * words.intersection(wordsIn(text)).size > words.size;
}

/**
 * True if the statement has a value from the result: a figure, or most words of a text. An empty result, a zero, or a
 * value that the query itself holds shows nothing.
 */
export function reports(text: string, query: Query): boolean {
  const [values, asked] = [valuesIn(rowsOf(query)).filter(Boolean), JSON.stringify(query.input)];
  if (values.length === 0 || (query.tool === 'sql' && !/\bfrom\b/i.test(asked))) return false;
  // "GROUP BY 1" must not rule out a count of one.
  const literals = figuresIn(`0 ; ${asked.replaceAll(/\b(?:by|limit|substr\(\w+,) ?[\d, ]+|[=<>] ?\d\b/gi, ' ')}`);
  const stated = figuresIn(text);
  // The name that was looked up says nothing about the person, also in its full form.
  const names = query.tool === 'person' ? JSON.stringify(rowsOf(query).map((row) => Reflect.get(row, 'name'))) : '';
  return (
    resultFigures(query).some((figure) => !isAmong(literals, figure) && isAmong(stated, figure)) ||
    values.some((value) => repeats(text, value, asked + names))
  );
}

type Row = Record<string, string | number | null>;

/** Fields of the tools' results that only a program needs. */
const internal = new Set('id bodyId item meeting source person review next file superseded_by hasTopics'.split(' '));

/** The plain fields of an object, and then the rows of the lists inside it. */
function flattened(value: unknown): Row[] {
  if (typeof value !== 'object' || value === null) return [];
  const own = Object.entries(Array.isArray(value) ? {} : value).filter(
    ([name, field]) => !internal.has(name) && ['string', 'number'].includes(typeof field),
  );
  return [...(own.length > 0 ? [Object.fromEntries(own) as Row] : []), ...Object.values(value).flatMap(flattened)];
}

const maxShown = 10;

/** Shows the rows that have the statement's values. All rows of a short table are shown, since it may count or compare them. */
export function citationOf(text: string, query: Query): QueryCitation {
  const { tool, input } = query;
  const stated = figuresIn(text);
  const isStated = (figure: Figure): boolean => isAmong(stated, figure);
  const scoreOf = (row: readonly unknown[]): number =>
    row.reduce<number>((score, value) => {
      if (typeof value === 'number') return score + (figuresOf(value).some(isStated) ? 2 : 0);
      return score + Number(repeats(text, value ?? '') || figuresOf(value).some(isStated));
    }, 0);
  let columns: string[] = Reflect.get(resultsOf(query)[0] ?? {}, 'columns') ?? [];
  let rows = rowsOf(query).filter((row): row is Row[string][] => Array.isArray(row));
  if (tool !== 'sql') {
    // The results have rows of several kinds, which each begin with another field.
    const all = flattened(rowsOf(query));
    const [best = {}] = all.toSorted((one, other) => scoreOf(Object.values(other)) - scoreOf(Object.values(one)));
    const alike = all.filter((row) => Object.keys(row)[0] === Object.keys(best)[0]);
    columns = [...new Set(alike.flatMap(Object.keys))];
    rows = alike.map((row) => columns.map((column) => row[column] ?? null));
  }
  const shown = new Set(rows.toSorted((one, other) => scoreOf(other) - scoreOf(one)).slice(0, maxShown));
  const isPartial = shown.size < rows.length || (tool === 'sql' && !query.reply.endsWith('null}'));
  return { type: 'query', tool, input, result: { columns, rows: rows.filter((row) => shown.has(row)), isPartial } };
}
