// Checks a model's statements against the minutes, and keeps those that have support.
import type { FoundQuote } from '#catalogue/citations/quotes.ts';
import { detectLanguage } from '#extractors/languages/detection.ts';
import { lexicons } from '#extractors/languages/languages.ts';
import { fold } from '#extractors/text/folding.ts';
import type { Statement } from '#schemas/assist/answer.ts';
import { type Figure, figuresIn, inDigits, isAmong, plainNumber, rounded, unknownFigures } from './figures.ts';
import { quotedFigures, withoutItemNumbers } from './quoted.ts';
import type { Claim } from './request.ts';
import { citationOf, inputFigures, type Query, reports, resultFigures } from './results.ts';

export interface Evidence {
  /** It helps to tell the language of a statement. Its figures support nothing. */
  readonly question: string;
  /** For each statement, in the order of its quotes. One that skips much text has several places, and an invented one none. */
  readonly quotes: readonly (readonly (readonly FoundQuote[])[])[];
  readonly queries: ReadonlyMap<string, Query>;
  /** Some of the minutes that were searched are withheld from the model. */
  readonly hasWithheld: boolean;
}

export interface Verdicts {
  readonly statements: Statement[];
  /** Why each of the others was left out, in words for the model. */
  readonly faults: string[];
}

/** A shorter quote, such as "Carried", is found in any meeting. */
const minQuoteLetters = 10;
/** Characters. */
const maxGap = 300;
const markup = /\b(?:https?|ftp|file|data|javascript|mailto):\S|\bwww\.|<\/?[a-z!][^>]{0,200}>|\]\(/i;

export function checkClaims(claims: readonly Claim[], evidence: Evidence): Verdicts {
  const isQuoted = (at: number): boolean => (claims[at]?.quotes.length ?? 0) > 0;
  const found = evidence.quotes.map((quotes) => quotes.flat());
  const judge = (claim: Claim, at: number, entries: readonly FoundQuote[][]): Statement | string => {
    const missing = claim.quotes.find((_, index) => !evidence.quotes[at]?.[index]?.length);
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

/** What the model could not find out needs no quote, so it may have no figures but those of the question, and dates. */
export function checkGaps(gaps: readonly string[], question: string): string[] {
  const asked = figuresIn(question);
  const isKnown = (figure: Figure): boolean =>
    isAmong(asked, figure) || (!figure.unit && /^(?:[0-3]?\d|(?:1[6-9]|20)\d\d)$/.test(String(figure.value)));
  return gaps
    .map((gap) => gap.trim().replaceAll(/\s+/g, ' '))
    .filter(
      (gap) => gap !== '' && gap.length <= maxGap && !markup.test(gap) && unknownFigures(gap, isKnown).length === 0,
    );
}

/** The statement with its citations, or its fault. `entries` are the quotes of all the statements. */
function supported(
  { text: written, terms, query: name }: Claim,
  own: readonly FoundQuote[],
  entries: readonly FoundQuote[][],
  { question, queries, hasWithheld }: Evidence,
): Statement | string {
  if (written.trim() === '' || markup.test(written)) return 'it must be plain text, without links';
  const query = queries.get(name.trim());
  const all = distinct([...own, ...entries.flat()]);
  const { lexicon } = detectLanguage(fold(`${written} ${question}`), lexicons) ?? own[0] ?? {};
  const text = withoutItemNumbers(lexicon ? inDigits(written, lexicon, 2) : written, all);
  const stated = figuresIn(text);

  const parts = partsOf(terms, all);
  if (typeof parts === 'string') return parts;
  const total = {
    value: rounded(terms.reduce((sum, term) => sum + term, 0)),
    unit: parts.find(({ unit }) => unit)?.unit,
  };
  const isTotal = terms.length > 0 && isAmong(stated, total);
  const isCount =
    own.length === 0 && !query && !isTotal && entryCounts(entries).some((value) => isAmong(stated, { value }));
  const isReported = query !== undefined && reports(text, query);
  const letters = own.map(({ citation }) => citation.quote.replaceAll(/[^\p{L}\p{N}]/gu, '').length);
  if (!letters.some((count) => count >= minQuoteLetters) && !isReported && !isTotal && !isCount)
    return terms.length > 0
      ? `its terms add up to ${total.value}`
      : 'it has no quote of several words, and reports no result of an sql, decisions, spending or person call';

  const quotes = distinct([...own, ...(isCount ? all : isTotal ? parts.map(({ quote }) => quote) : [])]);
  const known = [
    ...quotes.flatMap(quotedFigures),
    ...(isReported ? [...resultFigures(query), ...inputFigures(query)] : []),
    ...(isTotal ? [total] : []),
    ...figuresIn(all.map(({ citation }) => citation.date).join(' ; ')).map(({ value }) => ({
      value,
      unit: plainNumber,
    })),
  ];
  const counts =
    isCount || (isTotal && own.length === 0)
      ? entryCounts(entries)
      : entryCounts(own.map((quote) => [quote])).filter((count) => count > 1);
  if (isTotal) counts.push(terms.length);
  const [unknown] = unknownFigures(
    text,
    (figure) => isAmong(known, figure) || (!figure.unit && counts.includes(figure.value)),
  );
  if (unknown !== undefined)
    return `the figure ${unknown} is not in its sources with that unit${terms.length > 0 ? `; its terms add up to ${total.value}` : ''}`;
  // A figure that no source prints counts the statement's own quotes.
  const countsQuotes = own.length > 1 && unknownFigures(text, (each) => isAmong(known, each)).length > 0;
  return {
    text: written.trim().replaceAll(/\s+/g, ' '),
    citations: [...quotes.map(({ citation }) => citation), ...(isReported ? [citationOf(text, query)] : [])],
    ...(hasWithheld && (isCount || countsQuotes || isTotal || isReported) && { lacksWithheld: true as const }),
  };
}

/** Two statements may quote the same words. */
function distinct(quotes: readonly FoundQuote[]): FoundQuote[] {
  return [...new Map(quotes.map((quote) => [JSON.stringify(quote.citation), quote])).values()];
}

/** The quote that shows each term, or a fault. One printed figure is one term, however often its sentence is quoted. */
function partsOf(terms: readonly number[], quotes: readonly FoundQuote[]): (Figure & { quote: FoundQuote })[] | string {
  if (terms.length === 0) return [];
  const sentences = new Map(quotes.toReversed().map((quote) => [quote.sentenceKey, quote]));
  const unused = [...sentences.values()].reverse().flatMap((quote) => {
    const { before, quote: words, after } = quote.citation;
    return figuresIn(inDigits(before + words + after, quote.lexicon)).map((figure) => ({ ...figure, quote }));
  });
  const parts: typeof unused = [];
  for (const term of terms) {
    const unit = parts.find((part) => part.unit)?.unit;
    const at = unused.findIndex((figure) => isAmong([figure], { value: rounded(term), unit }));
    if (at < 0) return `the term ${term} needs a quote of its own, with that whole value and the unit of the others`;
    parts.push(...unused.splice(at, 1));
  }
  return parts;
}

/** What a list can be said to number: its statements, its quotes, or its meetings. */
function entryCounts(entries: readonly FoundQuote[][]): number[] {
  const meetings = new Set(entries.flat().map(({ citation }) => citation.document));
  return [entries.length, entries.flat().length, meetings.size].filter((count) => count > 0);
}
