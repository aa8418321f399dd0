// The other ways to type the words of a text, which are indexed with it: "email" for "e-mail", "RDC" for "R.D.C.".
import { memoised } from '../memoised.ts';
import { foldWord, type Token, wordReader } from './folding.ts';
import { halvesOf } from './lost-hyphens.ts';

const hyphen = String.raw`[-\u2010\u2011]`;

/** What people may type or leave out inside a word. Nothing joins two numbers. */
const joiner = `(?:${[
  String.raw`(?<=[\p{L}\p{M}])${hyphen}|(?<=\p{N})${hyphen}(?=\p{L})`,
  // Invisible characters, such as a zero-width space.
  String.raw`\p{Cf}`,
  // f.eks., R.D.C. and R. D. C.
  String.raw`(?<=(?<![\p{L}\p{N}])\p{L}{1,2})\.(?=\p{L})|(?<=(?<!\p{L})\p{Lu})\. (?=\p{Lu}\.)`,
  // Bürger*innen, Bürger:innen, Bürger/-innen and élu·es.
  String.raw`(?<=\p{L})(?:[*:_·](?=\p{Ll})|/-?(?=in(?:nen|(?!\p{L}))))`,
  // St John's and O'Brien.
  String.raw`['’](?=s(?!\p{L}))|(?<=(?<!\p{L})[Oo])['’]`,
].join('|')})`;

const part = String.raw`[\p{L}\p{N}][\p{L}\p{N}\p{M}]{0,63}`;
export const joinedPattern: RegExp = new RegExp(
  String.raw`(?<![\p{L}\p{N}\p{M}])${part}(?:${joiner}${part}){1,8}`,
  'gu',
);

const lettersOf = (text: string): string => text.replaceAll(/[^\p{L}\p{N}\p{M}]/gu, '');

/** `Wi-Fi in the hall` → `WiFi in the hall` */
export const withoutJoiners = (text: string): string => text.replaceAll(joinedPattern, lettersOf);

const hyphenPattern = new RegExp(hyphen, 'u');

/** "Wi-Fi-netværk" is also found by "wifi". */
const joinedForms = memoised((printed): readonly string[] => {
  const parts = printed.split(hyphenPattern);
  const pairs = parts.slice(1).map((second, at) => parts[at] + second);
  return [...new Set([printed, ...pairs.filter((pair) => /\p{L}/u.test(pair))].map(lettersOf))];
});

type Variation = readonly [pattern: RegExp, formsOf: (printed: string) => readonly string[]];

const joined: Variation = [joinedPattern, joinedForms];
const longWord = /\b[A-Za-z][a-z]{5,29}\b/g;
const halved: Variation = [longWord, halvesOf];
const variationsIn = (language: string): Variation[] => (language === 'en' ? [joined, halved] : [joined]);

/** Each has the offsets of the whole printed word. */
export function variantsOf(text: string, language: string): Token[] {
  return variationsIn(language).flatMap(([pattern, formsOf]) =>
    [...text.matchAll(pattern)].flatMap(({ 0: printed, index }) =>
      formsOf(printed).map((word) => ({ word: foldWord(word, language), start: index, end: index + printed.length })),
    ),
  );
}

const readerOf = memoised((language) =>
  wordReader(language, (printed, word) => {
    const halves = language === 'en' ? (printed.match(longWord) ?? []).flatMap(halvesOf) : [];
    return { word, halves: halves.map((half) => foldWord(half, language)) };
  }),
);

/** Matches at every joiner, and at little else. It is far quicker to search for than `joinedPattern`. */
const likelyJoiner = /[-\u2010\u2011'’][\p{L}\p{N}]|[.*:_·/]-?\p{L}|\. \p{Lu}\.|\p{Cf}/gu;

/** The same as `text.match(joinedPattern)`. */
function joinedIn(text: string): string[] {
  const found: string[] = [];
  for (let from = 0; ;) {
    likelyJoiner.lastIndex = from;
    const joiner = likelyJoiner.exec(text)?.index;
    if (joiner === undefined) return found;
    let start = joiner;
    while (start > from && text.charCodeAt(start - 1) > 0x20) start -= 1;
    from = joiner + ((text.codePointAt(joiner) ?? 0) > 0xffff ? 2 : 1);
    for (; start < joiner; start += 1) {
      joinedHere.lastIndex = start;
      const printed = joinedHere.exec(text)?.[0];
      if (printed === undefined) continue;
      found.push(printed);
      from = joinedHere.lastIndex;
      break;
    }
  }
}

const joinedHere = new RegExp(joinedPattern.source, 'uy');

/** The variants come last, so that they interrupt no phrase. */
export function indexedWords(text: string, language: string): string[] {
  const read = readerOf(language)(text);
  const words = read.map(({ word }) => word);
  for (const printed of joinedIn(text)) for (const form of joinedForms(printed)) words.push(folderOf(language)(form));
  for (const { halves } of read) if (halves.length > 0) words.push(...halves);
  return words;
}

const folderOf = memoised((language) => memoised((word) => foldWord(word, language)));
