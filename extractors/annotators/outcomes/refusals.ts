// Tells whether a decision refuses its matter, in its own words or by following a proposal to refuse.
//
//   Resolved that the grant be refused.        Recommendation: That the grant be refused. Decision: Approved.

import { sentencesOf } from '#extractors/assemble/details/place.ts';
import { referenceIn } from '#extractors/assemble/details/reference.ts';
import { cuesIn, detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { type Act, actOf, mayRefuse, opensWithRefusal } from '#extractors/parse/decisions/refusal.ts';
import { rulingIn } from '#extractors/parse/decisions/rulings.ts';
import { isMotion } from '#extractors/resolve/decisions/context.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { listMatcher } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';

/** Words of a sentence that only leads to the decision: "Article 1.", "Seconded by Ann Ek." */
const maxLeadWords = 4;
/** Words of a sentence that only follows a recommendation, with its movers. */
const maxFollowingWords = 45;

export const contrary = perLexicon(({ language }) => listMatcher(language.effects.contrary));

export function followsRefusal(own: readonly Span[], operative: readonly Span[], draft: Draft): boolean {
  return (refuses(operative, draft) || recommendsRefusal(own, operative, draft)) && follows(own, operative, draft);
}

/** "Staff recommended ~denial of the request~. Ek moved to accept the recommendation.": the refusal has no verb. */
function recommendsRefusal(own: readonly Span[], [text, more]: readonly Span[], draft: Draft): boolean {
  const { folded, lexicon } = draft.segmented;
  const words = text && !more ? sliceOf(folded, text) : '';
  const isRefusal = opensWithRefusal(words, lexicon) && actOf(words, lexicon) === null;
  // Below "Recommendation: Refusal", "the proposal" is the application, unlike after "Ek proposed refusal."
  const isProposed = text !== undefined && /\p{L} $/u.test(folded.slice(text.start - 2, text.start));
  return isRefusal && (isProposed || referenceIn(own, draft) === 'recommendation');
}

/** The first sentence that does anything refuses, and no later one grants. */
export function refuses(spans: readonly Span[], draft: Draft): boolean {
  const { segmented } = draft;
  const { folded, lexicon } = segmented;
  if (!spans.some((span) => mayRefuse(sliceOf(folded, span), lexicon))) return false;
  const { amendments, motions, recommendations } = detailWords(lexicon);
  const sentences = sentencesOf(draft, spans);
  const acts = sentences.map((sentence) => actOf(sliceOf(folded, sentence), lexicon));
  const at = acts.indexOf('refusing');
  const refusal = sentences[at];
  // The defeat of an amendment leaves the matter open.
  if (!refusal || cuesIn(amendments, folded, refusal).some(({ start }) => !isAfterVerb(start, refusal, draft)))
    return false;
  // "Approved. The Liberals could not accept the recommendation."
  // "Approved. The Liberals' proposal found no majority."
  const isAside =
    hasCue(decisionMatchers(lexicon).dissent, folded, refusal) || rulingIn(sliceOf(folded, refusal), lexicon);
  if (at > 0 && isAside) return false;
  // "Proposal: To refuse the grant."
  const label = { start: segmented.layout.text.lastIndexOf('\n', refusal.start) + 1, end: refusal.start };
  const isLabelled = sliceOf(folded, label).endsWith(':') && hasCue(motions, folded, label);
  const isProposed = isLabelled || isMotion(refusal, segmented) || hasCue(recommendations, folded, refusal);
  const agrees = (sentence: Span, act: Act | null | undefined, i: number): boolean => {
    if (act === 'refusing') return true;
    if (act === 'granting' || act === 'mixed') return isProposed && referenceIn([sentence], draft) !== null;
    return i > at || (act === null && isLead(sentence, draft));
  };
  return sentences.every((sentence, i) => agrees(sentence, acts[i], i));
}

/** "to deny the zoning amendment" */
function isAfterVerb(offset: number, sentence: Span, { segmented }: Draft): boolean {
  const before = { start: sentence.start, end: offset };
  return isMotion(before, segmented) && mayRefuse(sliceOf(segmented.folded, before), segmented.lexicon);
}

/** "The council resolves as follows:", or a recital. */
function isLead(sentence: Span, { segmented: { folded, lexicon } }: Draft): boolean {
  const words = sliceOf(folded, sentence);
  const isRecital = cuesIn(detailWords(lexicon).recitals, folded, sentence)[0]?.start === sentence.start;
  return isRecital || words.endsWith(':') || wordCount(words) <= maxLeadWords;
}

/** The decision only refers to its operative text: "Approved as recommended", unlike "The application was approved". */
function follows(own: readonly Span[], operative: readonly Span[], draft: Draft): boolean {
  const { segmented } = draft;
  const { folded, lexicon } = segmented;
  const [first] = sentencesOf(draft, own);
  const reference = first && wordCount(sliceOf(folded, first)) <= maxFollowingWords ? referenceIn(own, draft) : null;
  if (reference === null || own.some((span) => hasCue(contrary(lexicon), folded, span))) return false;
  const grants = (sentence: Span): boolean =>
    actOf(sliceOf(folded, sentence), lexicon) === 'granting' && referenceIn([sentence], draft) === null;
  if (sentencesOf(draft, own).slice(1).some(grants)) return false;
  // "Der Antrag wird angenommen." overrules the recommendation "Der Antrag wird abgelehnt."
  const named = (spans: readonly Span[]): string[] =>
    spans.flatMap((span) => cuesIn(detailWords(lexicon).motions, folded, span)).map((cue) => sliceOf(folded, cue));
  const isOnMatter = reference === 'motion' && named(own).some((word) => named(operative).includes(word));
  return !isOnMatter || operative.some((span) => isMotion(span, segmented));
}
