// Finds the carried decisions that do not adopt their matter: they refuse it, or another body has the last word.
// It works on the assembled facts, because the refusal may stand only in the operative text.
//
//   Recommendation: That the grant be refused.        Final decision: Council
//   Decision: Approved.                               Decision: Approved.
import type { Amount } from '#schemas/decision.ts';
import type { Decision, Item, Outcome } from '#schemas/record.ts';
import type { Annotation, DecisionAnnotation } from '../annotations/annotation.ts';
import { decided } from '../annotations/outcome-table.ts';
import { type Proposal, passing } from '../annotations/proposal.ts';
import { hull, spansIn } from '../annotations/spans.ts';
import { assemble } from '../assemble/assemble.ts';
import { passagesOf, sentencesOf } from '../assemble/details/place.ts';
import { referenceIn } from '../assemble/details/reference.ts';
import { cuesIn, detailWords, hasCue } from '../assemble/details/words.ts';
import type { Annotated, Draft } from '../assemble/draft.ts';
import { perLexicon } from '../languages/lexicon.ts';
import { decisionMatchers } from '../parse/decisions/matchers.ts';
import { outcomeIn } from '../parse/decisions/outcome.ts';
import {
  type Act,
  actOf,
  grantedWords,
  mayRefuse,
  offersOutcomes,
  onlySeemsToState,
  opensWithRefusal,
} from '../parse/decisions/refusal.ts';
import { resultMatchers, rulingIn } from '../parse/decisions/rulings.ts';
import { isMotion } from '../resolve/decisions/context.ts';
import { wordCount } from '../text/characters.ts';
import { fold } from '../text/folding.ts';
import { hasPhrase, listMatcher, type PhraseMatcher, wholeIn } from '../text/phrases/matcher.ts';
import { outside, overlaps, type Span, sliceOf } from '../text/span.ts';
import { isFinal } from './superiors.ts';
import { type Effect, mayBeDropped, titleOf, withoutVerdict } from './verdicts.ts';

/** Words of a sentence that only leads to the decision: "Article 1.", "Seconded by Ann Ek." */
const maxLeadWords = 4;
/** Words of a sentence that only follows a recommendation, with its movers. */
const maxFollowingWords = 45;

const matchers = perLexicon(({ language: { effects } }) => ({
  verdicts: listMatcher(effects.verdicts),
  contrary: listMatcher(effects.contrary),
  lapsed: listMatcher(effects.lapsed),
  informing: listMatcher(effects.informing),
}));

const adoptions: ReadonlySet<Outcome> = new Set(['adopted', 'adopted-amended']);
/** Outcomes whose words have other meanings too. */
const misleading: ReadonlySet<Outcome> = new Set(['rejected', 'postponed', 'elected']);
/** What "Approved. Sent to the Council." is easily taken for. */
const sendings: ReadonlySet<Outcome> = new Set(['referred', 'noted', 'unknown']);

const findings: Readonly<Record<Effect, Partial<Proposal>>> = {
  refusal: { asks: 'refuse', wording: 'agrees' },
  advice: { isFinal: false, wording: 'agrees' },
  adoption: { wording: 'agrees' },
  none: { wording: 'lapses' },
  unproven: { wording: 'unproven' },
};

export function withEffects(input: Annotated): Annotated {
  const draft = assemble(input);
  const { layout, folded, lexicon } = draft.segmented;
  const changed = new Map<Annotation, DecisionAnnotation[]>();
  for (const item of draft.items)
    for (const decision of item.decisions) {
      const origin = draft.origins.get(decision.id);
      // A profile's own list of words means what the profile says.
      if (origin?.role !== 'decision' || !origin.proposal || origin.constraints?.includes('listedOutcome')) continue;
      const operative = (decision.operative ?? []).flatMap(({ evidence }) => passagesOf(layout, evidence));
      const { reading } = origin.proposal;
      const quoted = { ...origin, ...(operative[0] && { operative }) };
      const affected = (effect: Effect): DecisionAnnotation =>
        decided(quoted, { reading, ...origin.proposal, ...findings[effect] });
      // A title refuses nothing.
      const moved = operative.flatMap((each) => outside(each, titleOf(item, draft), layout.text));
      const read =
        effectOf(decision, origin, moved, item, draft) ??
        (mayBeDropped(decision, origin, item, draft) ? 'unproven' : undefined);
      const effect = withoutVerdict(decision, read ? affected(read) : origin, item, draft) ?? read;
      if (offersOutcomes(sliceOf(folded, origin), lexicon)) changed.set(origin, []);
      else if (effect) changed.set(origin, [affected(effect)]);
      if (effect === 'adoption' && !read)
        for (const vote of wordedDefeats(decision, item, draft)) changed.set(vote, []);
    }
  if (changed.size === 0) return input;
  return { ...input, annotations: input.annotations.flatMap((each) => changed.get(each) ?? each) };
}

/** The lost votes of a decision that turns out to be adopted. They rest on the same misread word. */
function wordedDefeats(decision: Decision, { votes }: Item, { origins }: Draft): Annotation[] {
  return votes.flatMap(({ id, result }) => (result === 'fail' && decision.votes.includes(id) && origins.get(id)) || []);
}

function effectOf(
  { outcome, evidence, amounts = [] }: Decision,
  { reason, otherVotes = [], motion, proposal }: DecisionAnnotation,
  operative: readonly Span[],
  item: Item,
  draft: Draft,
): Effect | undefined {
  const { layout, folded, lexicon } = draft.segmented;
  const own = passagesOf(layout, evidence);
  const isOpen = reason === 'noResult' && own.some((span) => isMotion(span, draft.segmented));
  // An entry of a consent list has the outcome of that list, whatever its words.
  const isSettled = !motion && (passing.has(outcome) || (sendings.has(outcome) && !isOpen));
  const words = sliceOf(folded, hull(own));
  if (outcome === 'withdrawn') return hasPhrase(matchers(lexicon).lapsed, words) ? 'none' : undefined;
  if (outcome === 'rejected' && !motion && awardsAnother(amounts, proposal, own, draft)) return 'adoption';
  if (misleading.has(outcome) && !motion && onlySeemsToState(outcome, words, lexicon)) {
    const { result, votes = [] } = proposal ?? {};
    const isOwn = result?.words ? overlaps(result.words, hull(own)) : result?.fate === 'postponed';
    // Without a vote, "She welcomed the elected officials" adopts nothing either.
    const isPassed = outcome === 'elected' ? votes.includes('pass') : !votes.includes('fail');
    if (isPassed && (!result || result.fate === 'carried' || isOwn)) return 'adoption';
  }
  // "Objection. The clerk is to write to the district."
  const [verdict = ''] = passing.has(outcome) ? [words.replace(/\.$/u, '')] : words.split(/[.:,;(]| - /u);
  if (isSettled && wholeIn(matchers(lexicon).verdicts, verdict.trim()) !== null) return 'refusal';
  const hasWords = (spans: readonly Span[]): boolean => spans.some((span) => mayRefuse(sliceOf(folded, span), lexicon));
  const quotesRival = proposal?.result?.fate === 'carried' || otherVotes.some((vote) => overlaps(vote, hull(own)));
  // "Ek and Holm decline. Lund is elected.": a nominee refuses, and the meeting does not.
  const isElection = outcome === 'elected' && !hasPhrase(resultMatchers(lexicon).negations, words);
  if (isSettled && !isElection && !quotesRival && hasWords(own) && refuses(own, draft)) return 'refusal';
  const isFollowed = !motion && (outcome === 'adopted' || outcome === 'recommended');
  if (isFollowed && hasWords(operative) && follows(own, operative, draft) && refuses(operative, draft))
    return 'refusal';
  if (isFollowed && recommendsRefusal(own, operative, draft) && follows(own, operative, draft)) return 'refusal';
  const isSent = sendings.has(outcome) && !isOpen && opensWithApproval(own, draft);
  if ((adoptions.has(outcome) || isSent) && isFinal(own, operative, item, draft) === false) return 'advice';
  const has = (matcher: PhraseMatcher<unknown>): boolean => own.some((span) => hasCue(matcher, folded, span));
  if (isSent && has(matchers(lexicon).informing) && has(detailWords(lexicon).superiors)) return 'adoption';
  const isObjection = outcome === 'referred' && !motion && (hasWords(own) || has(matchers(lexicon).verdicts));
  if (isObjection && outcomeIn(draft.segmented, own)?.outcome !== outcome) return 'unproven';
  // "Ek moved that members do not park on the quay. Carried.": a mere "not" refuses nothing.
  const isWon = proposal?.votes?.[0] === 'pass' && proposal.votes.every((vote) => vote === 'pass');
  if (outcome !== 'unknown' || reason !== 'reader' || proposal?.votes?.includes('fail')) return undefined;
  // "Resolved that the council does not object."
  const isAgreed = isWon || outcomeIn(draft.segmented, own)?.outcome === 'adopted';
  if (isAgreed && onlySeemsToState('rejected', words, lexicon)) return 'adoption';
  const isOnlyNegated = (): boolean =>
    has(resultMatchers(lexicon).negations) && !hasWords(own) && !outcomeIn(draft.segmented, own);
  return isWon && isOnlyNegated() ? 'adoption' : undefined;
}

/** "Resolved to reject the low bid and award the contract to Plum Ltd for £900." */
function awardsAnother(
  amounts: readonly Amount[],
  { result, votes = [] }: Partial<Proposal> = {},
  own: readonly Span[],
  { segmented: { layout, folded, lexicon } }: Draft,
): boolean {
  if (votes.includes('fail') || (result && result.fate !== 'carried')) return false;
  // In "The council refused to repair the hall and grant £900", both verbs are refused.
  const paragraphs = hull(spansIn(layout.blocks, hull(own)));
  if (!votes.includes('pass') && !hasCue(decisionMatchers(lexicon).resolutions, folded, paragraphs)) return false;
  const granted = grantedWords(sliceOf(folded, hull(own)), lexicon);
  return amounts.some(({ kind, verbatim }) => kind === 'expenditure' && granted.includes(fold(verbatim)));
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

/** The tagger may have left out a bare "Approved." at the start of the paragraph. */
function opensWithApproval(own: readonly Span[], draft: Draft): boolean {
  const { segmented } = draft;
  const { start, end } = hull(own);
  const [first] = sentencesOf(draft, own);
  const [opening] = sentencesOf(draft, [{ start: segmented.layout.text.lastIndexOf('\n', start) + 1, end }]);
  const stated = (sentence: Span): Outcome | undefined => outcomeIn(segmented, [sentence])?.outcome;
  const isBare = (sentence: Span | undefined): boolean =>
    sentence !== undefined && stated(sentence) === 'adopted' && referenceIn([sentence], draft) === 'bare';
  if (!first || isBare(first) || isBare(opening)) return first !== undefined;
  const isGranted = actOf(sliceOf(segmented.folded, first), segmented.lexicon) === 'granting';
  return isGranted && (stated(first) === 'adopted' || stated(first) === 'noted');
}

/** The first sentence that does anything refuses, and no later one grants. */
export function refuses(spans: readonly Span[], draft: Draft): boolean {
  const { segmented } = draft;
  const { folded, lexicon } = segmented;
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
  if (reference === null || own.some((span) => hasCue(matchers(lexicon).contrary, folded, span))) return false;
  const grants = (sentence: Span): boolean =>
    actOf(sliceOf(folded, sentence), lexicon) === 'granting' && referenceIn([sentence], draft) === null;
  if (sentencesOf(draft, own).slice(1).some(grants)) return false;
  // "Der Antrag wird angenommen." overrules the recommendation "Der Antrag wird abgelehnt."
  const named = (spans: readonly Span[]): string[] =>
    spans.flatMap((span) => cuesIn(detailWords(lexicon).motions, folded, span)).map((cue) => sliceOf(folded, cue));
  const isOnMatter = reference === 'motion' && named(own).some((word) => named(operative).includes(word));
  return !isOnMatter || operative.some((span) => isMotion(span, segmented));
}
