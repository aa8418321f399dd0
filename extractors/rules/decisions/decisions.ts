// Proposes the decisions and votes of an item, with what their words mean. It gives no outcome.

import type { DecisionAnnotation, VoteAnnotation } from '#extractors/annotations/annotation.ts';
import { passagesOf } from '#extractors/annotations/annotation.ts';
import { outcomeOf } from '#extractors/annotations/outcome-table.ts';
import type { Proposal } from '#extractors/annotations/proposal.ts';
import { firstOffset, underOf, united } from '#extractors/annotations/spans.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import type { FactContext, Scope } from '#extractors/parse/context.ts';
import { numberIn } from '#extractors/parse/decisions/numbers.ts';
import { type FoundOutcome, outcomeIn, outcomeWithAntecedent } from '#extractors/parse/decisions/outcome.ts';
import { classificationOf } from '#extractors/parse/items/item-meta.ts';
import { isForAnother, recommendedOutcome } from '#extractors/parse/statements/own-recommendations.ts';
import { withProposer } from '#extractors/parse/votes/proposers.ts';
import type { VoteFacts } from '#extractors/parse/votes/vote-facts.ts';
import { countVote, votePassages } from '#extractors/parse/votes/votes.ts';
import { spanKey } from '#extractors/text/span.ts';
import type { Vote } from '#schemas/record.ts';
import { ruled } from '../ruled.ts';
import type { DecisionCandidate } from './matters/candidate.ts';
import { ofElection } from './matters/elections.ts';
import { candidatesOf } from './matters/item-candidates.ts';
import type { Matter } from './matters/matters.ts';
import { withRulings } from './matters/rulings.ts';
import { isOnlyMoved, proposedMatter } from './proposed-matter.ts';

interface Decided {
  readonly decisions: DecisionAnnotation[];
  readonly votes: VoteAnnotation[];
}

/** The decisions and votes of the item with this index. The resolutions that an agenda prints are drafts. */
export function decisionsAndVotes(
  item: ItemSegment,
  index: number,
  scope: Scope,
): (DecisionAnnotation | VoteAnnotation)[] {
  if (scope.segmented.kind === 'agenda') return [];
  const { decisions, votes } = decisionsOf(item, scope);
  return [...decisions, ...votes].map((each) => ({
    ...each,
    under: underOf(firstOffset(passagesOf(each)), index, scope.segmented),
  }));
}

/** In printed order. */
export function decisionsOf(item: ItemSegment, scope: Scope): Decided {
  const { segmented, context } = scope;
  const found: Decided = { decisions: [], votes: [] };
  for (const candidate of withRulings(candidatesOf(item, segmented, context), item, segmented)) {
    if (candidate.matter.kind === 'tally') {
      found.votes.push(voteFrom(candidate.matter.vote, null, candidate, item, scope));
      continue;
    }
    const outcome = ofElection(ownOutcome(candidate, segmented, context), candidate.matter, item, segmented);
    for (const facts of candidate.matter.earlier) found.votes.push(voteFrom(facts, null, candidate, item, scope));
    const vote = votedOn(candidate, outcome, item, scope);
    if (vote) found.votes.push(vote);
    const informs = candidate.labelled && outcome === null && vote === null && isInformation(item, segmented);
    const proposal: Proposal = informs
      ? { reading: 'no-decision' }
      : proposedMatter(candidate, outcome, vote, segmented);
    found.decisions.push(decisionOf(candidate, outcome, proposal, vote, segmented));
  }
  return found;
}

/**
 * Announcements under a decision label are not decisions: "4. Meddelelser. Beslutning: Der er temadag den 24.
 * marts."
 */
function isInformation(item: ItemSegment, segmented: Segmented): boolean {
  return classificationOf(item, segmented) === 'information';
}

/** Recommended, where the body that met leaves it to another to decide. */
function ownOutcome({ matter }: DecisionCandidate, segmented: Segmented, context: FactContext): FoundOutcome | null {
  const reported = reportedIn(matter, segmented);
  const adopts = reported === null || reported.outcome === 'adopted' || reported.outcome === 'elected';
  const [text] = matter.texts;
  if (!text || !(matter.recommended || (adopts && isForAnother(matter.texts, segmented, context)))) return reported;
  return { outcome: recommendedOutcome(reported?.outcome), span: reported?.span ?? text };
}

/** The deciding sentence is read, and not its antecedent: "… til neste møte. Godkjent." */
function reportedIn({ kind, deciding, texts, said }: Matter, segmented: Segmented): FoundOutcome | null {
  const besides = said ? outcomeIn(segmented, said) : null;
  if (besides) return besides;
  const refersBack = kind === 'bare' || kind === 'formal' || kind === 'soft';
  return refersBack && deciding && texts.length > 1
    ? outcomeWithAntecedent(segmented, deciding, texts)
    : outcomeIn(segmented, texts);
}

function votedOn(
  candidate: DecisionCandidate,
  outcome: FoundOutcome | null,
  item: ItemSegment,
  scope: Scope,
): VoteAnnotation | null {
  const { matter } = candidate;
  const seconded =
    !matter.vote.held && isSecondedAndAdopted(matter, outcome) && !isOnlyMoved(candidate, scope.segmented);
  if (!matter.vote.held && !seconded) return null;
  const isMotion = matter.kind === 'motion';
  const vote = voteFrom(matter.vote, isMotion && !seconded ? null : statedResult(outcome), candidate, item, scope);
  return {
    ...vote,
    motion: isMotion ? united(matter.texts) : [],
    link: spanKey({ start: firstOffset(matter.texts), end: vote.end }),
  };
}

function voteFrom(
  found: VoteFacts,
  stated: Vote['result'],
  candidate: DecisionCandidate,
  item: ItemSegment,
  scope: Scope,
): VoteAnnotation {
  const facts = withProposer(found, item, scope.segmented);
  const { mover, seconder } = facts;
  return {
    ...ruled(votePassages(facts), 'vote', confidenceOf(candidate), scope.segmented),
    role: 'vote',
    result: countVote(facts, stated, scope).result,
    parts: { ...(mover && { mover }), ...(seconder && { seconder }) },
    motion: [],
  };
}

/** "The minutes were approved. Moved: Ek, seconded: Holm": what two people put to the meeting and it adopted was voted on. */
function isSecondedAndAdopted({ vote: { mover, seconder, method } }: Matter, outcome: FoundOutcome | null): boolean {
  return (
    mover !== null &&
    seconder !== null &&
    method !== 'consent' &&
    (outcome?.outcome === 'adopted' || outcome?.outcome === 'adopted-amended' || outcome?.outcome === 'elected')
  );
}

/** A decision that says it was adopted or rejected also says how the vote on it went. */
function statedResult(outcome: FoundOutcome | null): Vote['result'] {
  if (outcome === null || outcome.outcome === 'no-decision') return null;
  return outcome.outcome === 'rejected' ? 'fail' : 'pass';
}

function decisionOf(
  candidate: DecisionCandidate,
  outcome: FoundOutcome | null,
  proposal: Proposal,
  vote: VoteAnnotation | null,
  segmented: Segmented,
): DecisionAnnotation {
  const { matter, labelled } = candidate;
  const rule = labelled ? 'decision-label' : `decision-${matter.kind}`;
  const number = [matter.numbered ?? [], matter.texts]
    .flat()
    .map((span) => numberIn(segmented.folded, span, segmented.lexicon));
  return {
    ...ruled(matter.texts, rule, confidenceOf(candidate) * (outcome ? 1 : noOutcomeFactor), segmented),
    role: 'decision',
    proposal,
    outcomeWords: outcomeOf(proposal).outcome === proposal.reading ? outcome?.span : proposal.result?.words,
    number: number.find((span) => span !== null),
    link: vote?.link,
  };
}

/** Confidence factor when no outcome is stated. */
const noOutcomeFactor = 0.85;

/** Raw confidence by detection method: highest for a label, lower for an informal sentence. */
function confidenceOf({ matter, labelled }: DecisionCandidate): number {
  if (labelled) return 0.95;
  const voteBonus = matter.vote.held ? 0.1 : 0;
  const base: Partial<Record<Matter['kind'], number>> = {
    resolution: 0.9,
    motion: matter.open ? 0.4 : 0.75 + voteBonus,
    formal: 0.75 + voteBonus,
    bare: 0.7 + voteBonus,
    elected: 0.8,
    soft: 0.5,
  };
  return base[matter.kind] ?? 0.5;
}
