// Splits texts into tokens and converts each, with a cache. Most words are found there without making a string of them.
import { memoised } from './memoised.ts';

/** A power of two. A token takes the place of another with the same hash. */
const slots = 1 << 16;
/** A slot holds the length of its token and then the characters. Comparing those is quicker than reaching a string. */
const slotLength = 16;
const maxPlainLength = 40;

const isAsciiLetter = (code: number): boolean => (code | 0x20) >= 0x61 && (code | 0x20) <= 0x7a;
const isSeparator = (code: number): boolean => code === 0x20 || code === 0x0a || code === 0x2c;

/**
 * Gives the same as `text.match(pattern).map(convert)`. `pattern` must match no token that starts with a space, a line
 * break or a comma, and must take ASCII letters before one of those for one token.
 */
export function tokenReader<Value>(pattern: RegExp, convert: (token: string) => Value): (text: string) => Value[] {
  const sticky = new RegExp(pattern.source, 'uy');
  const converted = memoised((token) => ({ value: convert(token) }));
  const tokens = new Uint16Array(slots * slotLength);
  const recent = new Array<Value>(slots).fill(null as Value);
  const valueAt = (text: string, codes: Uint16Array, start: number, end: number): Value => {
    if (end - start >= slotLength) return converted(text.slice(start, end)).value;
    const slot = hashOf(codes, start, end) & (slots - 1);
    const offset = slot * slotLength;
    if (!isAt(tokens, offset, codes, start, end)) {
      recent[slot] = converted(text.slice(start, end)).value;
      tokens[offset] = end - start;
      for (let at = start; at < end; at++) tokens[offset + 1 + at - start] = codes[at] as number;
    }
    return recent[slot] as Value;
  };
  const codesOf = codeReader();
  return (text) => {
    const values: Value[] = [];
    const codes = codesOf(text);
    for (let start = 0, { length } = text; start < length;) {
      let end = start;
      while (end - start <= maxPlainLength && isAsciiLetter(codes[end] as number)) end += 1;
      if (end - start > maxPlainLength || !isSeparator(codes[end] as number)) {
        sticky.lastIndex = start;
        end = sticky.test(text) ? sticky.lastIndex : start;
      }
      if (end > start) values.push(valueAt(text, codes, start, end));
      start = end > start ? end : start + (isSurrogatePair(codes, start) ? 2 : 1);
    }
    return values;
  };
}

/** Returns a function that gives the UTF-16 code units of a text, followed by a space. Each call overwrites the last result. */
function codeReader(): (text: string) => Uint16Array {
  const shared = new Uint16Array(1 << 16);
  const bytes = Buffer.from(shared.buffer);
  return (text) => {
    const codes = text.length < shared.length ? shared : new Uint16Array(text.length + 1);
    (codes === shared ? bytes : Buffer.from(codes.buffer)).write(text, 'utf16le');
    codes[text.length] = 0x20;
    return codes;
  };
}

const isSurrogatePair = (codes: Uint16Array, at: number): boolean =>
  ((codes[at] as number) & 0xfc00) === 0xd800 && ((codes[at + 1] as number) & 0xfc00) === 0xdc00;

/** FNV-1a. */
function hashOf(codes: Uint16Array, start: number, end: number): number {
  let hash = 0;
  for (let at = start; at < end; at++) hash = Math.imul(hash ^ (codes[at] as number), 0x01000193);
  return hash ^ (hash >>> 15);
}

function isAt(tokens: Uint16Array, offset: number, codes: Uint16Array, start: number, end: number): boolean {
  if (tokens[offset] !== end - start) return false;
  for (let at = start; at < end; at++) if (tokens[offset + 1 + at - start] !== codes[at]) return false;
  return true;
}
