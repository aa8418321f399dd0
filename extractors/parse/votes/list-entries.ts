// Splits a list of voters into entries.

import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { isSuffix, nameTailEnd } from '../../text/names/name-suffixes.ts';
import type { Span } from '../../text/span.ts';

export interface Part extends Span {
  /** A sentence ends after it. */
  readonly last: boolean;
}

const borders = perLexicon(({ language }: Lexicon) => {
  const and = language.general.and.filter((word) => /\p{L}/u.test(word)).join('|');
  return new RegExp(String.raw`[,;)\]\n\t]|\s(?:${and}|&)\s|(?<=[\p{Ll}\p{Lu})]{2})\.(?=\s{1,3}\p{Lu}|\s*$)`, 'gu');
});

/** Parts between commas, semicolons, line ends and "and", outside brackets; a full stop ends the last. */
export function partsOf(text: string, span: Span, lexicon: Lexicon): Part[] {
  const parts: Part[] = [];
  let start = span.start;
  const within = text.slice(span.start, Math.min(span.end, span.start + longestList));
  for (const match of within.matchAll(borders(lexicon))) {
    const at = span.start + match.index;
    if (insideBrackets(text, start, at) || (match[0] === '.' && isShortForm(text, at, lexicon))) continue;
    if (match[0] === '\n' && endsWithInitial(text, at)) continue;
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
  return lexicon.abbreviations.has(word) || word.length < 2 || isSuffix(`${word}.`);
}
