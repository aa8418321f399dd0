// Extracts the decisions and votes of an item.

import type { Decision, Vote } from '../../../../schemas/record.ts';
import type { FactContext } from '../../../parse/context.ts';
import { numberIn } from '../../../parse/decisions/numbers.ts';
import { type FoundOutcome, outcomeIn, outcomeWithAntecedent } from '../../../parse/decisions/outcome.ts';
import { partsIn } from '../../../parse/decisions/parts.ts';
import { classificationOf } from '../../../parse/items/item-meta.ts';
import { isForAnother, recommendedOutcome } from '../../../parse/statements/own-recommendations.ts';
import { withProposer } from '../../../parse/votes/proposers.ts';
import { voteOf } from '../../../parse/votes/votes.ts';
import type { ItemSegment, Segmented } from '../../../segment/model.ts';
import { evidenceOf, type Span, sliceOf } from '../../../text/span.ts';
import { withAmendment } from './amended.ts';
import { finalOutcome, isOnlyMoved } from './final-outcome.ts';
import type { DecisionCandidate } from './matters/candidate.ts';
import { ofElection } from './matters/elections.ts';
import { candidatesOf } from './matters/item-candidates.ts';
import type { Matter } from './matters/matters.ts';
import { withRulings } from './matters/settled.ts';

export interface DecisionFacts {
  readonly decisions: Decision[];
  readonly votes: Vote[];
}

/** Given an item, returns what was decided under it and the votes held, in printed order; ids `i3.d1`, `i3.v1`. */
export function decisionsOf(item: ItemSegment, segmented: Segmented, context: FactContext): DecisionFacts {
  const decisions: Decision[] = [];
  const votes: Vote[] = [];
  for (const candidate of withRulings(candidatesOf(item, segmented, context), item, segmented)) {
    const own = ofElection(ownOutcome(candidate, segmented, context), candidate.matter, item, segmented);
    const outcome = withAmendment(own, candidate, item, segmented);
    const id = () => `${item.id}.v${votes.length + 1}`;
    for (const facts of candidate.matter.earlier) {
      const frame = { id: id(), motion: [], stated: null, appliesTo: [], confidence: confidenceOf(candidate) };
      votes.push(voteOf(segmented, withProposer(facts, item, segmented), frame, context));
    }
    const vote = votedOn(candidate, outcome, id(), item, segmented, context);
    if (vote) votes.push(vote);
    const facts = decisionOf(candidate, outcome, vote, `${item.id}.d${decisions.length + 1}`, segmented);
    const informs = candidate.labelled && outcome === null && vote === null && isInformation(item, segmented);
    decisions.push(informs ? { ...facts, outcome: 'no-decision' } : facts);
  }
  return { decisions, votes };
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
  if (matter.ruling) return matter.ruling;
  const reported = outcomeOf(matter, segmented);
  const adopts = reported === null || reported.outcome === 'adopted' || reported.outcome === 'elected';
  const [text] = matter.texts;
  if (!text || !(matter.recommended || (adopts && isForAnother(matter.texts, segmented, context)))) return reported;
  return { outcome: recommendedOutcome(reported?.outcome), span: reported?.span ?? text };
}

/**
 * The deciding sentence gives the outcome, not its antecedent: "… til neste møte. Godkjent." With several
 * contested votes, the last counts.
 */
function outcomeOf(matter: Matter, segmented: Segmented): FoundOutcome | null {
  const { kind, deciding, texts, said, vote, earlier } = matter;
  const besides = said ? outcomeIn(segmented, said) : null;
  if (besides) return besides;
  const last = earlier.some(({ majority, result }) => majority !== 'unanimous' || result === 'fail')
    ? outcomeIn(segmented, vote.spans)
    : null;
  if (last && outcomeIn(segmented, texts)?.outcome !== 'recommended') return last;
  const isFollowedUp = kind === 'motion' && !matter.apart && texts.length > 1 && vote.result === null;
  const followUp = isFollowedUp ? outcomeIn(segmented, texts.slice(-1)) : null;
  if (followUp && followUp.outcome !== 'adopted') return followUp;
  const refersBack = kind === 'bare' || kind === 'formal' || kind === 'soft';
  return refersBack && deciding && texts.length > 1
    ? outcomeWithAntecedent(segmented, deciding, texts)
    : outcomeIn(segmented, texts);
}

function votedOn(
  candidate: DecisionCandidate,
  outcome: FoundOutcome | null,
  id: string,
  item: ItemSegment,
  segmented: Segmented,
  context: FactContext,
): Vote | null {
  const { matter } = candidate;
  const seconded = !matter.vote.held && isSecondedAndAdopted(matter, outcome) && !isOnlyMoved(candidate, segmented);
  if (!matter.vote.held && !seconded) return null;
  const frame = {
    id,
    motion: matter.kind === 'motion' ? matter.texts : [],
    stated: matter.kind === 'motion' && !seconded ? null : statedResult(outcome),
    appliesTo: [],
    confidence: confidenceOf(candidate),
  };
  return voteOf(segmented, withProposer(matter.vote, item, segmented), frame, context);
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
  vote: Vote | null,
  id: string,
  segmented: Segmented,
): Decision {
  const { matter, labelled } = candidate;
  const { layout, folded, lexicon } = segmented;
  const text = matter.texts.map((span) => sliceOf(layout.text, span)).join(' ');
  const numbered = matter.numbered ? [matter.numbered] : [];
  const number = [...numbered, ...matter.texts]
    .map((span) => numberIn(folded, span, lexicon))
    .find((span) => span !== null);
  const rule = labelled ? 'decision-label' : `decision-${matter.kind}`;
  const final = finalOutcome(candidate, outcome, vote, segmented);
  const parts = partsIn(segmented, matter.texts);
  return {
    id,
    number: number ? sliceOf(layout.text, number) : null,
    text,
    ...(parts.length > 0 && { parts }),
    outcome: final.outcome,
    outcomeVerbatim: final.span ? sliceOf(layout.text, final.span) : null,
    votes: vote ? [vote.id] : [],
    dissent: [],
    amounts: [],
    confidence: confidenceOf(candidate) * (outcome ? 1 : noOutcomeFactor),
    evidence: matter.texts.flatMap((span: Span) => evidenceOf(layout, span, rule)),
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
