// Shows a name that is printed in capitals as people write it.
//
//   THE ELM PARISH COUNCIL → Elm Parish Council        ELM PARK HOA → Elm Park HOA
import { stopWordsOf } from '#catalogue/search/stems.ts';
import { wordList } from '#catalogue/word-lists.ts';
import { byFrequency } from '../frequency.ts';
import type { Signature } from '../signature.ts';
import { isInCapitals, patternOf, words } from './capitals.ts';
import { sampleOf } from './evidence.ts';
import { hasBodyNoun, statesKind } from './name-similarity.ts';
import { languageOf } from './series.ts';

export function writtenName(name: string, meetings: readonly Signature[]): string {
  if (!isInCapitals(name)) return name;
  const language = languageOf(meetings);
  const fillers = wordList('fillers', language);
  const [, article = '', rest = ''] = /^(\S+) (\S+ .+)$/u.exec(name) ?? [];
  const bare = fillers.includes(article.toLowerCase()) && (statesKind(rest) || hasBodyNoun(rest)) ? rest : name;
  const printed = meetings.flatMap(({ organization, body }) => [organization ?? '', body ?? '']);
  const known = [
    ...printed.filter((one) => !isInCapitals(one)),
    ...sampleOf(meetings).flatMap((one) => one.spellings()),
  ].join('\n');
  const spellingsOf = (part: string): string[] => byFrequency(known.match(patternOf(part)) ?? []);
  const whole = spellingsOf(bare).find((spelling) => /^\P{Ll}/u.test(spelling) && !isInCapitals(spelling));
  if (whole !== undefined && bare.includes(' ')) return whole;
  return bare.replaceAll(words, (word, at: number) => {
    const [lower, [usual]] = [word.toLowerCase(), spellingsOf(word)];
    const isMinor = fillers.includes(lower) || (lower.length <= 3 && stopWordsOf(language).includes(lower));
    if (word.length > 1 && isMinor && at > 0 && at + word.length < bare.length) return lower;
    if (usual !== undefined && usual !== lower) return usual;
    const isShortened = word.length > 1 && bare[at + word.length] === '.';
    return (usual === undefined || word === bare) && !isMinor && !isShortened && mayBeAcronym(word, bare)
      ? word
      : word.charAt(0) + lower.slice(1);
  });
}

/** Where the text never has the word: a short name, a word without a vowel, and a short word that ends like no syllable. */
function mayBeAcronym(word: string, name: string): boolean {
  const sounds = word
    .normalize('NFD')
    .replaceAll(/\p{M}/gu, '')
    .replaceAll(/[^AEIOUYÆØ]/gu, 'c')
    .replaceAll(/[^c]/gu, 'v');
  if (word === name) return word.length <= 5 && !hasBodyNoun(word);
  return (
    !sounds.includes('v') ||
    (word.length <= 3 && !/^(?:cvc|vcc|vvc)$/u.test(sounds.replace(/v$/u, word.endsWith('Y') ? 'c' : 'v')))
  );
}
