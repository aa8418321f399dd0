// Splits a list of people at commas, "and", line feeds, dashes and colons, but never inside brackets.
//
//   Mr B W Holm (Chairman), Mrs E Ek (Chief Executive) and Mr C Dam
//   └─────────────────────┘ └──────────────────────────┘     └──────────┘

import { isSpaceAt, isWordAt } from '#extractors/text/characters.ts';
import { isSuffix, nameTailEnd } from '#extractors/text/name-suffixes.ts';
import { findPhrases, longestAt } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import type { NameWords } from './name-words.ts';

/** The separator before a piece. A `strong` break always separates people, a comma may not. */
export type Separator = 'strong' | 'comma' | 'and' | 'dash' | 'colon';

export interface Piece extends Span {
  readonly before: Separator;
  /** The contents of the piece's brackets. */
  readonly brackets: readonly Span[];
}

const openers = '([{';
const closers = ')]}';
const dashes = '-–—/';
/** Characters that are trimmed from the start and the end of a piece. */
const edges = { before: '"“”*_.–—\u200B-', after: '"“”*_\u200B' } as const;
const bullets = '•●▪■◦○‣·\u{F0B7}\u{F0A7}\u{F0D8}|';

/** Given a span of canonical text, returns its pieces in printed order. */
export function piecesIn(text: string, folded: string, span: Span, words: NameWords): Piece[] {
  const pieces: Piece[] = [];
  let start = span.start;
  let before: Separator = 'strong';
  let brackets: Span[] = [];
  const close = (end: number, next: number, separator: Separator) => {
    const piece = tight(text, start, end);
    if (piece.end > piece.start) {
      pieces.push({ ...piece, before, brackets });
      before = separator;
    } else if (separator === 'strong') before = 'strong';
    start = next;
    brackets = [];
  };
  let at = span.start;
  while (at < span.end) {
    if (at > 0 && isWordAt(text, at) && !isSpaceAt(text, at - 1)) {
      at++;
      continue;
    }
    const marker = markerEnd(text, at, start);
    if (marker > at) {
      close(at, marker, 'strong');
      at = marker;
      continue;
    }
    const character = text[at] ?? '';
    const bracketEnd = openers.includes(character) ? closingBracket(text, at, span.end) : -1;
    if (bracketEnd > 0) {
      brackets.push({ start: at + 1, end: bracketEnd });
      at = bracketEnd + 1;
      continue;
    }
    const cut = cutAt(text, folded, at, span, words) ?? repeatedTitleAt(text, folded, { start, end: at }, words);
    if (cut) close(at, cut.next, cut.separator);
    at = cut ? cut.next : at + 1;
  }
  close(span.end, span.end, 'strong');
  return pieces;
}

/** The end of a bracket that closes within the span and within 200 characters. */
function closingBracket(text: string, at: number, end: number): number {
  let depth = 0;
  for (let i = at; i < Math.min(end, at + 200); i++) {
    const character = text[i] ?? '';
    if (openers.includes(character)) depth++;
    if (closers.includes(character) && --depth === 0) return i;
  }
  return -1;
}

const listMarker = /(?:\(?(?:[a-z]|[ivx]{2,4})\)|(\(?(?:\d{1,2}|[A-Z])\)))\s{1,3}(?=\p{Lu})/uy;

/** The end of "(a) " or "ii) ". "(3)" and "(A)" count only at the start of a piece: after a name they are a total or a party. */
function markerEnd(text: string, at: number, pieceStart: number): number {
  listMarker.lastIndex = at;
  const match = at === 0 || isSpaceAt(text, at - 1) ? listMarker.exec(text) : null;
  return match && (!match[1] || text.slice(pieceStart, at).trim() === '') ? at + match[0].length : at;
}

function isBeforeSuffix(text: string, comma: number, end: number): boolean {
  const word = text.slice(comma + 1, nameTailEnd(text, comma, end)).trim();
  return isSuffix(word);
}

interface Cut {
  readonly next: number;
  readonly separator: Separator;
}

function cutAt(text: string, folded: string, at: number, span: Span, words: NameWords): Cut | null {
  const character = text[at] ?? '';
  if (character === '→' || text.startsWith('->', at))
    return { next: at + (character === '-' ? 2 : 1), separator: 'colon' };
  if (character === ',') {
    // "Sekretariats-, IT- og Personalechef"
    if (/^\p{L}-, \p{L}{1,30}-[ ,]/u.test(text.slice(Math.max(0, at - 2), at + 34))) return null;
    const isInName =
      isBeforeSuffix(text, at, span.end) && longestAt(words.couples, folded, at + 2, span.end) === at + 2;
    return isInName ? null : { next: at + 1, separator: 'comma' };
  }
  if (character === ';' || character === '\n' || character === '\t' || bullets.includes(character))
    return { next: at + 1, separator: 'strong' };
  if (character === ':') return /[\d\p{Ll}]/u.test(text[at + 1] ?? '') ? null : { next: at + 1, separator: 'colon' };
  if (character === '.') return endsSentence(text, at, span.end, words) ? { next: at + 1, separator: 'strong' } : null;
  if (character === '-' && isJoinedOffice(text, folded, at, span, words)) return { next: at + 1, separator: 'dash' };
  if (dashes.includes(character) && isHalfSpacedDash(text, at)) return { next: at + 1, separator: 'dash' };
  if (at > 0 && !isSpaceAt(text, at - 1)) return null;
  if (dashes.includes(character) && /[\s–—-]/u.test(text[at + 1] ?? ' '))
    return { next: at + 1, separator: character === '/' ? 'strong' : 'dash' };
  return andAt(folded, at, span, words) ?? joinerAt(folded, at, span, words);
}

/** `Neither Ann Holm nor Bo Ek`, `Ann Holm together with Bo Ek`: these words belong to no name. */
function joinerAt(folded: string, at: number, span: Span, { alongWith, neither, nor }: NameWords): Cut | null {
  const startsHere = (word: string): boolean => folded.startsWith(word, at) && folded[at + word.length] === ' ';
  const follows = (word: string): boolean => folded.slice(span.start, at).split(/\s/u).includes(word);
  const word =
    alongWith.find(startsHere) ??
    neither.find(startsHere) ??
    nor.find((each) => startsHere(each) && neither.some(follows));
  return word ? { next: at + word.length, separator: 'strong' } : null;
}

/** `Cllr Ann Holm Cllr Bo Ek`: a comma is missing where the title of a whole name is printed again before another. */
function repeatedTitleAt(text: string, folded: string, { start, end }: Span, { prefixes }: NameWords): Cut | null {
  const first = isSpaceAt(text, start) ? start + 1 : start;
  if (first >= end || text[first] !== text[end]) return null;
  const [before] = twoTitled.exec(text.slice(first, end + 60)) ?? [];
  const isTitle = before?.length === end - first && longestAt(prefixes, folded, first, end) > first;
  return isTitle ? { next: end, separator: 'strong' } : null;
}

const twoTitled = /^(\p{Lu}\S{1,15}) \p{Lu}\S{0,30} \p{Lu}\S{1,30} (?=\1 \p{Lu}\S{0,30} \p{Lu})/u;

/** `Holm –Ek– Lund -Dam`: a dash needs a space on one side only, and so does a hyphen shortly after one. */
function isHalfSpacedDash(text: string, at: number): boolean {
  const isHalfSpaced = at > 0 && /^(?: [-–—]\p{Lu}|\p{L}[–—] )/u.test(text.slice(at - 1, at + 2));
  return isHalfSpaced && /[–—]/u.test(text.slice(Math.max(0, at - 30), at + 1));
}

/** `Susan Holm-Chairperson`: an office joined to a name without spaces. */
function isJoinedOffice(text: string, folded: string, at: number, span: Span, words: NameWords): boolean {
  if (!/\p{L}/u.test(text[at - 1] ?? '') || !/\p{Lu}/u.test(text[at + 1] ?? '')) return false;
  const word = at - (/\p{L}{1,30}$/u.exec(text.slice(Math.max(span.start, at - 30), at))?.[0].length ?? 0);
  if (longestAt(words.prefixes, folded, word, span.end) > at) return false;
  const end = longestAt(words.prefixes, folded, at + 1, span.end);
  return end > at + 1 && !/[\p{L}\p{N}-]/u.test(text[end] ?? '');
}

function andAt(folded: string, at: number, span: Span, words: NameWords): Cut | null {
  if (!words.andInitials.includes(folded.charAt(at))) return null;
  const word = shortWordAt(folded, at, span.end);
  if (word === '' || !words.and.has(word)) return null;
  const suspended = /-\s{1,3}$/u.test(folded.slice(Math.max(span.start, at - 4), at));
  // "from Ann Holm and ~from~ Bo Ek"
  const repeated = folded.startsWith(` ${words.from} `, at + word.length) ? words.from.length + 1 : 0;
  return suspended || joinsCouple(folded, at, span, words)
    ? null
    : { next: at + word.length + repeated, separator: 'and' };
}

/** Characters on either side of the "and" in "Monsieur et Madame". */
const coupleReach = 14;

function joinsCouple(folded: string, and: number, span: Span, { couples }: NameWords): boolean {
  const from = Math.max(span.start, and - coupleReach);
  const matches = findPhrases(couples, folded.slice(from, Math.min(span.end, and + coupleReach)));
  return matches.some(({ start, end }) => from + start < and && and < from + end);
}

/** Characters of the longest word for "and". */
const longestAnd = 8;

/** The word that begins at an offset and ends before a space or the end; nothing where it is too long for "and". */
function shortWordAt(folded: string, from: number, end: number): string {
  let at = from;
  while (at < end && at - from <= longestAnd && !isSpaceAt(folded, at)) {
    if (',;:()'.includes(folded.charAt(at))) return '';
    at++;
  }
  return at - from > longestAnd ? '' : folded.slice(from, at);
}

/** A full stop after a word of three letters or more that is no abbreviation and does not end in one (`Dipl.-Ing.`). */
function endsSentence(text: string, at: number, end: number, words: NameWords): boolean {
  if (at + 1 < end && !/\s/u.test(text[at + 1] ?? '')) return false;
  if (closers.includes(text[at - 1] ?? '')) return true;
  const word = /([^\s,;:(]{1,30})$/u.exec(text.slice(Math.max(0, at - 30), at))?.[1] ?? '';
  const last = word.slice(word.lastIndexOf('-') + 1).toLowerCase();
  if (isSuffix(`${word}.`) && !/^\s\p{Lu}/u.test(text.slice(at + 1, at + 3))) return false;
  return word.length > 2 && !areInitials.test(word) && !words.abbreviations.has(last);
}

/** `M.J` of "M.J. van der Laken", or an abbreviated title such as `W.OAR`. */
const areInitials = /^(?:\p{Lu}\p{Ll}?\.){1,5}\p{Lu}(?:\p{Ll}|\p{Lu}{2})?$/u;

/** A bracket at the end that nothing opens, or that nothing closes. */
function isStray(text: string, start: number, end: number): boolean {
  const last = text[end - 1] ?? '';
  return openers.includes(last) || (closers.includes(last) && !/[([{]/u.test(text.slice(start, end)));
}

function isEdge(text: string, at: number, characters: string): boolean {
  return isSpaceAt(text, at) || characters.includes(text.charAt(at));
}

function tight(text: string, from: number, to: number): Span {
  let [start, end] = [from, to];
  while (start < end && isEdge(text, start, edges.before)) start++;
  while (end > start && (isEdge(text, end - 1, edges.after) || isStray(text, start, end))) end--;
  return { start, end };
}

/** A piece without its brackets. */
export function core(piece: Piece): Span {
  const bracket = piece.brackets[0];
  return bracket && bracket.start - 1 > piece.start ? { start: piece.start, end: bracket.start - 1 } : piece;
}

/** `nr. 3 Mr A. Holm`, `Unit 12B Ann Holm`: the owner's home precedes the name. */
export function afterHouseNumber(text: string, piece: Piece): Piece {
  const home = houseNumber.exec(text.slice(piece.start, Math.min(piece.end, piece.start + houseLetters)));
  return home ? { ...piece, start: piece.start + home[0].length } : piece;
}

const houseNumber = /^\p{L}{2,4}\.?\s\d{1,4}\p{L}?\s{1,3}(?=\p{L}{1,6}\.\s|\p{Lu}[\p{L}.'’-]{0,20}\s\p{Lu})/u;
/** Characters searched for such a number and the start of the name. */
const houseLetters = 50;
