// Gives the features of labelled sentences, and tells which of them hold no name.
import { lexiconFor } from '#extractors/languages/languages.ts';
import type { Model } from './models.ts';

export interface Sentence {
  readonly language: string;
  readonly organisation: string;
  readonly text: string;
  readonly label: string;
}

export interface Example extends Omit<Sentence, 'text'> {
  readonly features: readonly string[];
  /** The features that it has once its names are masked. */
  readonly nameless: readonly string[];
}

/** A longer word is a committee or a party. */
const maxNameLength = 11;
/** Letters that stay of a masked name, unless they are all of it. */
const endingLength = 3;

/** A name is a word that no sentence has in lowercase, or a short one that mostly stands before a surname, like "Per". */
export function examplesOf(sentences: readonly Sentence[], { featuresOf }: Model): Example[] {
  const all = sentences.map(({ text }) => text).join('\n');
  const uses = (pattern: RegExp): Map<string, string[]> =>
    Map.groupBy(all.match(pattern) ?? [], (word) => word.toLowerCase());
  const [lowercase, given] = [uses(/(?<!\p{L})\p{Ll}+/gu), uses(/\p{Lu}\p{Ll}{1,2}(?= \p{Lu}\p{Ll})/gu)];
  const isName = (word: string): boolean => (lowercase.get(word)?.length ?? 0) <= (given.get(word)?.length ?? 0);
  const masked = (word: string): string =>
    word.length > 1 && word.length <= maxNameLength && /^\p{Lu}/u.test(word) && isName(word.toLowerCase())
      ? `Xx${word.length > endingLength ? word.slice(-endingLength) : ''}`
      : word;
  return sentences.map(({ text, ...sentence }) => {
    const lexicon = lexiconFor(sentence.language);
    const nameless = featuresOf(text.replaceAll(/\p{L}+/gu, masked), lexicon);
    return { ...sentence, features: featuresOf(text, lexicon), nameless };
  });
}
