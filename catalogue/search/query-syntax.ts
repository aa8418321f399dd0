// Parses search input into words, phrases and prefixes. The input is never executed.
import { MinutebookError } from '#pipeline/system/errors.ts';
import { typedWords } from './folding.ts';
import { searchLimits } from './limits.ts';
import { withoutJoiners } from './variants.ts';

/**
 *   kloakering "ny cykelsti" lokalplan* -sommerhus skole OR børnehave
 *   word       phrase        prefix     excluded   either of them
 *
 * A quoted single word matches exactly, without inflected forms. `AND` is implied, and `NOT word` is `-word`.
 * `e-mail` stands for `"e mail" OR email`.
 */
export interface Term {
  readonly kind: 'word' | 'phrase' | 'prefix';
  /** Alphanumeric tokens as typed. In a prefix term, the last is the prefix. */
  readonly words: readonly string[];
}

export interface Query {
  /** One term of each group must match. */
  readonly wanted: readonly (readonly Term[])[];
  /** Each of those groups as typed, with its phrases in straight quotes. */
  readonly typed: readonly string[];
  /** None of these may match. */
  readonly excluded: readonly Term[];
}

interface Piece {
  readonly text: string;
  readonly quoted: boolean;
  readonly excluded: boolean;
}

/** Throws `bad_args` with advice for an empty query or a syntax error. */
export function parseQuery(typed: string, { mayOnlyExclude = false } = {}): Query {
  if (typed.length > searchLimits.queryCharacters)
    throw syntaxError(`It has more than ${searchLimits.queryCharacters} characters; shorten it.`);
  const wanted: Term[][] = [];
  const groups: string[] = [];
  const excluded: Term[] = [];
  let count = 0;
  let operator: string | null = null;
  for (const piece of piecesOf(cleanedQuery(typed))) {
    if (isOperator(piece)) {
      if (wanted.length + excluded.length === 0) throw missingOperand(piece.text);
      operator = piece.text;
      continue;
    }
    const term = termOf(piece);
    if (term === null) continue;
    const joined = termOf({ ...piece, text: withoutJoiners(piece.text) });
    const terms = joined && joined.words.length < term.words.length ? [term, joined] : [term];
    if (piece.excluded) excluded.push(...terms);
    else {
      const text = piece.quoted ? `"${piece.text}"` : piece.text;
      const isAlternative = operator === 'OR' && wanted.length > 0;
      wanted.push([...((isAlternative && wanted.pop()) || []), ...terms]);
      groups.push(isAlternative ? `${groups.pop()} OR ${text}` : text);
    }
    count += 1;
    operator = null;
  }
  if (operator !== null) throw missingOperand(operator);
  if (wanted.length === 0 && !(mayOnlyExclude && excluded.length > 0))
    throw syntaxError(excluded.length > 0 ? 'It contains only excluded words.' : 'It contains no words.');
  if (count > searchLimits.terms) throw syntaxError(`It has more than ${searchLimits.terms} words; use fewer.`);
  return { wanted, typed: groups, excluded };
}

/** Invisible characters that come with pasted text, and the spaces in `R. D. C.` */
export const ignoredPattern: RegExp = /\p{Cf}|(?<=(?<!\p{L})\p{L}\.) (?=\p{L}\.(?!\p{L}))/gu;

export const cleanedQuery = (typed: string): string => typed.replaceAll(ignoredPattern, '').normalize('NFC');

const isOperator = ({ text, quoted, excluded }: Piece): boolean => !quoted && !excluded && /^(?:AND|OR)$/.test(text);

const missingOperand = (operator: string): MinutebookError => syntaxError(`${operator} needs a word on each side.`);

export const piecePattern: RegExp =
  /(-|NOT\s{1,9})?(?:["“”„«»]([^"“”„«»]*)["“”„«»]|([1-9]\d{0,2}(?:\s\d{3}){1,5}(?:[.,]\d{1,2})?(?!\S)|[^\s"“”„«»]+))/g;

/** Splits at spaces outside quotes and numbers. */
function piecesOf(typed: string): Piece[] {
  const quotes = typed.match(/["“”„«»]/g)?.length ?? 0;
  if (quotes % 2 === 1) throw syntaxError('A quote is not closed.');
  const pieces: Piece[] = [];
  for (const [, minus, phrase, bare] of typed.matchAll(piecePattern)) {
    const text = phrase ?? bare ?? '';
    pieces.push({ text, quoted: phrase !== undefined, excluded: minus !== undefined });
  }
  return pieces;
}

function termOf({ text, quoted }: Piece): Term | null {
  const words = typedWords(text);
  const [first] = words;
  const isPrefix = !quoted && text.endsWith('*');
  if (isPrefix && (words.at(-1) ?? '').length < searchLimits.prefixLetters)
    throw syntaxError(`${text} is too short: a prefix needs at least ${searchLimits.prefixLetters} letters.`);
  // A star after a whole word is printed, as in `Bürger*innen`.
  if (!quoted && /(?<!\p{L}{3})\*.|\*\P{L}/u.test(text)) throw syntaxError(`In ${text}, * must be at the end.`);
  if (first === undefined) return null;
  if (isPrefix) return { kind: 'prefix', words };
  return { kind: quoted || words.length > 1 || /^\d{4,18}$/.test(first) ? 'phrase' : 'word', words };
}

function syntaxError(what: string): MinutebookError {
  const syntax = 'Syntax: words, "a phrase", prefix*, -excluded, one OR another.';
  return new MinutebookError('bad_args', `Invalid search. ${what} ${syntax}`);
}
