// Collects the decision candidates of an item from labelled and unlabelled text.
import type { ItemSegment, Segmented } from '../../../segment/model.ts';
import { hasPhrase } from '../../../text/phrase.ts';
import type { Span } from '../../../text/span.ts';
import type { FactContext } from '../../context.ts';
import { voteBeside } from '../../votes/vote-columns.ts';
import { joinedFacts } from '../../votes/vote-facts.ts';
import { decisionBooks } from '../phrase-matchers.ts';
import { statementsIn } from '../statements/text-statements.ts';
import { decisionThresholds as t } from '../thresholds.ts';
import { isForAnother } from '../zones/own-recommendations.ts';
import { type Zones, zonesOf } from '../zones/zones.ts';
import { isElection, namedElection } from './elections.ts';
import { loneVotes, withLoneVote } from './lone-votes.ts';
import { came, type Matter } from './matters.ts';
import { placeOf, type Reading } from './reading.ts';
import { restatedJoined } from './restated.ts';
import { underLabel, withoutLabel } from './section-matters.ts';
import { isVerdict, verdictsJoined } from './verdict-labels.ts';
import { proposalsVotedOn } from './voted-proposals.ts';

/** Given an item, returns what was moved, decided and voted on under it, in printed order. */
export function readingsOf(item: ItemSegment, segmented: Segmented, context: FactContext): Reading[] {
  const zones = zonesOf(item, segmented, context);
  const sections = zones.labelled.map((section) => ({ section, matters: underLabel(section, segmented, context) }));
  const labelled = verdictsJoined(
    sections.flatMap(({ section, matters }) => matters.map((matter) => ({ label: section.heading, matter }))),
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
    .filter((matter) => !formal || outranksTalk.has(matter.kind))
    .filter((matter) => labelled.length === 0 || !isDiscussed(matter, zones))
    .filter(({ kind, texts }) => kind !== 'formal' || !isForAnother(texts, segmented, context));
  const readings = [
    ...labelled.map((matter) => ({ matter, labelled: true })),
    ...[...kept, ...closing, ...runOn, ...below].map((matter) => ({ matter, labelled: false })),
  ];
  if (readings.length === 0) return electionOf(item, zones, segmented, context);
  const inOrder = readings.toSorted((a, b) => placeOf(a) - placeOf(b));
  const joined = restatedJoined(
    moversJoined(inOrder, segmented).filter(({ matter }) => came(matter)),
    segmented,
  );
  const told = proposalsVotedOn(joined, zones.voting, segmented);
  const bare = sections.flatMap(({ section, matters }) => (matters.length === 0 ? [section.body] : []));
  return loneVotes(zones, bare, labelled.length > 0, segmented, context)
    .reduce(withLoneVote, told)
    .map((reading) => withColumnVote(reading, segmented, context));
}

/** Takes vote counts from adjacent columns, unless the text states them. */
function withColumnVote(reading: Reading, { layout }: Segmented, { voteColumns }: FactContext): Reading {
  const { matter } = reading;
  if (!voteColumns?.votes.length || matter.vote.counts.yes !== null) return reading;
  const beside = voteBeside(voteColumns, layout, matter.texts);
  if (!beside) return reading;
  const { counts, spans } = beside;
  const vote = { ...matter.vote, held: true, counts, spans: [...matter.vote.spans, ...spans] };
  return { ...reading, matter: { ...matter, vote } };
}

/** "Bekanntgabe nichtöffentlich gefasster Beschlüsse": the text below was decided at another meeting. */
function announces({ title }: ItemSegment, { folded, lexicon }: Segmented): boolean {
  return hasPhrase(decisionBooks(lexicon).announcing, folded.slice(title.start, title.end));
}

/** Names alone under the heading of an election are those elected. */
function electionOf(item: ItemSegment, { open }: Zones, segmented: Segmented, context: FactContext): Reading[] {
  if (!isElection(item, segmented)) return [];
  const statements = open.flatMap((span) => statementsIn(span, segmented, context));
  const matter = namedElection(statements, segmented);
  return matter ? [{ matter, labelled: false }] : [];
}

/** If an item has a decision label or resolution, only these kinds count; the rest is discussion. */
const outranksTalk: ReadonlySet<Matter['kind']> = new Set(['resolution', 'motion']);

/** What was moved under the heading of the discussion, where the decision has a label of its own. */
function isDiscussed({ kind, texts: [text] }: Matter, { discussed }: Zones): boolean {
  return kind === 'motion' && discussed.some(({ start, end }) => text && start <= text.start && text.start < end);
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
    return decides && /[.!]$/u.test(printed) && printed.split(' ').length > t.namelessSoftWords - 1;
  };
}

/**
 * "Proposed by Ek, seconded by Holm." above a label gives the movers of the labelled decision. If the label
 * has only a verdict ("Ek moved to approve the plan." / "RESULT: ADOPTED"), that is the motion's outcome.
 */
function moversJoined(readings: readonly Reading[], segmented: Segmented): Reading[] {
  return readings.flatMap((reading, i) => {
    const [before, next] = [readings[i - 1], readings[i + 1]];
    if (isUnsettled(reading) && next?.labelled) return [];
    if (!reading.labelled || !before || !isUnsettled(before)) return [reading];
    const vote = joinedFacts(before.matter.vote, reading.matter.vote);
    if (!before.matter.worded || !isVerdict(reading.matter, segmented))
      return [{ ...reading, matter: { ...reading.matter, vote } }];
    return [{ labelled: true, matter: { ...before.matter, vote, open: false, said: reading.matter.texts } }];
  });
}

function isUnsettled({ matter, labelled }: Reading): boolean {
  return !labelled && matter.kind === 'motion' && matter.open;
}
