// Tells whether a decision states its substance, or only refers to it.
import { sharedLength } from '#extractors/annotations/spans.ts';
import type { Scope } from '#extractors/parse/context.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import type { PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { sentencesOf, wordsIn } from './place.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

/** `bare`: only an outcome, such as "Approved." */
export type Reference = 'recommendation' | 'motion' | 'bare';

/** Words of a sentence that has room for its substance, with or without a word that announces it. */
const maxReferringWords = 16;
/** Words after "to" or "that" that state a substance, unlike "to the vote". */
const minSubstanceWords = 3;

export function referenceIn(spans: readonly Span[], place: Scope): Reference | null {
  const { segmented } = place;
  const { folded, lexicon } = segmented;
  const words = detailWords(lexicon);
  const sentences = decidingParts(spans, place);
  const first = sentences.find((each) => !isSeconding(each, place));
  if (!first) return null;
  if (
    sentences.some(
      (each) => hasCue(words.recommendations, folded, each) && (each === first || outcomeIn(segmented, [each])),
    )
  )
    return 'recommendation';
  if (sentences.some((each) => putsMotion(each, place))) return null;
  // "Read a third time and passed."
  if (cuesIn(words.readings, folded, first)[0]?.start === first.start) return 'motion';
  const [motion] = cuesIn(words.motions, folded, first);
  if (!motion) return isBare(first, place) ? 'bare' : null;
  const sides = [
    { ...first, end: motion.start },
    { ...first, start: motion.end },
  ];
  // With a result of its own, the names in it may be its substance.
  const length = outcomeIn(segmented, [first]) ? wordsIn(place, first) : wordsBesideMovers(first, place);
  return length > maxReferringWords || sides.some((side) => statesSubstance(side, place)) ? null : 'motion';
}

/** In "a motion by ~Mr. Ek~, seconded by ~Mrs. A. Holm~", the names are not counted, since they state no substance. */
function wordsBesideMovers(sentence: Span, place: Scope): number {
  const { layout, folded, lexicon } = place.segmented;
  return cuesIn(detailWords(lexicon).othersAfter, folded, sentence).reduce(
    (count, { end }) => {
      const [name = ''] = /^(?: \p{Lu}[\p{L}.'’-]{0,30}){1,4}/u.exec(layout.text.slice(end, sentence.end)) ?? [];
      return count - wordsIn(place, { start: end, end: end + name.length });
    },
    wordsIn(place, sentence),
  );
}

/** The sentences without their dissent. Of "Rejected with 3 votes against", the result is kept. */
export function decidingParts(spans: readonly Span[], place: Scope): Span[] {
  const { folded, lexicon } = place.segmented;
  return sentencesOf(place, spans).flatMap((sentence) => {
    const [cue] = cuesIn(detailWords(lexicon).opposing, folded, sentence);
    if (!cue) return [sentence];
    const before = { start: sentence.start, end: cue.start };
    return outcomeIn(place.segmented, [before]) ? [before] : [];
  });
}

/** "Seconded by Ek." */
function isSeconding(sentence: Span, place: Scope): boolean {
  const { folded, lexicon } = place.segmented;
  const { othersAfter, othersBefore } = detailWords(lexicon);
  const names = hasCue(othersAfter, folded, sentence) || hasCue(othersBefore, folded, sentence);
  return names && contentWords(sentence, place) === 0 && outcomeIn(place.segmented, [sentence]) === null;
}

/** "Ek moved to sell the hall" and "Ek proposed a deposit", but not "Proposed by Ek" or "the proposed plan". */
export function putsMotion(sentence: Span, place: Scope): boolean {
  const { folded, lexicon } = place.segmented;
  return cuesIn(detailWords(lexicon).moving, folded, sentence).some(({ start, end }) => {
    if (statesSubstance({ start, end: sentence.end }, place)) return true;
    const previous = folded.slice(sentence.start, start).trim().split(' ').at(-1) ?? '';
    const hasSubject = /\p{L}/u.test(previous) && !lexicon.language.meeting.articles.includes(previous);
    return (
      hasSubject &&
      contentWords({ start, end: sentence.end }, place, end) > 0 &&
      outcomeIn(place.segmented, [{ start: end, end: sentence.end }]) === null
    );
  });
}

/** Counts the words in lowercase from `from` on, apart from function words and those for moving and seconding. */
function contentWords(span: Span, { segmented: { layout, folded, lexicon } }: Scope, from = span.start): number {
  const { othersAfter, othersBefore } = detailWords(lexicon);
  const cues = [othersAfter, othersBefore].flatMap((matcher) => cuesIn(matcher, folded, span));
  return [...layout.text.slice(from, span.end).matchAll(/(?<!\p{L})\p{Ll}{3,40}/gu)].filter(
    ({ 0: word, index }) =>
      !lexicon.language.general.functionWords.includes(word) &&
      sharedLength(cues, [{ start: from + index, end: from + index + 1 }]) === 0,
  ).length;
}

export function statesSubstance(span: Span, place: Scope): boolean {
  const { folded, lexicon } = place.segmented;
  const colon = folded.slice(span.start, span.end).search(/:\s\D/u);
  const [lead] = cuesIn(detailWords(lexicon).substance, folded, span);
  const start = Math.min(lead?.end ?? span.end, colon < 0 ? span.end : span.start + colon);
  return wordsIn(place, { start, end: span.end }) >= minSubstanceWords;
}

/** Every word states the outcome or the vote: "Approved unanimously.", but not "Minutes approved." */
function isBare(sentence: Span, place: Scope): boolean {
  const { folded, lexicon } = place.segmented;
  const { functionWords, that } = lexicon.language.general;
  const [{ bare, outcomes }, { majorities, verdicts, beside }] = [decisionMatchers(lexicon), voteMatchers(lexicon)];
  const known = [bare, outcomes, detailWords(lexicon).points, majorities, verdicts, beside]
    .flatMap((matcher: PhraseMatcher<unknown>) => cuesIn(matcher, folded, sentence))
    .filter((cue) => wordsIn(place, cue) < minSubstanceWords);
  const [clause = '', rest = ''] = folded.slice(sentence.start, sentence.end).split(/,(?! ?\d)/u);
  const isKnown = ({ 0: word, index }: RegExpExecArray): boolean =>
    functionWords.includes(word) ||
    sharedLength(known, [{ start: sentence.start + index, end: sentence.start + index + 1 }]) > 0;
  return (
    known.length > 0 &&
    !that.some((word) => rest.startsWith(` ${word} `)) &&
    [...clause.matchAll(/\p{L}{2,40}/gu)].every(isKnown)
  );
}
