// Splits texts into tokens and converts each, with a cache. Most words are found there without making a string of them.
import { memoised } from './memoised.ts';

/** A power of two. A word takes the place of another with the same hash. */
const slots = 1 << 16;
const maxPlainLength = 40;

const isAsciiLetter = (code: number): boolean => (code | 0x20) >= 0x61 && (code | 0x20) <= 0x7a;
const isSeparator = (code: number): boolean => code === 0x20 || code === 0x0a || code === 0x2c;

/**
 * Gives the same as `text.match(pattern).map(convert)`. `pattern` must match no token that starts with a space, a line
 * break or a comma, and must take ASCII letters before one of those for one token.
 */
export function tokenReader<Value>(pattern: RegExp, convert: (token: string) => Value): (text: string) => Value[] {
  const sticky = new RegExp(pattern.source, 'uy');
  const converted = memoised((token) => ({ token, value: convert(token) }));
  const recent = new Array<ReturnType<typeof converted> | undefined>(slots).fill(undefined);
  return (text) => {
    const values: Value[] = [];
    for (let start = 0; start < text.length; ) {
      let end = start;
      let hash = 0;
      for (; end < text.length && end - start <= maxPlainLength && isAsciiLetter(text.charCodeAt(end)); end++)
        hash = Math.imul(hash ^ text.charCodeAt(end), 0x01000193);
      const isPlain = end - start <= maxPlainLength && (end === text.length || isSeparator(text.charCodeAt(end)));
      if (isPlain && end === start) start += 1;
      else if (isPlain) {
        const slot = (hash ^ (hash >>> 15)) & (slots - 1);
        let found = recent[slot];
        if (found === undefined || !isAt(found.token, text, start, end)) {
          found = converted(text.slice(start, end));
          recent[slot] = found;
        }
        values.push(found.value);
        start = end;
      } else {
        sticky.lastIndex = start;
        const isToken = sticky.test(text);
        if (isToken) values.push(converted(text.slice(start, sticky.lastIndex)).value);
        start = isToken ? sticky.lastIndex : start + ((text.codePointAt(start) ?? 0) > 0xffff ? 2 : 1);
      }
    }
    return values;
  };
}

function isAt(token: string, text: string, start: number, end: number): boolean {
  if (token.length !== end - start) return false;
  for (let at = start; at < end; at++) if (token.charCodeAt(at - start) !== text.charCodeAt(at)) return false;
  return true;
}
