// Describes a sentence for the model of verdicts. The opening of its main clause counts most, and its reasons least.
//
//   Ikke godkendt, idet udvalget har vedtaget en anden plan.
//   ~~~~~~~~~~~~~ main clause   ^^^^^^^^ a reason
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { actOf } from '../decisions/refusal.ts';
import { resultMatchers } from '../decisions/rulings.ts';

/** Words that are read. A verdict's verb comes early, once a list of names counts as one word. */
const maxWords = 26;
/** Letters that stand for all forms of a word. */
const stemLength = 5;
/** Letters at the end of a capitalised word, which tell a committee from a person and give away no name. */
const endingLength = 3;
/** The first word of each zone of a sentence. */
const zones = [0, 2, 5, 10];

const deciding = perLexicon(({ language }) => listMatcher(language.details.deciding));

export const isMark = (word: string): boolean => !/\p{L}/u.test(word);
export const isName = (word = ''): boolean => word.startsWith('^');

/** In lowercase and without brackets, figures or a label. A run of capitalised words becomes `^` and its ending. */
export function wordsOf(sentence: string, lexicon: Lexicon): string[] {
  const plain = sentence.slice(0, 800).replaceAll(/^.{0,40}?\d\.?:|\([^()]{0,400}\)|(?<=-),/gu, ' ');
  const printed = plain.match(/\p{L}[\p{L}'’-]{0,60}|[,:;]/gu) ?? [];
  const words: string[] = [];
  for (const [i, word] of printed.entries()) {
    const opens = (i === 0 || printed[i - 1] === ':') && word.length > 1 && !word.endsWith('-');
    // In "vedtog, at …", the main clause goes on.
    if (isMark(word) && hasPhrase(deciding(lexicon), fold(`${printed[i - 1]} ${printed[i + 1]}`))) continue;
    const isNamed = !opens && /^\p{Lu}(?!\p{Lu}{3})/u.test(word);
    // "Ek, Holm og Lund" is one subject.
    if (isNamed && isName(words.at(-2)) && (words.at(-1)?.length ?? 0) <= 2) words.pop();
    if (isNamed && isName(words.at(-1))) words.pop();
    words.push((isNamed ? `^${word.slice(-endingLength)}` : word).toLowerCase());
  }
  return words;
}

/** A stem beside a negation opens with `!`. */
export function stemsOf(words: readonly string[], lexicon: Lexicon): string[] {
  const isNegation = (word = ''): boolean => hasPhrase(resultMatchers(lexicon).negations, word);
  const negations = words.flatMap((word, i) => (isNegation(word) ? i : []));
  return words.map((word, i) => {
    const isNegated = negations.some((at) => at !== i && i >= at - 1 && i <= at + 2);
    return isName(word) ? '^' : `${isNegated ? '!' : ''}${word.slice(0, stemLength)}`;
  });
}

export function verdictFeatures(sentence: string, lexicon: Lexicon): string[] {
  const words = wordsOf(sentence, lexicon).slice(0, maxWords);
  const mainEnd = words.findIndex((word, i) => i > 0 && isMark(word) && !isName(words[i - 1]));
  const stems = stemsOf(words, lexicon);
  const features = stems.flatMap((stem, i) => {
    const pair = `${stems[i - 1] ?? '|'} ${stem}`;
    if (mainEnd >= 0 && i > mainEnd) return [`later ${stem}`, `later ${pair}`];
    const zone = zones.findLastIndex((first) => first <= i);
    const word = stem.startsWith('!') ? [] : `word ${words[i]}`;
    return [word, `stem ${stem}`, `pair ${pair}`, `zone ${zone} ${stem}`].flat();
  });
  const opening = words.slice(0, 2).map((word, i) => `ending ${i} ${word.slice(-endingLength)}`);
  const listed = listedFeatures(fold(words.join(' ').replaceAll(/ (?=[,:;])|\^/gu, '')), lexicon);
  return [...new Set(['any', ...features, ...opening, ...listed])];
}

/** What the word lists say. They know forms that few labelled sentences have, and mean the same in each language. */
function listedFeatures(folded: string, lexicon: Lexicon): string[] {
  const { outcomes, dissent, proposing } = decisionMatchers(lexicon);
  const stated = findPhrases(outcomes, folded);
  const [first] = stated.toSorted((a, b) => a.start - b.start);
  const cues = Object.entries({ dissent, proposing, amendments: resultMatchers(lexicon).amendments });
  const named = cues.flatMap(([name, matcher]) => (hasPhrase(matcher, folded) ? name : []));
  const act = actOf(folded, lexicon);
  return [
    `first ${first?.meaning}`,
    `best ${stated[0]?.meaning}`,
    `act ${act}`,
    ...named,
    `${stated[0]?.meaning} ${act} ${named}`,
  ].map((each) => `listed ${each}`);
}
