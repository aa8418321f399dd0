// Detects an election that nobody won.
//
//   Ek was nominated as Treasurer. Ek was not elected.        Holm fik ikke stemmer nok til at blive valgt.

import { hull, sharedLength } from '#extractors/annotations/spans.ts';
import { sentencesOf } from '#extractors/assemble/details/place.ts';
import { cuesIn, detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import type { Scope } from '#extractors/parse/context.ts';
import { isTitle } from '#extractors/parse/votes/names.ts';
import { fold } from '#extractors/text/folding.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';

/** Characters after a nomination in which its result is looked for. */
const maxDistance = 200;

/** True if the passages elect nobody, and they or the next sentence say that their candidate lost. */
export function isLostElection(passages: readonly Span[], scope: Scope): boolean {
  const { layout, folded, lexicon } = scope.segmented;
  const { defeated, nominating } = detailWords(lexicon);
  const own = hull(passages);
  if (!electsNobody(own, scope.segmented)) return false;
  const sentences = sentencesOf(scope, passages);
  // Beside the loser's sentence, a bare name may be the winner's.
  if (hasCue(defeated, folded, own))
    return sentences.every((each) => hasCue(defeated, folded, each) || hasCue(nominating, folded, each));
  if (!hasCue(nominating, folded, own)) return false;
  const after = { start: own.end, end: Math.min(own.end + maxDistance, layout.bodyEnd) };
  const next = sentencesOf(scope, [after]).find(({ start, end }) => end - start > 1);
  if (!next || !hasCue(defeated, folded, next) || !electsNobody(next, scope.segmented)) return false;
  const losers = capitalisedWords(next, scope);
  return losers.length === 0 || capitalisedWords(own, scope).some((word) => losers.includes(word));
}

export function onlyNominates(sentence: Span, segmented: Scope['segmented']): boolean {
  return (
    hasCue(detailWords(segmented.lexicon).nominating, segmented.folded, sentence) && electsNobody(sentence, segmented)
  );
}

function electsNobody(span: Span, { folded, lexicon }: Scope['segmented']): boolean {
  const { defeated, electing, nominating } = detailWords(lexicon);
  const others = [defeated, nominating].flatMap((matcher) => cuesIn(matcher, folded, span));
  return cuesIn(electing, folded, span).every((cue) => sharedLength(others, [cue]) > 0);
}

function capitalisedWords(span: Span, { segmented: { layout, lexicon } }: Scope): string[] {
  const words = (sliceOf(layout.text, span).match(/\p{Lu}\p{L}{1,30}/gu) ?? []).map(fold);
  return words.filter((word) => !isTitle(word, lexicon) && !lexicon.language.general.functionWords.includes(word));
}
