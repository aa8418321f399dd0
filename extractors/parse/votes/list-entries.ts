// Splits a list of voters into entries, and finds the row that ends it.

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { fold } from '#extractors/text/folding.ts';
import { isSuffix, nameTailEnd } from '#extractors/text/name-suffixes.ts';
import type { Span } from '#extractors/text/span.ts';
import { isTitle } from './names.ts';

export interface Part extends Span {
  /** A sentence ends after it. */
  readonly last: boolean;
}

/** What a bracket holds, which may be names with brackets of their own: "(~Ek (V), Holm (A)~)". */
export const inBracket = String.raw`(?:[^()]|\(\p{L}[^()]{0,40}\)){1,1500}`;

/** The words for "and", as alternatives of a pattern. */
export function andWords({ language }: Lexicon): string {
  return language.general.and.filter((word) => /\p{L}/u.test(word)).join('|');
}

const borders = perLexicon(
  (lexicon: Lexicon) =>
    new RegExp(
      String.raw`(?<!\d),|,(?!\d{3}(?!\d))|[;)\]\n\t]|(?<=\p{Lu}{3}) (?=\p{Lu}\p{Ll}{0,7}\.? \p{Lu}{2})|\s(?:${andWords(lexicon)}|&)\s|(?<=[\p{Ll}\p{Lu})]{2})\.(?=\s{1,3}\p{Lu}|\s*$)`,
      'gu',
    ),
);

/** Parts between commas, semicolons, line ends and "and", outside brackets; a full stop ends the last. */
export function partsOf(text: string, span: Span, lexicon: Lexicon): Part[] {
  const parts: Part[] = [];
  let start = span.start;
  const within = text.slice(span.start, Math.min(span.end, span.start + longestList));
  for (const match of within.matchAll(borders(lexicon))) {
    const at = span.start + match.index;
    if (insideBrackets(text, start, at) || (match[0] === '.' && isShortForm(text, at, lexicon))) continue;
    if (match[0] === '\n' && endsWithInitial(text, at)) continue;
    if (match[0] === ' ' && !lacksComma(text, start, at, lexicon)) continue;
    if (')]'.includes(match[0]))
      return [...parts, { start, end: at, last: true }].filter((part) => part.end > part.start);
    if (nameTailEnd(text, at, span.end) > at) continue;
    parts.push({ start, end: at, last: match[0] === '.' });
    start = at + match[0].length;
  }
  parts.push({ start, end: span.start + within.length, last: true });
  return parts.filter((part) => /\S/u.test(text.slice(part.start, part.end)));
}

/** Characters of the longest list of voters: some 200 names. */
const longestList = 6000;

/** "Mme EK M. HOLM": a second title starts another name. */
function lacksComma(text: string, start: number, at: number, lexicon: Lexicon): boolean {
  const [first = '', ...rest] = fold(text.slice(start, at)).trim().split(' ');
  const [next = ''] = fold(text.slice(at + 1, at + 11)).split(' ');
  return rest.length > 0 && isTitle(first, lexicon) && isTitle(next, lexicon);
}

function insideBrackets(text: string, from: number, to: number): boolean {
  const part = text.slice(from, to);
  return part.lastIndexOf('(') > part.lastIndexOf(')');
}

/** "Mayor N." at the end of a line: the name goes on. */
function endsWithInitial(text: string, at: number): boolean {
  return /\s\p{Lu}\.$/u.test(text.slice(Math.max(0, at - 3), at)) && text[at - 4] !== ',';
}

export function isShortForm(text: string, at: number, lexicon: Lexicon): boolean {
  const word = /([\p{L}.]{1,12})$/u.exec(text.slice(Math.max(0, at - 12), at))?.[1]?.toLowerCase() ?? '';
  return lexicon.abbreviations.has(word) || (word.length < 2 && text[at - 1] !== ')') || isSuffix(`${word}.`);
}

/** A label, then a colon, a count before names, or just a tab or dash. */
const rowLabel =
  /^\s{0,3}\p{L}[\p{L} ./'’-]{1,40}?(?:\s?:|[\s(–—-]{1,4}\d{1,3}\)?\s?(?::|[–—(-]{1,2}[\s*]{0,3}\p{L})|(?<gap>\t| [–—-]{1,2} ))/u;

/**
 * Where the next row with a label starts, whether or not the label is known.
 *
 *     Nay:        Ek          Against:          <- parties within one list
 *     Jury Duty:  Holm        CDA: Ek
 */
export function nextRowAt(layout: Layout, head: Span, end: number, previous: Span | undefined): number {
  const { text } = layout;
  const labelAt = (at: number, to = end) => rowLabel.exec(text.slice(at, Math.min(to, end, at + 60)));
  const isMarked = (label: RegExpExecArray | null): boolean => label !== null && !label.groups?.gap;
  const lines = linesIn(layout, { start: head.end, end: Math.min(end, head.end + longestList) });
  const name = lines[0]?.words.find(({ start }) => start >= head.end);
  if (!name) return end;
  const isBeside = linesIn(layout, head).some(
    ({ baseline, size }) => Math.abs(baseline - (lines[0]?.baseline ?? 0)) < size / 2,
  );
  const mayBeGrouped = isBeside || !previous || isMarked(labelAt(previous.end, head.start));
  if (mayBeGrouped && isMarked(labelAt(name.start, lines[0]?.words.at(-1)?.end))) return end;
  const { gap } = labelAt(head.start)?.groups ?? {};
  for (const { words, size, box } of lines.slice(Number(isBeside))) {
    const [start = 0, last = end] = [words[0]?.start, words.at(-1)?.end];
    const label = labelAt(start, text[last] === '\t' ? end : last);
    // Names in columns also have tabs between them, but start no further left than the first.
    const isAligned = gap && label?.groups?.gap === gap && isBeside && box[0] < name.word.box[0] - size;
    if (isMarked(label) || isAligned) return Math.max(head.end, start - 1);
  }
  return end;
}
