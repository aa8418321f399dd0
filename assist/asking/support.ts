// Checks a model's statements against the minutes, and keeps those that have support.
import type { FoundQuote } from '../../catalogue/citations/quotes.ts';
import type { QueryCitation, Statement } from '../../schemas/assist/answer.ts';
import { figuresIn, rounded, unknownFigures } from './figures.ts';
import type { Claim } from './request.ts';

/** A call that the user can run again, with the reply that the model saw. */
export interface Query {
  readonly citation: QueryCitation;
  readonly reply: string;
}

export interface Evidence {
  /** Its own figures may be repeated, as in "over $5,000". */
  readonly question: string;
  /** For each statement, in the order of its quotes. Null for one that is not in the text. */
  readonly quotes: readonly (readonly (FoundQuote | null)[])[];
  readonly queries: ReadonlyMap<string, Query>;
}

export interface Verdicts {
  readonly statements: Statement[];
  /** Why each of the others was left out, in words for the model. */
  readonly faults: string[];
}

/** A shorter quote, such as "Carried", is found in any meeting. */
const minQuoteLetters = 10;
/** A number up to this may be counted from names, or be printed as a word. */
const maxCounted = 12;
/** The 5 of "$5 million" is no count. */
const money = /\p{Sc} ?\d+(?![.,]?\d)|(?<![\d.,])\d+ (?:mi[lo]|billion)/gu;
const markup = /\b(?:https?|ftp|file|data|javascript|mailto):\S|\bwww\.|<\/?[a-z!][^>]{0,200}>|\]\(/i;

export function checkClaims(claims: readonly Claim[], evidence: Evidence): Verdicts {
  const isQuoted = (at: number): boolean => (claims[at]?.quotes.length ?? 0) > 0;
  const found = evidence.quotes.map((quotes) => quotes.filter((quote) => quote !== null));
  const judge = (claim: Claim, at: number, entries: readonly FoundQuote[][]): Statement | string => {
    const missing = claim.quotes.find((_, index) => !evidence.quotes[at]?.[index]);
    if (missing) return `${missing.id} does not have the quote ${JSON.stringify(missing.quote)}`;
    return supported(claim, found[at] ?? [], entries, evidence);
  };
  // A total or a count rests on the quoted statements, so it sees only those that stand.
  const first = claims.map((claim, at) => (isQuoted(at) ? judge(claim, at, found) : ''));
  const entries = found.filter((_, at) => typeof first[at] !== 'string');
  const verdicts = claims.map((claim, at) => (typeof first[at] === 'string' && first[at]) || judge(claim, at, entries));
  return {
    statements: verdicts.filter((verdict) => typeof verdict !== 'string'),
    faults: verdicts.flatMap((verdict, at) =>
      typeof verdict === 'string' ? [`Statement ${at + 1}: ${verdict}.`] : [],
    ),
  };
}

/** The statement with its citations, or its fault. `entries` are the quotes of all the statements. */
function supported(
  { text, terms, query: name }: Claim,
  own: readonly FoundQuote[],
  entries: readonly FoundQuote[][],
  { question, queries }: Evidence,
): Statement | string {
  if (text.trim() === '' || markup.test(text)) return 'it must be plain text, without links';
  const query = queries.get(name.trim());
  const all = [...own, ...entries.flat()];
  const stated = figuresIn(text);
  const contexts = (quotes: readonly FoundQuote[]): Set<number> =>
    figuresIn(quotes.map(({ context }) => context).join('\n'));

  const sources = terms.map((term) => {
    const has = (value: string): boolean => figuresIn(value).has(rounded(term));
    return all.find(({ citation }) => has(citation.quote)) ?? all.find(({ context }) => has(context));
  });
  if (sources.includes(undefined)) return `the term ${terms[sources.indexOf(undefined)]} is in no quoted item`;
  const total = rounded(terms.reduce((sum, term) => sum + term, 0));
  const isTotal = terms.length > 0 && stated.has(total);
  const counts = entryCounts(entries);
  const isCount = own.length === 0 && !query && !isTotal && counts.some((count) => stated.has(count));
  const isReported = query !== undefined && reports(text, query);
  const isQuoted = own.some(
    ({ citation }) => citation.quote.replaceAll(/[^\p{L}\p{N}]/gu, '').length >= minQuoteLetters,
  );
  if (!isQuoted && !isReported && !isTotal && !isCount)
    return terms.length > 0
      ? `its terms add up to ${total}`
      : 'it has no quote of several words, and reports no result of an sql, decisions or spending call';

  const basis = isCount
    ? entries.flatMap(([quote]) => quote ?? [])
    : isTotal
      ? sources.flatMap((each) => each ?? [])
      : [];
  const quotes = [...new Set([...own, ...basis])];
  const dates = all.map(({ citation }) => citation.date).join(' ');
  const queried = isReported ? [...resultFigures(query), ...figuresIn(JSON.stringify(query.citation.input))] : [];
  const known = new Set([...contexts(quotes), ...figuresIn(`${question} ; ${dates}`), ...queried]);
  const counted = quotes.length > 0 ? Math.max(maxCounted, all.length) : -1;
  const sums = figuresIn(text.match(money)?.join(' ; ') ?? '');
  const isCounted = (value: number): boolean => Number.isInteger(value) && value <= counted && !sums.has(value);
  const [unknown] = unknownFigures(
    text,
    (value) => known.has(value) || (isTotal && value === total) || isCounted(value),
  );
  if (unknown !== undefined)
    return `the figure ${unknown} is not in its sources${terms.length > 0 ? `; its terms add up to ${total}` : ''}`;
  const citations = [...quotes.map(({ citation }) => citation), ...(isReported ? [query.citation] : [])];
  return { text: text.trim().replaceAll(/\s+/g, ' '), citations };
}

/** What a list can be said to number: its statements, its quotes, or its meetings. */
function entryCounts(entries: readonly FoundQuote[][]): number[] {
  const meetings = new Set(entries.flat().map(({ citation }) => citation.document));
  return [entries.length, entries.flat().length, meetings.size].filter((count) => count > 0);
}

const rowsOf = ({ reply }: Query): unknown[] =>
  (JSON.parse(reply) as { results: object[] }).results.filter((row) => !('columns' in row));

const valuesIn = (value: unknown): unknown[] =>
  typeof value === 'object' && value !== null ? Object.values(value).flatMap(valuesIn) : [value];

/** Those of its values, also rounded, and the length of a whole list. */
function resultFigures(query: Query): Set<number> {
  const rows = rowsOf(query);
  const figures = valuesIn(rows).flatMap((value) =>
    typeof value === 'number'
      ? [0, 1, 2, 4].map((decimals) => rounded(value, decimals))
      : [...figuresIn(String(value))],
  );
  return new Set([...figures, ...(rows.length > 1 && query.reply.endsWith('null}') ? [rows.length] : [])]);
}

const wordsIn = (text: string): Set<string> => new Set(text.toLowerCase().match(/\p{L}{4,}/gu));

/**
 * True if the statement has a value from the result: a figure, or most words of a text. An empty result, a zero, or a
 * value that the query itself holds shows nothing.
 */
function reports(text: string, query: Query): boolean {
  const [values, asked] = [valuesIn(rowsOf(query)).filter(Boolean), JSON.stringify(query.citation.input)];
  if (values.length === 0 || (query.citation.tool === 'sql' && !/\bfrom\b/i.test(asked))) return false;
  // "GROUP BY 1" must not rule out a count of one.
  const literals = figuresIn(asked.replaceAll(/\b(?:by|limit|substr\(\w+,) ?[\d, ]+|[=<>] ?\d\b/gi, ' ')).add(0);
  const [stated, given] = [wordsIn(text), wordsIn(asked)];
  const isRepeated = (words: Set<string>): boolean => 2 * words.intersection(stated).size > words.size;
  return (
    !resultFigures(query).difference(literals).isDisjointFrom(figuresIn(text)) ||
    values.some((value) => isRepeated(wordsIn(String(value)).difference(given)))
  );
}
