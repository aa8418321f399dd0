// Finds every place where a document uses a glyph whose text is in doubt.

import { strayLetters } from '#pipeline/readers/pdf/text/ligatures.ts';
import type { PageModel, SuspectGlyph, Word } from '#schemas/pages.ts';

export interface Occurrence extends Pick<SuspectGlyph, 'at' | 'length'> {
  readonly page: PageModel;
  readonly word: Word;
  /** The same for all occurrences of one glyph of one font. */
  readonly glyph: string;
  readonly font: string;
  /** As the reader found; `stray` if only the words around it make a character doubtful. */
  readonly doubt: SuspectGlyph['doubt'] | 'stray';
}

/** In the order of the pages, those of the reader first. */
export function occurrencesIn(pages: readonly PageModel[]): Occurrence[] {
  const marked = pages.flatMap((page) =>
    (page.suspectGlyphs ?? []).flatMap(({ font, code, word: index, ...place }) => {
      const word = page.words[index];
      return word ? [{ ...place, page, word, font: `${font}`, glyph: `${font} ${code}` }] : [];
    }),
  );
  const byWord = Map.groupBy(marked, ({ word }) => word);
  const isNew = ({ word, at }: Occurrence): boolean => !byWord.get(word)?.some((other) => other.at === at);
  return [...marked, ...strayOccurrences(pages, isNew)];
}

/** A character that words seldom have: outside Latin-1, `ÿ`, or a capital, digit or symbol between lowercase letters. */
const odd = /[\u00ff-\u02af]|(?<=[a-zß-þ])[A-Z\d!"#$%*+;<=>?[\\\]^`{|}~](?=[a-zß-þ])/gu;
const hasOdd = new RegExp(odd.source, 'u');
/** Web and mail addresses and file names mix all kinds of characters. */
const address = /[/@_]|\.[a-z]/u;
const lowercase = /\p{Ll}/u;

/** An ASCII character is in doubt once it is inside words with this many different beginnings; one or two are names like `GitHub`. */
const minOddWords = 4;
/** And this share of its uses beside a lowercase letter must be inside words, as capitals mostly start them. */
const minOddShare = 0.5;

function strayOccurrences(pages: readonly PageModel[], isNew: (occurrence: Occurrence) => boolean): Occurrence[] {
  const inOddWords = pages.flatMap((page) =>
    page.words
      .filter(({ text, hidden }) => hasOdd.test(text) && hidden === undefined && !address.test(text))
      .flatMap((word) => [...word.text.matchAll(odd)].map(({ index }) => strayAt(page, word, index))),
  );
  return [...Map.groupBy(inOddWords.filter(isNew), ({ glyph }) => glyph).values()].flatMap((found) => {
    const [first] = found;
    if (first === undefined) return [];
    const character = first.word.text.charAt(first.at);
    if (character > '~') return found.some(isOutOfPlace) ? usesOf(first, pages).filter(isNew) : [];
    if (new Set(found.map(({ word, at }) => word.text.slice(0, at + 2).toLowerCase())).size < minOddWords) return [];
    const uses = usesOf(first, pages).filter((use) => isNew(use) && isBesideLowercase(use));
    return found.length >= minOddShare * uses.length ? uses.filter(({ word }) => !address.test(word.text)) : [];
  });
}

function strayAt(page: PageModel, word: Word, at: number): Occurrence {
  const font = page.styles[word.style]?.font ?? '';
  const { bold, italic } = page.styles[word.style] ?? {};
  return { page, word, at, length: 1, font, glyph: `${font} ${bold} ${italic} ${word.text[at]}`, doubt: 'stray' };
}

/** Real names have `ł` and `ő`, so most letters are in doubt only as a capital after a lowercase letter. */
function isOutOfPlace({ word: { text }, at }: Occurrence): boolean {
  const character = text.charAt(at);
  if (character === 'ÿ' || (strayLetters.test(character) && !/[łňơư]/u.test(character))) return true;
  return /\p{Lu}/u.test(character) && lowercase.test(text.charAt(at - 1));
}

function isBesideLowercase({ word: { text }, at }: Occurrence): boolean {
  return lowercase.test(text.charAt(at - 1) + text.charAt(at + 1));
}

function usesOf({ glyph, word: { text }, at }: Occurrence, pages: readonly PageModel[]): Occurrence[] {
  const character = text.charAt(at);
  const uses: Occurrence[] = [];
  for (const page of pages) {
    for (const word of page.words) {
      for (let i = word.text.indexOf(character); i >= 0; i = word.text.indexOf(character, i + 1))
        uses.push(strayAt(page, word, i));
    }
  }
  return uses.filter((use) => use.glyph === glyph);
}

/** The text of a word with some of its glyphs replaced; `textOf` gives undefined to keep one. */
export function replaced(
  { text }: Word,
  occurrences: readonly Occurrence[],
  textOf: (occurrence: Occurrence) => string | undefined,
): string {
  return occurrences
    .toSorted((a, b) => b.at - a.at)
    .reduce((result, each) => {
      const other = textOf(each);
      return other === undefined ? result : result.slice(0, each.at) + other + result.slice(each.at + each.length);
    }, text);
}
