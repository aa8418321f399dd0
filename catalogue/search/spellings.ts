// Respells a searched word in old and modern orthography. The index is not involved, so it stays as printed.
import { memoised } from '../memoised.ts';
import { wordList } from '../word-lists.ts';
import { foldWord } from './folding.ts';
import { searchLimits } from './limits.ts';

const replacementsOf = memoised((language) =>
  wordList('spellings', language).flatMap((pair) => {
    const [old = '', modern = ''] = pair.split('=').map((letters) => foldWord(letters, language));
    return [[old, modern] as const, [modern, old] as const];
  }),
);

/** The other spellings of a folded word, those with the fewest changes first: `beskaeftigelse` → `beskjaeftigelse`. */
export function otherSpellings(word: string, language: string): string[] {
  const found = new Set([word]);
  // The loop also visits what it adds.
  for (const form of found)
    for (const [from, to] of replacementsOf(language))
      for (
        let at = form.indexOf(from);
        at >= 0 && found.size <= searchLimits.spellings;
        at = form.indexOf(from, at + 1)
      ) {
        const respelled = form.slice(0, at) + to + form.slice(at + from.length);
        if (!/(.)\1\1/u.test(respelled)) found.add(respelled);
      }
  return [...found].slice(1).filter((form) => Math.max(form.length, word.length) >= searchLimits.spellingLetters);
}
