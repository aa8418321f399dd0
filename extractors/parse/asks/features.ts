// Describes a proposal for the model of asks. Its verb may come first or last, so all of its main clause counts.
//
//   Direktionen indstiller, at ansøgningen afslås, da klubben har fået tilskud. Sagen sendes til byrådet.
//   lead-in                 ~~~~~~~~~~~~~~~~~~~~~ main clause
import { byStart } from '#extractors/annotations/spans.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { actOf } from '../decisions/refusal.ts';
import { isMark, isName, stemsOf, wordsOf } from '../verdicts/features.ts';
import { listedAsk } from './listed.ts';

/** Characters that are read. */
const maxLength = 800;
/** A shorter sentence is a number, a name or a heading. */
const minWords = 2;
/** Up to this length, a proposal is about the matter itself: "at sagen udsættes", unlike the putting off of a deadline. */
const maxShortWords = 8;

const matchers = perLexicon(({ language: { decisions, details, effects, results, general } }) => ({
  asides: listMatcher([...effects.asides, ...results.conditions]),
  moving: listMatcher([
    ...details.moving,
    ...decisions.outcomes.flatMap(([outcome, words]) => (outcome === 'recommended' ? words : [])),
  ]),
  that: listMatcher(general.that),
}));

export function askFeatures(proposal: string, lexicon: Lexicon): string[] {
  const sentence = mainSentence(proposal, lexicon);
  // An aside lasts to the next comma.
  let isAside = false;
  const words = wordsOf(sentence, lexicon).filter((word) => {
    isAside = !isMark(word) && (isAside || hasPhrase(matchers(lexicon).asides, word));
    return !isAside && !isMark(word);
  });
  const stems = stemsOf(words, lexicon);
  const joint = words.findIndex((word, i) => lexicon.language.general.and.includes(word) && i > 0);
  const features = stems.flatMap((stem, i) => [
    `word ${words[i]}`,
    `stem ${stem}`,
    `pair ${stems[i - 1] ?? '|'} ${stem}`,
    ...(joint >= 0 && i > joint ? [`joined ${stem}`] : []),
  ]);
  const early = words.filter((word) => !isName(word)).slice(0, 3);
  const ask = listedAsk(sentence, lexicon);
  const listed = [ask, `${ask} ${words.length <= maxShortWords}`, `act ${actOf(fold(sentence), lexicon)}`];
  const ends = [`last ${words.at(-1)}`, ...early.map((word) => `early ${word}`)];
  return [...new Set(['any', ...features, ...ends, ...listed.map((each) => `listed ${each}`)])];
}

/** The first sentence after the lead-in, which says who proposes it and to whom. */
function mainSentence(proposal: string, lexicon: Lexicon): string {
  const { moving, that } = matchers(lexicon);
  const whole = proposal
    .slice(0, maxLength)
    .replaceAll(/\s+/gu, ' ')
    .replace(/^\P{L}{0,8}/u, '');
  const folded = fold(whole);
  const [verb, opening] = [moving, that].map((each) => findPhrases(each, folded).toSorted(byStart)[0]);
  const isLed = verb && opening && verb.start > 0 && verb.start < opening.start && /^\p{Lu}/u.test(whole);
  const text = whole.slice(opening && (isLed || opening.start === 0) ? opening.end : 0).replace(/^\P{L}{0,8}/u, '');
  const sentences = sentencesIn(text, { start: 0, end: text.length }, lexicon);
  return text.slice(0, sentences.find(({ end }) => wordCount(text, 0, end) >= minWords)?.end);
}
