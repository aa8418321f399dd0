// Classifies and counts characters through a lookup table, which is much faster than a regular expression.
//
// The classes are those of \s, \p{L}, \p{N}, \p{Ll} and \p{Lu}.

const [space, letter, digit, lower, upper, cased, capital, surrogate] = [1, 2, 4, 8, 32, 64, 128, 256] as const;

const kinds = [
  [space, /\s/u],
  [letter, /\p{L}/u],
  [digit, /\p{N}/u],
  [lower, /\p{Ll}/u],
  [upper, /\p{Lu}/u],
  [surrogate, /[\uD800-\uDFFF]/u],
] as const;

/** The flags of each UTF-16 code unit, or 0 until it is first seen. */
const table = new Uint16Array(0x10000);
const isKnown = 16;

function classify(code: number): number {
  const character = String.fromCharCode(code);
  const own = kinds.reduce((all, [kind, pattern]) => (pattern.test(character) ? all | kind : all), isKnown);
  table[code] = own | caseOf(character);
  return own | caseOf(character);
}

function caseOf(character: string): number {
  const uppercase = character.toUpperCase();
  if (uppercase === character.toLowerCase()) return 0;
  return uppercase === character ? cased | capital : cased;
}

function isAt(text: string, at: number, kind: number): boolean {
  if (!(at >= 0 && at < text.length)) return false;
  const code = text.charCodeAt(at);
  return ((table[code] || classify(code)) & kind) !== 0;
}

/** The offset must be inside the text. */
function kindsAt(text: string, at: number): number {
  const code = text.charCodeAt(at);
  return table[code] || classify(code);
}

/** Like the other tests, false outside the text. */
export function isSpaceAt(text: string, at: number): boolean {
  return isAt(text, at, space);
}

export function isLowercaseAt(text: string, at: number): boolean {
  return isAt(text, at, lower);
}

export function isUppercaseAt(text: string, at: number): boolean {
  return isAt(text, at, upper);
}

/** Of any alphabet. */
export function isAnyLetterAt(text: string, at: number): boolean {
  return isAt(text, at, letter);
}

/** Letter or digit of any alphabet. */
export function isWordAt(text: string, at: number): boolean {
  return isAt(text, at, letter | digit);
}

/** True if a stretch of text has a letter or digit. */
export function hasWord(text: string, start = 0, end = text.length): boolean {
  for (let at = start; at < end; at++) if (isWordAt(text, at)) return true;
  return hasSurrogates(text, start, end) && /[\p{L}\p{N}]/u.test(text.slice(start, end));
}

/** True if a text has so many capitals in a row. */
export function hasCapitals(text: string, count: number): boolean {
  let run = 0;
  for (let at = 0; at < text.length && run < count; at++) {
    const kinds = kindsAt(text, at);
    if (kinds & surrogate) return new RegExp(String.raw`\p{Lu}{${count}}`, 'u').test(text);
    run = kinds & upper ? run + 1 : 0;
  }
  return run >= count;
}

/** Counts the letters that have case, and the capitals among them. */
export function casedLetters(text: string): { readonly letters: number; readonly capitals: number } {
  let [letters, capitals] = [0, 0];
  for (let at = 0; at < text.length; at++) {
    if (isAt(text, at, cased)) letters++;
    if (isAt(text, at, capital)) capitals++;
  }
  return { letters, capitals };
}

/** The length of `split(/\s+/u)`. */
export function partCount(text: string): number {
  let parts = 1;
  let inSpace = false;
  for (let at = 0; at < text.length; at++) {
    const isSpace = isAt(text, at, space);
    if (isSpace && !inSpace) parts++;
    inSpace = isSpace;
  }
  return parts;
}

/** The length of `split(' ')`. */
export function spacePartCount(text: string): number {
  let parts = 1;
  for (let at = text.indexOf(' '); at >= 0; at = text.indexOf(' ', at + 1)) parts++;
  return parts;
}

/** The spans between white space, split at `longest` characters. */
export function nonSpaceRuns(
  text: string,
  start: number,
  end: number,
  longest: number,
): { start: number; end: number }[] {
  if (hasSurrogates(text, start, end)) return nonSpaceRunsByPattern(text, start, end, longest);
  const runs: { start: number; end: number }[] = [];
  let from = -1;
  for (let at = start; at <= end; at++) {
    const isInRun = at < end && !isSpaceAt(text, at);
    if (from >= 0 && (!isInRun || at - from === longest)) {
      runs.push({ start: from, end: at });
      from = -1;
    }
    if (isInRun && from < 0) from = at;
  }
  return runs;
}

function nonSpaceRunsByPattern(
  text: string,
  start: number,
  end: number,
  longest: number,
): { start: number; end: number }[] {
  const runs = text.slice(start, end).matchAll(new RegExp(String.raw`\S{1,${longest}}`, 'gu'));
  return Array.from(runs, ({ 0: run, index }) => ({ start: start + index, end: start + index + run.length }));
}

/** How many runs of letters and digits a stretch of text has. */
export function wordCount(text: string, start = 0, end = text.length): number {
  let count = 0;
  let inside = false;
  const limit = Math.min(end, text.length);
  for (let at = start; at < limit; at++) {
    const kinds = kindsAt(text, at);
    if (kinds & surrogate) return text.slice(start, end).match(/[\p{L}\p{N}]+/gu)?.length ?? 0;
    const isWord = (kinds & (letter | digit)) !== 0;
    if (isWord && !inside) count++;
    inside = isWord;
  }
  return count;
}

/** How many letters a text has. */
export function letterCount(text: string): number {
  let count = 0;
  for (let at = 0; at < text.length; at++) {
    const kinds = kindsAt(text, at);
    if (kinds & surrogate) return text.match(/\p{L}/gu)?.length ?? 0;
    if (kinds & letter) count++;
  }
  return count;
}

/** Counts the characters that are not white space. */
export function nonSpaceCount(text: string, start = 0, end = text.length): number {
  let count = 0;
  for (let at = start; at < end; at++) if (!isSpaceAt(text, at)) count++;
  return count;
}

/** Runs of letters, in order, at most `most`; a run longer than `longest` is cut into several. */
export function letterRuns(text: string, longest: number, most: number): string[] {
  if (hasSurrogates(text)) return text.match(new RegExp(String.raw`\p{L}{1,${longest}}`, 'gu'))?.slice(0, most) ?? [];
  const runs: string[] = [];
  let start = -1;
  for (let at = 0; at <= text.length && runs.length < most; at++) {
    const isLetter = isAt(text, at, letter);
    if (start >= 0 && (!isLetter || at - start === longest)) {
      runs.push(text.slice(start, at));
      start = -1;
    }
    if (isLetter && start < 0) start = at;
  }
  return runs;
}

/** Trims, and replaces each run of white space with one space. */
export function collapseSpaces(text: string): string {
  // A space at the start counts as a repeated one.
  let previous = 0x20;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === 0x20 ? previous === 0x20 : ((table[code] || classify(code)) & space) !== 0)
      return text.replaceAll(/\s+/gu, ' ').trim();
    previous = code;
  }
  return previous === 0x20 ? text.slice(0, -1) : text;
}

/** The table cannot classify surrogate pairs, so texts with them take a regular expression. */
function hasSurrogates(text: string, start = 0, end = text.length): boolean {
  return /[\uD800-\uDFFF]/.test(text.slice(Math.max(0, start), Math.max(0, end)));
}
