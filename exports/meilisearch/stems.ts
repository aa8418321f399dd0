// Gives Meilisearch the other forms of a document's words. It stems nothing, and so looks for a word as it is typed.
import { memoised } from '#catalogue/memoised.ts';
import { partFinder } from '#catalogue/search/compounds.ts';
import { foldWord } from '#catalogue/search/folding.ts';
import { searchLimits } from '#catalogue/search/limits.ts';
import { stemOf } from '#catalogue/search/stems.ts';
import { joinedPattern, withoutJoiners } from '#catalogue/search/variants.ts';
import type { FeedDocument } from '../search/feed.ts';

const wordPattern = /\p{L}[\p{L}\p{M}]{1,63}/gu;

/** A word and its shorter forms. They keep their letters, because Meilisearch folds others than the catalogue does. */
const formFinder = memoised((language) =>
  memoised((word): readonly string[] => {
    const stem = stemOf(foldWord(word, language), language);
    const starts = Array.from(word, (_, at) => word.slice(0, at + 1)).slice(searchLimits.compoundRest - 1);
    const isForm = (folded: string): boolean => folded === stem || stemOf(folded, language) === stem;
    return [word, ...starts.filter((start) => isForm(foldWord(start, language)))];
  }),
);

/** `stems` has those of the title first, because Meilisearch prefers an early match. */
export function withStems(document: FeedDocument): FeedDocument & { readonly stems: string } {
  const language = document.language.slice(0, 2);
  const own =
    'headings' in document ? document.headings : [document.title, ...document.decisions, ...document.attachments];
  const text = [...own, document.text].join('\n').normalize('NFC').toLowerCase();
  const joined = (text.match(joinedPattern) ?? []).map(withoutJoiners);
  const words = [...new Set([text, ...joined].join(' ').match(wordPattern))];
  const partsOf = partFinder(new Set(words.map((word) => foldWord(word, language))), language);
  const laterParts = (word: string): string[] => {
    const { parts, endings } = partsOf(foldWord(word, language));
    const isPart = (tail: string): boolean => {
      const stem = stemOf(tail, language);
      return (
        parts.includes(tail) ||
        parts.includes(stem) ||
        (endings.includes(tail) && stem.length >= searchLimits.compoundCertain)
      );
    };
    return endings.length + parts.length === 0
      ? []
      : Array.from(word, (_, at) => word.slice(at)).filter((tail) => isPart(foldWord(tail, language)));
  };
  const stems = new Set([...words, ...words.flatMap(laterParts)].flatMap(formFinder(language)));
  return { ...document, stems: [...stems].join(' ') };
}
