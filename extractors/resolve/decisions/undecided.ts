// Constraints that drop text which reads like a decision, but was not decided at this meeting.
import { overlap, spansIn } from '../../annotations/spans.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { isHypothetical } from '../../parse/statements/kinds.ts';
import { unitsIn } from '../../parse/statements/units.ts';
import type { SectionSegment } from '../../segment/model.ts';
import { zonesOf } from '../../sources/rules/decisions/zones/zones.ts';
import { accepted } from '../../sources/tagger/decode/choice.ts';
import { hasPhrase } from '../../text/phrases/matcher.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { type Decision, type DecisionContext, itemAround, votesOn } from './context.ts';

const liesIn = (decision: Span, span: Span): boolean => 2 * overlap(decision, span) > decision.end - decision.start;

/** The labelled section that holds a decision of the network alone. */
function sectionOf(decision: Decision, { rules }: DecisionContext): SectionSegment | undefined {
  if (decision.candidate?.verdict) return undefined;
  const item = rules.segmented.items.find(({ body }) => liesIn(decision, body));
  return item?.sections.find(({ heading, body }) => heading && liesIn(decision, body));
}

/**
 *     Decision of the Finance Committee, 4 February
 *     Postponed.                                      <- not of this meeting
 */
export function earlierMeetingIsNotThis(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented, reading } = context.rules;
  const quoted = accepted(context, 'earlierDecision');
  return decisions.filter((decision) => {
    const network = decision.candidate?.network ?? 0;
    if (spansIn(quoted, decision).some((each) => each.probability > network && liesIn(decision, each))) return false;
    const section = sectionOf(decision, context);
    const item = section?.role === 'decision' && segmented.items.find(({ sections }) => sections.includes(section));
    if (!item) return true;
    const { labelled, open } = zonesOf(item, segmented, reading.context);
    return [...labelled.map(({ body }) => body), ...open].some((zone) => overlap(zone, decision) > 0);
  });
}

/**
 *     Recommendation
 *     The lease is renewed.      <- unless a vote follows
 */
export function recommendationIsNotDecided(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { text } = context.rules.segmented.layout;
  return decisions.filter((decision, i) => {
    const section = sectionOf(decision, context);
    if (section?.role !== 'recommendation' && section?.role !== 'proposal') return true;
    // A section runs on to the next label, so only its first paragraph is surely the recommendation.
    const opens = !sliceOf(text, { start: section.body.start, end: decision.start }).includes('\n');
    return !opens || votesOn(decision, decisions[i + 1], context).length > 0;
  });
}

/** "If the plan is approved, …", "It was adopted last year.", "The chair proposes to buy two benches." */
export function reportIsNotDecided(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented, reading } = context.rules;
  const { layout, folded, lexicon } = segmented;
  const { proposing, formal, soft } = decisionMatchers(lexicon);
  const source = { ...reading.context, text: layout.text, folded, lexicon };
  return decisions.filter((decision, i) => {
    const next = decisions[i + 1];
    if (decision.candidate?.verdict || votesOn(decision, next, context).length > 0) return true;
    const [unit, ...others] = unitsIn(segmented, decision);
    if (!unit || others.length > 0) return true;
    const isFollowed = next !== undefined && next.start < itemAround(decision, context).end;
    const decides = hasPhrase(formal, unit.folded) || hasPhrase(soft, unit.folded);
    return !isHypothetical(unit, source) && (decides || isFollowed || !hasPhrase(proposing, unit.folded));
  });
}
