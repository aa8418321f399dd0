// Gives the spellings of one party a common key.
import { memoised } from '../memoised.ts';
import { wordList } from '../word-lists.ts';
import { slug } from './names.ts';

const listedIn = memoised((language) => {
  const keys = new Map(
    wordList('parties', language).flatMap((entry) => {
      const names = entry.split('=').map(slug);
      return names.map((name) => [name, names[0]] as const);
    }),
  );
  return memoised((printed) => {
    const name = slug(printed);
    return { name, key: keys.get(name) ?? (/[a-z]{3}s$/.test(name) ? keys.get(name.slice(0, -1)) : undefined) };
  });
});

/** `V`, `Venstre` and `Venstres` → `venstre` in Danish. A party that the word list lacks gets its folded name. */
export function partyKey(printed: string | null, language: string): string | null {
  if (printed === null) return null;
  const { name, key = name } = listedIn(language)(printed);
  return key || null;
}

export const isListedParty = (printed: string, language: string): boolean =>
  listedIn(language)(printed).key !== undefined;
