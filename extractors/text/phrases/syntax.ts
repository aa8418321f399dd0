// Compiles the phrases of the word lists to regular expressions over folded text.
//
// A phrase is written as it is printed, in lowercase, with these operators:
//   word*      any suffix: godkend* → godkendt, godkendelse
//   *word      any prefix: *udvalget → økonomiudvalget
//   (a|b)      alternatives
//   [x]        optional
//   …          up to six words between, within one sentence
//   #          an integer
//   {slot}     a named part, see `slots`
//   \( \[      a literal bracket
//
// A letter with an accent of the Romance languages also matches the plain letter: capitals are often printed without accents.
import { accentless, fold } from '../folding.ts';
import { wholeNumber } from '../whole-numbers.ts';

/** A number of votes in digits or in words: "3 402", "seven", "twenty-one", "treinta y uno". */
const count = `${wholeNumber}|[a-zß-öø-ſ]{2,20}(?:[- ](?:[a-z]{1,2}[- ])?[a-zß-öø-ſ]{2,6})??`;

/** One number of "912-1,204". A space would not show where the tally ends. */
const figure = String.raw`(?:\d{1,3}[.,']\d{3}|\d{1,4})`;

/** The pattern of each slot. It only bounds the value; the caller validates it. */
const slots: Readonly<Record<string, string>> = {
  time: String.raw`\d{1,2}(?:[:.,]\d{2})?(?:[:.]\d{2})?\s{0,2}(?:[ap]\.?\s?m\.?(?![a-z])|noon|h(?![a-z]))?`,
  number: String.raw`\d{1,4}`,
  name: String.raw`[a-zß-öø-ſ.'\-]{1,40}(?:,? [a-zß-öø-ſ.'\-]{1,40}){0,5}`,
  names: String.raw`[^.;:()\n]{2,300}`,
  place: String.raw`[^;\n]{2,120}`,
  text: String.raw`[^\n]{1,400}`,
  yes: count,
  won: count,
  lost: count,
  no: count,
  abstain: count,
  absent: count,
  tally: String.raw`${figure}(?:\s?-\s?${figure}){1,3}(?!\s?-?\d|[.,']\d{3})|\d{1,3}\s?[:/]\s?\d{1,2}\s?[:/]\s?\d(?![:/]?\d)`,
  item: String.raw`[§a-zæøåäöü]{0,12}\.?\s?\d{1,4}(?:\.\d{1,3}){0,2}`,
};

/** Latin letters and digits of folded text. A plain range: `\\p{L}` in hundreds of phrases takes seconds to compile. */
export const wordLetters = '[0-9a-zß-öø-ſ]';

/** The most letters that `*` matches. */
export const maxWildcardLength = 30;

/** The most characters of white space between two words, digits of `#`, and words of `…`. */
export const [maxSpaces, maxDigits, maxWordsBetween] = [3, 6, 6] as const;

const requiredSpace = String.raw`\s{1,${maxSpaces}}`;

/** A space may be missing beside an optional part, but two words never join. Alternatives would double the time to compile. */
const optionalSpace = String.raw`\s{0,${maxSpaces}}(?!(?<=${wordLetters})${wordLetters})`;

interface CompiledPhrase {
  readonly source: string;
  /** A word boundary must precede a match. `source` does not check it. */
  readonly bounded: boolean;
}

/** The source of a regular expression that matches between word boundaries. */
export function phrasePattern(phrase: string): string {
  const { source, bounded } = compilePhrase(phrase);
  return bounded ? `(?<!${wordLetters})${source}` : source;
}

/** Throws on an unknown slot or unbalanced brackets. */
export function compilePhrase(phrase: string): CompiledPhrase {
  const tokens = tokensOf(phrase);
  const opened = tokens.filter((token) => token === '(' || token === '[').length;
  const closed = tokens.filter((token) => token === ')' || token === ']').length;
  if (opened !== closed) throw new Error(`brackets of the phrase do not match: ${phrase}`);
  const spaceAt = (i: number): string =>
    isSpaceRequired(tokens[i - 1], tokens[i + 1]) ? requiredSpace : optionalSpace;
  const body = tokens.map((token, i) => (isSpace(token) ? spaceAt(i) : tokenPattern(token, phrase))).join('');
  return { source: endsAtBoundary(phrase) ? `${body}(?!${wordLetters})` : body, bounded: startsAtBoundary(phrase) };
}

/** No letter may precede a match. */
export function startsAtBoundary(phrase: string): boolean {
  return /^[\p{L}\p{N}[(#{*]/u.test(phrase);
}

/** No letter may follow a match. */
export function endsAtBoundary(phrase: string): boolean {
  return /[\p{L}\p{N}\])#}*]$/u.test(phrase);
}

/** A word within one sentence, which does not end before a digit ("kl. 19") or after an initial or a word of consonants ("Mr."). */
export const wordBetween = String.raw`(?:[^\s.;:!?]|[.:](?=\d)|(?<=[ ,(][a-zß-öø-ſ]{1,3})\.(?=\s\d)|(?<=[ ,(.](?:[a-z]|[b-df-hj-np-tv-xz]{2,5}))\.(?=\s\D|[a-z]\.)){1,40}`;

export function isSpace(token: string): boolean {
  return /^\s/u.test(token);
}

/** A space is required only between two literal words. */
export function isSpaceRequired(before: string | undefined, after: string | undefined): boolean {
  const isWord = (token: string | undefined) => token !== undefined && /^[^()[\]|…#*{\s]/u.test(token);
  return isWord(before) && isWord(after);
}

export function tokensOf(phrase: string): string[] {
  return phrase.match(/\\[()[\]]|\{[a-z]+\d?\}|[()[\]|…#*]|\s{1,9}|[^\\()[\]|…#*\s{}]{1,60}/gu) ?? [];
}

function tokenPattern(token: string, phrase: string): string {
  if (token === '(') return '(?:';
  if (token === ')') return ')';
  if (token === '[') return '(?:';
  if (token === ']') return ')?';
  if (token === '|') return '|';
  if (token === '*') return `${wordLetters}{0,${maxWildcardLength}}`;
  if (token === '#') return String.raw`\d{1,${maxDigits}}`;
  if (token === '…') return `(?:${wordBetween}${requiredSpace}){0,${maxWordsBetween}}?`;
  if (token.startsWith('{')) return slotPattern(token.slice(1, -1), phrase);
  if (token.startsWith('\\')) return token;
  return literalPattern(fold(token));
}

function slotPattern(name: string, phrase: string): string {
  const source = slots[name.replace(/\d$/u, '')];
  if (!source) throw new Error(`no slot {${name}} in: ${phrase}`);
  return `(?<${name}>${source})`;
}

/** Shortest word whose accents may be missing: "à", "é", "dé" would match other words. */
export const minAccentlessLength = 4;

function literalPattern(word: string): string {
  if (word.length < minAccentlessLength) return escaped(word);
  return escaped(word).replace(/[^\0-\x7F]/gu, (letter: string, at: number, all: string) =>
    needsAccent(letter, at, all) ? letter : letterPattern(letter),
  );
}

/** "approuvé" without its last accent is another form of the verb. */
export function needsAccent(letter: string, at: number, word: string): boolean {
  return letter === 'é' && at === word.length - 1;
}

function letterPattern(letter: string): string {
  const bare = accentless(letter);
  return bare === letter ? letter : `[${letter}${bare}]`;
}

function escaped(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\/]/gu, '\\$&');
}
