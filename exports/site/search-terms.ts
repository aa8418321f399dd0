// The terms of the site's search index. Pagefind only stores them: tokens, folding and stems are those of the catalogue,
// and `assets/query.js` looks them up by the same rules.
import { memoised } from '#catalogue/memoised.ts';
import { partFinder } from '#catalogue/search/compounds.ts';
import { foldingRules } from '#catalogue/search/folding.ts';
import { searchLimits } from '#catalogue/search/limits.ts';
import { minorWords } from '#catalogue/search/minor-words.ts';
import { markedByCapitals, partialMatches, soughtWords } from '#catalogue/search/partial-rules.ts';
import { ignoredPattern, piecePattern } from '#catalogue/search/query-syntax.ts';
import { endingsOf } from '#catalogue/search/spellings.ts';
import { stemmedLanguages, stemOf } from '#catalogue/search/stems.ts';
import { joinedPattern } from '#catalogue/search/variants.ts';

/** The first letter of each kind of extra term. Folding replaces these letters, so no word has them. */
const marks = { stem: 'ð', part: 'đ', ending: 'þ' } as const;

/** What the search page needs in order to read a query as the catalogue does. */
export const searchRules: object = {
  ...foldingRules,
  pieces: piecePattern.source,
  ignored: ignoredPattern.source,
  joined: joinedPattern.source,
  endings: Object.fromEntries(stemmedLanguages.map((language) => [language, endingsOf(language)])),
  marks,
  limits: searchLimits,
};

/** The catalogue's rules and word lists for partial matches, as a module for the search page. */
export function partialScript(): string {
  return `// The stop words are from @orama/stopwords (Apache-2.0).
export const minorWords = ${JSON.stringify(minorWords())};
export const soughtWords = ${soughtWords};
export const markedByCapitals = ${markedByCapitals};
export const partialMatches = ${partialMatches};
`;
}

/** Given all folded words of a shard, returns the extra terms of some of them. Each is made from one word alone. */
export function extraTermFinder(vocabulary: ReadonlySet<string>, language: string): (words: string[]) => string[] {
  const partsOf = partFinder(vocabulary, language);
  const termsOf = memoised((word) => {
    const [stem, { parts, endings }] = [stemOf(word, language), partsOf(word)];
    return [
      ...(stem === word ? [] : [marks.stem + stem]),
      ...parts.map((part) => marks.part + part),
      ...endings.map((ending) => marks.ending + ending),
    ];
  });
  return (words) => [...new Set([...new Set(words)].flatMap(termsOf))];
}
