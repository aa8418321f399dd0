// Requires a verdict of its own for each rejection and withdrawal, whichever reader has proposed it.
//
//   Collection of Refuse        Consent agenda: Rejecting all bids        SECONDER: None        The motion failed.
//   a title                     an entry of a list that is carried        an empty field        a verdict

import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { type Proposal, passing, type Wording } from '#extractors/annotations/proposal.ts';
import { sharedLength, united } from '#extractors/annotations/spans.ts';
import { passagesOf, sentencesOf } from '#extractors/assemble/details/place.ts';
import { cuesIn, hasCue } from '#extractors/assemble/details/words.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { hasGrounds } from '#extractors/parse/decisions/grounds.ts';
import { decisionMatchers, hasDecidingWords } from '#extractors/parse/decisions/matchers.ts';
import { isAdjective, longSubjectEnd, saysCarried } from '#extractors/parse/decisions/motion-wording.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { actOf, opensWithRefusal } from '#extractors/parse/decisions/refusal.ts';
import { distantRulings, resultMatchers, rulingIn } from '#extractors/parse/decisions/rulings.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { nothing, opensEmptyField } from '#extractors/parse/empty-fields.ts';
import { headsConsentList, namesConsentList } from '#extractors/parse/items/consent.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { isMotion, reportedOutcome } from '#extractors/resolve/decisions/context.ts';
import { isDitto } from '#extractors/resolve/decisions/links.ts';
import { minUnstated } from '#extractors/resolve/decisions/proposals.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { fold } from '#extractors/text/folding.ts';
import { openingOf } from '#extractors/text/phrases/matcher.ts';
import { outside, overlaps, placedIn, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Decision, Item, Outcome, Vote } from '#schemas/record.ts';

/** Words at the end of a sentence that hold its verb: "did not pass". */
const maxVerbWords = 3;

/** The title of an item, unless it words the motion: "Motion to deny the appeal". */
export function titleOf({ order }: Item, { segmented }: Draft): Span[] {
  const { title } = segmented.items[order - 1] ?? {};
  if (!title || isMotion(title, segmented)) return [];
  return openingOf(resultMatchers(segmented.lexicon).operativeOpenings, sliceOf(segmented.folded, title))
    ? []
    : [title];
}

/** What the wording shows of a rejection or withdrawal that lacks a verdict. Undefined if it has one, or is neither. */
export function withoutVerdict(
  outcome: Outcome,
  { decision, origin, proposal }: { decision: Decision; origin: DecisionAnnotation; proposal: Proposal },
  item: Item,
  draft: Draft,
): Wording | undefined {
  const { outcomeWords, motion, source, start, end } = origin;
  // The motion on a consent list proves the outcome of its entries.
  if ((outcome !== 'rejected' && outcome !== 'withdrawn') || motion) return undefined;
  const { segmented } = draft;
  const { layout, folded, lexicon } = segmented;
  if (isDitto({ start, end }, segmented)) return undefined;
  if (isOnlyTied({ start, end }, draft)) return 'unproven';
  const votes = item.votes.filter(({ id }) => decision.votes.includes(id));
  const [title, isListed] = [titleOf(item, draft), isInCarriedList(decision, item, draft)];
  const isLost = ({ result, counts: { yes, no }, evidence }: Vote): boolean =>
    result === 'fail' || result === 'tied'
      ? Boolean(no) || (!isListed && sharedLength(evidence, title) === 0)
      : (yes ?? Infinity) < (no ?? 0);
  // A result without words is that of a lost election.
  if (votes.some(isLost) || (proposal.result?.fate === 'lost' && !proposal.result.words)) return undefined;
  const own = united([
    ...passagesOf(layout, decision.evidence),
    ...[outcome === origin.outcome ? outcomeWords : undefined, proposal.result?.words].flatMap((words) => words ?? []),
    ...(proposal.asks === 'refuse' ? (proposal.words ?? []) : []),
  ]);
  const said = (spans: readonly Span[]): Span[] =>
    sentencesOf(draft, spans)
      .filter((each) => !opensEmptyField(layout.text, each, lexicon))
      .flatMap((each) => outside(each, title, layout.text));
  const [sentences, voted] = [said(own), said(votes.flatMap(({ evidence }) => passagesOf(layout, evidence)))];
  const isCarried =
    isListed ||
    proposal.result?.fate === 'carried' ||
    votes.some(({ result, evidence }) => result === 'pass' && sharedLength(evidence, title) === 0) ||
    sentences.some((each) => passing.has(reportedOutcome(each, segmented)));
  const free = sentences.filter((each) =>
    isListed && outcome === 'rejected' ? isResult(each, draft) : !(isCarried && isObject(outcome, each, draft)),
  );
  const headed = isCarried
    ? []
    : title.flatMap((each) => (sharedLength([each], own) > 0 ? resultsIn(each, draft) : []));
  const results = voted.filter((each) => isResult(each, draft));
  if ([...free, ...headed, ...results].some((each) => states(outcome, each, draft))) return undefined;
  // In unknown words, such as "could not go along with it", the network must be sure. "No report" refuses nothing.
  const words = free.flatMap((each) => outside(each, cuesIn(nothing(lexicon), folded, each), layout.text));
  const isGrounded = hasGrounds(outcome, words, segmented);
  if (!isGrounded && isCarried) return 'agrees';
  // A profile has learned its organisation's own words.
  if (source === 'profile') return undefined;
  if (!isGrounded) return 'unproven';
  const isSure = draft.readings?.some(
    (each) => sharedLength([each], own) > 0 && each.outcomes.some(([one, p]) => one === outcome && p >= minUnstated),
  );
  return isSure === false ? 'unproven' : undefined;
}

/** "De stemmen staken.": what follows from a tie depends on the body's rules. */
function isOnlyTied(span: Span, { segmented: { folded, lexicon } }: Draft): boolean {
  const { results, beside } = voteMatchers(lexicon);
  const ties = [results, beside]
    .flatMap((each) => cuesIn(each, folded, span))
    .filter(({ meaning }) => meaning === 'tied');
  const stated = ties.length > 0 ? cuesIn(decisionMatchers(lexicon).outcomes, folded, span) : [];
  return stated.length > 0 && stated.every((each) => sharedLength([each], ties) > 0);
}

/** It is printed in a consent list that was carried, and has no motion of its own. */
function isInCarriedList({ evidence }: Decision, item: Item, draft: Draft): boolean {
  const { layout, folded, lexicon } = draft.segmented;
  const list = [item, draft.items.find(({ id }) => id === item.parent)].find(
    (each) => each && headsConsentList(fold(each.title), lexicon),
  );
  const isMoved = (span: Span): boolean =>
    isMotion(span, draft.segmented) && !namesConsentList(sliceOf(folded, span), lexicon);
  return list?.votes.some(({ result }) => result === 'pass') === true && !passagesOf(layout, evidence).some(isMoved);
}

function states(outcome: Outcome, sentence: Span, { segmented }: Draft): boolean {
  const { folded, lexicon } = segmented;
  const words = sliceOf(folded, sentence);
  if (rulingIn(words, lexicon) || outcomeIn(segmented, [sentence])?.outcome === outcome) return true;
  if (outcome !== 'rejected') return false;
  const act = actOf(words, lexicon);
  // "Ek was not elected."
  const isNegated =
    hasCue(resultMatchers(lexicon).negations, folded, sentence) &&
    cuesIn(decisionMatchers(lexicon).outcomes, folded, sentence).some(({ meaning }) => passing.has(meaning));
  return act === 'refusing' || act === 'mixed' || isNegated || opensWithRefusal(words, lexicon);
}

/** "A motion to buy a piano when funds allow ~fell~.": no ruling is sure, but nothing says that it was carried either. */
export function mayBeDropped(
  { outcome, evidence, votes }: Decision,
  { proposal, motion }: DecisionAnnotation,
  item: Item,
  draft: Draft,
): boolean {
  const { segmented } = draft;
  const { layout, folded, lexicon } = segmented;
  if (!passing.has(outcome) || motion || proposal?.result?.fate === 'carried') return false;
  const isWon = ({ result, resultVerbatim, counts }: Vote): boolean =>
    result === 'pass' && (resultVerbatim ?? counts.yes) !== null;
  if (item.votes.some((vote) => votes.includes(vote.id) && isWon(vote))) return false;
  const [sentence, ...others] = sentencesOf(draft, passagesOf(layout, evidence));
  if (!sentence || others.length > 0 || longSubjectEnd(sliceOf(folded, sentence), lexicon) === 0) return false;
  // "fell through" may also be part of a name, as in "the Ash Falls contract".
  if (distantRulings(sliceOf(folded, sentence), lexicon).length > 0) return true;
  const verb = sliceOf(folded, sentence).split(' ').slice(-maxVerbWords).join(' ');
  const end = [{ start: sentence.end - verb.length, end: sentence.end }];
  const isDoubted = hasGrounds('rejected', end, segmented) || hasGrounds('withdrawn', end, segmented);
  return isDoubted && !passing.has(reportedOutcome(sentence, segmented));
}

/** "Not adopted.", "RESULT: DENIED [UNANIMOUS]", "The motion failed.", unlike "Reject all bids." */
function isResult(sentence: Span, { segmented }: Draft): boolean {
  const { folded, lexicon } = segmented;
  const stated = outcomeIn(segmented, [sentence])?.span ?? { start: sentence.end, end: sentence.end };
  const rest = `${folded.slice(sentence.start, stated.start).split(':').at(-1)} ${folded.slice(stated.end, sentence.end)}`;
  return lacksSubject(rest, lexicon) || rulingIn(sliceOf(folded, sentence), lexicon) !== null;
}

/** "to approve the report on ~denied~ claims": another verb governs the word, which reports nothing itself. */
function isObject(outcome: Outcome, sentence: Span, draft: Draft): boolean {
  const { segmented } = draft;
  const { folded, lexicon } = segmented;
  const words = sliceOf(folded, sentence);
  // "to refund the fee because the application ~was withdrawn~"
  const [clause] = longSubjectEnd(words, lexicon) > 0 ? cuesIn(resultMatchers(lexicon).clauses, folded, sentence) : [];
  if (clause && !rulingIn(words, lexicon) && !hasGrounds(outcome, [{ ...sentence, end: clause.start }], segmented))
    return true;
  // "A motion to replace the boiler that ~failed~ was carried."
  const isWording = saysCarried(words, lexicon) || hasOnlyAdjectives(outcome, sentence, draft);
  if (isWording && !states(outcome, sentence, draft)) return true;
  const act = actOf(words, lexicon);
  if ((act !== 'granting' && act !== 'acting') || rulingIn(words, lexicon)) return false;
  const stated = outcomeIn(segmented, [sentence]);
  if (stated?.outcome !== outcome) {
    const isLed = hasGrounds(outcome, [{ ...sentence, end: stated?.span.start ?? sentence.end }], segmented);
    return act === 'granting' && !isLed && !hasCue(resultMatchers(lexicon).negations, folded, sentence);
  }
  const { formal, soft } = decisionMatchers(lexicon);
  const isReported = [formal, soft].some((each) =>
    cuesIn(each, folded, sentence).some((cue) => overlaps(cue, stated.span)),
  );
  const before = folded.slice(sentence.start, stated.span.start).trim().split(' ').slice(-2);
  const isJoined = before.some((word) => lexicon.language.general.and.includes(word));
  return !isReported && !isJoined && wordCount(folded.slice(stated.span.end, sentence.end)) > 0;
}

/** "Motion to replace the ~lost~ keys" */
function hasOnlyAdjectives(outcome: Outcome, sentence: Span, { segmented }: Draft): boolean {
  const { layout, folded, lexicon } = segmented;
  const words = sliceOf(folded, sentence);
  const adjectives = Array.from(words.matchAll(/\p{L}{3,30}/gu), ({ 0: word, index }) => ({
    start: index,
    end: index + word.length,
  }))
    .filter((each) => isAdjective(each, words, lexicon))
    .map((each) => placedIn(each, sentence));
  return (
    hasGrounds(outcome, adjectives, segmented) &&
    !hasGrounds(outcome, outside(sentence, adjectives, layout.text), segmented)
  );
}

/** A title may report the result too: "Application withdrawn", "Appeal (refused) of the club". */
function resultsIn(title: Span, draft: Draft): Span[] {
  if (hasDecidingWords(title, draft.segmented) || outcomeIn(draft.segmented, [title])?.span.end === title.end)
    return [title];
  const marks = [...draft.segmented.folded.slice(title.start, title.end).matchAll(/ - |[:().]/gu)];
  const cuts = marks.map(({ 0: mark, index }) => ({
    start: title.start + index,
    end: title.start + index + mark.length,
  }));
  const parts = outside(title, cuts, draft.segmented.layout.text);
  return parts.filter((each) => parts.length > 1 && isResult(each, draft));
}
