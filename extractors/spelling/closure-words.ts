// Keeps a correction from changing a word by which closed business or personal data is found.
import { type Lexicon, perLexicon } from '../languages/lexicon.ts';
import { phrasesIn } from '../languages/vocabulary.ts';
import { fold } from '../text/folding.ts';

/** Letters. Shorter words only link the words of a phrase, and function words are never changed. */
const shortestWord = 4;

/** A star stands for any letters: `fortrolig*`, `*geheim*`. */
const closureWords = perLexicon(({ language: { access, privacy } }) => {
  const words = phrasesIn([access, privacy]).flatMap((phrase) => fold(phrase).match(/\*?\p{L}{1,40}\*?/gu) ?? []);
  const long = words.filter((word) => word.replaceAll('*', '').length >= shortestWord);
  const [whole, parts] = [long.filter((word) => !word.includes('*')), long.filter((word) => word.includes('*'))];
  return { whole: new Set(whole), parts: [...new Set(parts.map((word) => word.replaceAll('*', '')))] };
});

/** Whether `corrected` still has every such word, or part of one, that `read` has. */
export function keepsClosureWords(read: string, corrected: string, lexicon: Lexicon): boolean {
  const { whole, parts } = closureWords(lexicon);
  const [before, after] = [fold(read), fold(corrected)];
  const wordsOf = (text: string): string[] => text.match(/\p{L}{1,60}/gu) ?? [];
  return (
    wordsOf(before).every((word) => !whole.has(word) || wordsOf(after).includes(word)) &&
    parts.every((part) => !before.includes(part) || after.includes(part))
  );
}
