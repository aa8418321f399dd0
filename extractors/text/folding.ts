// Folds text for phrase matching: lowercase, with plain quotes and dashes, and of the same length.

const plain = new Map([
  ['ſ', 's'],
  ['’', "'"],
  ['‘', "'"],
  ['´', "'"],
  ['“', '"'],
  ['”', '"'],
  ['„', '"'],
  ['«', '"'],
  ['»', '"'],
  ['–', '-'],
  ['—', '-'],
  ['‐', '-'],
  ['‑', '-'],
  ['\u00AD', '-'],
  ['\u00A0', ' '],
  ['\n', ' '],
  ['\t', ' '],
]);

/** Fills up a word that was shortened in folded text. It is white space that `fold` never leaves. */
export const padding = '\u00A0';

/** Given text, returns lowercase of equal length: offsets into one are offsets into the other. */
export function fold(text: string): string {
  const lower = text.toLowerCase();
  const sameLength = lower.length === text.length ? lower : Array.from(text, lowerOne).join('');
  const folded = sameLength.replace(
    /[ſ’‘´“”„«»–—‐‑\u00AD\u00A0\n\t]/gu,
    (character) => plain.get(character) ?? character,
  );
  return folded.includes('(') ? withOpenEndings(folded) : folded;
}

/** "onthouding(en)", "désigné(e)": an ending in brackets is part of the word, whatever the number meant. */
function withOpenEndings(folded: string): string {
  return folded.replace(/\((\p{Ll}{1,4})\)(?!\p{L})/gu, (printed, ending: string, at: number) =>
    /\p{L}{3}$/u.test(folded.slice(Math.max(0, at - 3), at)) ? `${ending}  ` : printed,
  );
}

function lowerOne(letter: string): string {
  const lower = letter.toLowerCase();
  return lower.length === letter.length ? lower : letter;
}

/** Letters whose accents capitals often lose in print; those that Nordic and German alphabets count as letters of their own stay. */
const accents = new Map([...'áàâãéèêëíìîïóòôõúùûçñ'].map((letter) => [letter, letter.normalize('NFD').charAt(0)]));

const accented = new RegExp(`[${[...accents.keys()].join('')}]`, 'gu');

/** Given one folded letter, returns it without a Romance accent. */
export function accentless(letter: string): string {
  return accents.get(letter) ?? letter;
}

/** True for a Latin letter or digit of folded text. Compares codes, because it runs a million times per document. */
export function isLetterAt(folded: string, at: number): boolean {
  // After one read out of bounds, V8 no longer inlines `charCodeAt`.
  const code = at >= 0 && at < folded.length ? folded.charCodeAt(at) : 0;
  if (code < 0xdf) return (code >= 0x61 && code <= 0x7a) || (code >= 0x30 && code <= 0x39);
  return code <= 0x17f && code !== 0xf7;
}

/** Given folded text, returns it without Romance accents, of equal length. */
export function withoutAccents(folded: string): string {
  return folded.replace(accented, accentless);
}
