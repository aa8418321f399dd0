// Formats search results, with the matches highlighted.
import pc from 'picocolors';
import type { MarkedText } from '#catalogue/browse/results.ts';
import { isPassages } from '#catalogue/search/definitions.ts';
import { searchLimits } from '#catalogue/search/limits.ts';
import type { Found, Hit, PartialHit } from '#catalogue/search/search.ts';
import { markedOutcome } from '#exports/labels.ts';
import { type ResultLine, resultLines } from '#exports/result-lines.ts';
import { markedOutcomes } from '#schemas/decision-summary.ts';
import { counted, oneLine, printable } from '../terminal.ts';
import { wrapped } from '../wrapping.ts';
import { shownDigits } from './report-view.ts';

export interface Sources {
  /** Of the files, by document. */
  readonly paths: Readonly<Record<string, string>>;
  /** Also show the ids of the document and the item. */
  readonly ids?: boolean | undefined;
}

/** The hits, followed by the partial matches. */
export function foundText(found: Found, sources: Sources = { paths: {} }): string {
  const { hits, suggestion, partial = [] } = found;
  if (partial.length === 0) return hitsText(found, sources);
  const correction = suggestion === undefined ? '' : ` ${didYouMean(suggestion)}`;
  return [
    hits.length === 0 ? `No item has all the words.${correction}` : hitsText(found, sources),
    pc.bold('Nearest results, with some of the words:'),
    ...partial.map((hit) => hitText(hit, sources)),
  ].join('\n\n');
}

const didYouMean = (suggestion: string): string =>
  `Did you mean: ${pc.bold(oneLine(suggestion, searchLimits.queryCharacters))}`;

/** All hits, and how many there are besides. */
function hitsText({ hits, total, suggestion }: Found, sources: Sources): string {
  if (suggestion !== undefined) return `Nothing found. ${didYouMean(suggestion)}`;
  if (hits.length === 0) return 'Nothing found. Try fewer words, a prefix (kloak*) or fewer filters.';
  const more = total - hits.length;
  const many = total >= searchLimits.ranked ? 'More than ' : '';
  const rest = more > 0 ? pc.dim(`\n\n${many}${counted(more, 'more item')}; --limit shows more.`) : '';
  return `${hits.map((hit) => hitText(hit, sources)).join('\n\n')}${rest}`;
}

function hitText(hit: Hit | PartialHit, { paths, ids }: Sources): string {
  const { document, item, snippet } = hit;
  const body = [hit.body, hit.organization].filter((part) => part !== null).map((part) => oneLine(part));
  const where = [body.join(', '), hit.date ?? 'no date', hit.number === null ? null : `item ${oneLine(hit.number)}`];
  const outcomes = markedOutcomes(hit.decisions).map(({ outcome, uncertain }) => markedOutcome(outcome, uncertain));
  const marks = [
    outcomes.join(', ') || null,
    isPassages(item) ? pc.dim('outside the items') : null,
    hit.closed ? pc.magenta('closed') : null,
    hit.caseNumber === null ? null : pc.dim(`case ${oneLine(hit.caseNumber)}`),
    hit.byCompound ? pc.dim('in a compound word') : null,
  ].filter((mark) => mark !== null);
  const page = snippet?.page ?? (isPassages(item) ? null : hit.page);
  const place = [oneLine(paths[document] ?? '', 300), page !== null && `page ${page}`].filter(Boolean).join(', ');
  const evidence = ids ? `${place} · ${document.slice(0, shownDigits)} ${item.slice(document.length + 1)}` : place;
  return [
    `${pc.cyan(where.filter((part) => part !== null && part !== '').join(' · '))}  ${marks.join(' · ')}`.trimEnd(),
    wrapped(pc.bold(markedText(hit.title)), 2),
    ...(snippet === null
      ? []
      : [wrapped(`${pc.dim(`${oneLine(snippet.label ?? snippet.kind)}:`)} ${markedText(snippet)}`, 2)]),
    ...resultLines(hit, 'en', snippet?.text).flatMap(factLines),
    ...('missing' in hit ? [wrapped(missingText(hit), 2)] : []),
    `  ${pc.dim(evidence)}`,
  ].join('\n');
}

function missingText({ missing }: PartialHit): string {
  return missing.length === 0 ? pc.dim('Lacks only minor words') : `${pc.dim('Lacks:')} ${plain(missing.join(', '))}`;
}

function factLines({ about, facts }: ResultLine): string[] {
  const lines = facts.map(([label, value]) => wrapped(`${pc.dim(`${label}:`)} ${plain(value)}`, about ? 4 : 2));
  return about ? [wrapped(plain(about), 2), ...lines] : lines;
}

/** The text on one line; a match is yellow, and between brackets where there are no colours. */
export function markedText({ text, highlights }: MarkedText): string {
  let at = 0;
  let shown = '';
  for (const [start = 0, end = 0] of highlights) {
    shown += plain(text.slice(at, start)) + mark(plain(text.slice(start, end)));
    at = end;
  }
  return shown + plain(text.slice(at));
}

function mark(text: string): string {
  return pc.isColorSupported ? pc.yellow(pc.underline(text)) : `[${text}]`;
}

function plain(text: string): string {
  return printable(text).replaceAll(/\s+/g, ' ');
}
