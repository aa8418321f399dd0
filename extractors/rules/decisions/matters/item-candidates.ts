// Collects the decision candidates of an item from labelled and unlabelled text.

import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import type { FactContext } from '#extractors/parse/context.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import { isElection } from '#extractors/parse/items/elections.ts';
import { isForAnother } from '#extractors/parse/statements/own-recommendations.ts';
import { statementsIn } from '#extractors/parse/statements/text-statements.ts';
import { voteBeside } from '#extractors/parse/votes/vote-columns.ts';
import { joinedFacts } from '#extractors/parse/votes/vote-facts.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Zones, zonesOf } from '../zones/zones.ts';
import { type DecisionCandidate, startOf } from './candidate.ts';
import { cellsJoined } from './decision-cells.ts';
import { namedElection } from './elections.ts';
import { loneVotes, withLoneVote } from './lone-votes.ts';
import { isDecision, type Matter } from './matters.ts';
import { underLabel, withoutLabel } from './section-matters.ts';
import { isVerdict, verdictsJoined } from './verdict-labels.ts';

/** Given an item, returns what was moved, decided and voted on under it, in printed order. */
export function candidatesOf(item: ItemSegment, segmented: Segmented, context: FactContext): DecisionCandidate[] {
  const zones = zonesOf(item, segmented, context);
  const sections = zones.labelled.map((section) => ({ section, matters: underLabel(section, segmented, context) }));
  const labelled = verdictsJoined(
    cellsJoined(
      sections.flatMap(({ section, matters }) => matters.map((matter) => ({ label: section.heading, matter }))),
      segmented,
    ),
    segmented,
  );
  const here = (matter: Matter) => matter.vote.held || !announces(item, segmented);
  const open = zones.open.flatMap((span) => withoutLabel(span, segmented, context).filter(here));
  const closing = zones.closed.flatMap((span) => withoutLabel(span, segmented, context).filter(isVotedOn));
  const formal = labelled.length > 0 || open.some((matter) => matter.kind === 'resolution');
  const runOn =
    labelled.length > 0 || open.length > 0 ? [] : zones.closed.flatMap((span) => clausesIn(span, segmented, context));
  const below = zones.attached.flatMap((span) => withoutLabel(span, segmented, context).filter(isSentence(segmented)));
  const kept = open
    .filter((matter) => !formal || formalKinds.has(matter.kind))
    .filter((matter) => labelled.length === 0 || !isDiscussed(matter, zones))
    .filter(({ kind, texts }) => kind !== 'formal' || !isForAnother(texts, segmented, context));

  const candidates = [
    ...labelled.map((matter) => ({ matter, labelled: true })),
    ...[...kept, ...closing, ...runOn, ...below].map((matter) => ({ matter, labelled: false })),
  ];
  if (candidates.length === 0) return electionOf(item, zones, segmented, context);
  const inOrder = candidates.toSorted((a, b) => startOf(a) - startOf(b));
  const joined = moversJoined(inOrder, segmented).filter(({ matter }) => isDecision(matter));

  const bare = sections.flatMap(({ section, matters }) => (matters.length === 0 ? [section.body] : []));
  return loneVotes(zones, bare, labelled.length > 0, segmented, context)
    .reduce(withLoneVote, joined)
    .map((candidate) => withColumnVote(candidate, segmented, context));
}

/** Takes vote counts from adjacent columns, unless the text states them. */
function withColumnVote(
  candidate: DecisionCandidate,
  { layout }: Segmented,
  { voteColumns }: FactContext,
): DecisionCandidate {
  const { matter } = candidate;
  if (!voteColumns?.votes.length || matter.vote.counts.yes !== null) return candidate;
  const beside = voteBeside(voteColumns, layout, matter.texts);
  if (!beside) return candidate;
  const { counts, spans } = beside;
  const vote = { ...matter.vote, held: true, counts, spans: [...matter.vote.spans, ...spans] };
  return { ...candidate, matter: { ...matter, vote } };
}

/** "Bekanntgabe nichtöffentlich gefasster Beschlüsse": the text below was decided at another meeting. */
function announces({ title }: ItemSegment, { folded, lexicon }: Segmented): boolean {
  return hasPhrase(decisionMatchers(lexicon).announcing, folded.slice(title.start, title.end));
}

/** Names alone under the heading of an election are those elected. */
function electionOf(
  item: ItemSegment,
  { open }: Zones,
  segmented: Segmented,
  context: FactContext,
): DecisionCandidate[] {
  if (!isElection(item, segmented)) return [];
  const statements = open.flatMap((span) => statementsIn(span, segmented, context));
  const matter = namedElection(statements, segmented);
  return matter ? [{ matter, labelled: false }] : [];
}

/** If an item has a decision label or resolution, only these kinds count; the rest is discussion. */
const formalKinds: ReadonlySet<Matter['kind']> = new Set(['resolution', 'motion', 'tally']);

/** What was moved under the heading of the discussion, where the decision has a label of its own. */
function isDiscussed({ kind, texts: [text] }: Matter, { discussed }: Zones): boolean {
  return (
    (kind === 'motion' || kind === 'tally') &&
    discussed.some(({ start, end }) => text && start <= text.start && text.start < end)
  );
}

/**
 * A result with a tally is a decision under any label: "Adopted Item", "Ayes: …" below a recommendation. So
 * is a motion that was moved, seconded and carried, even below "Action items:".
 */
function isVotedOn({ kind, vote }: Matter): boolean {
  if ((kind !== 'bare' && kind !== 'motion') || !vote.held) return false;
  const carried = vote.mover !== null && vote.seconder !== null && vote.result !== null;
  return vote.ballots.length > 1 || vote.counts.yes !== null || (kind === 'motion' && carried);
}

/**
 * "… the Council resolved unanimously as follows: First. …", "It was put to the vote and carried by 5 votes to 2." decides at
 * the end of whatever section it was printed in.
 */
function clausesIn(span: Span, segmented: Segmented, context: FactContext): Matter[] {
  return withoutLabel(span, segmented, context).filter(
    ({ kind, vote: { held, counts }, texts }) =>
      kind === 'formal' && held && (texts.length > 1 || (counts.yes !== null && counts.no !== null)),
  );
}

/** "This resolution was adopted." is a deciding sentence, not an attachment name. */
function isSentence({ folded }: Segmented): (matter: Matter) => boolean {
  return ({ kind, texts }) => {
    const [text] = texts;
    const printed = text ? folded.slice(text.start, text.end) : '';
    const decides = kind === 'formal' || kind === 'motion';
    return decides && /[.!]$/u.test(printed) && printed.split(' ').length > t.subjectlessSoftWords - 1;
  };
}

/**
 * "Proposed by Ek, seconded by Holm." above a label gives the movers of the labelled decision. If the label
 * has only a verdict ("Ek moved to approve the plan." / "RESULT: ADOPTED"), that is the motion's outcome.
 */
function moversJoined(candidates: readonly DecisionCandidate[], segmented: Segmented): DecisionCandidate[] {
  return candidates.flatMap((candidate, i) => {
    const [before, next] = [candidates[i - 1], candidates[i + 1]];
    if (isUnsettled(candidate) && next?.labelled) return [];
    if (!candidate.labelled || !before || !isUnsettled(before)) return [candidate];
    const vote = joinedFacts(before.matter.vote, candidate.matter.vote);
    if (!before.matter.worded || !isVerdict(candidate.matter, segmented))
      return [{ ...candidate, matter: { ...candidate.matter, vote } }];
    return [{ labelled: true, matter: { ...before.matter, vote, open: false, said: candidate.matter.texts } }];
  });
}

function isUnsettled({ matter, labelled }: DecisionCandidate): boolean {
  return !labelled && matter.kind === 'motion' && matter.open;
}
