// Constraints that add a decision which the network finds unlikely, but the document implies.

import { passagesOf, type VoteAnnotation } from '#extractors/annotations/annotation.ts';
import { byStart, hull, overlap, spansIn } from '#extractors/annotations/spans.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { isResultLine } from '#extractors/parse/decisions/result-lines.ts';
import { isUnderDatedLabel } from '#extractors/parse/history/history.ts';
import { electedByTitle } from '#extractors/parse/items/elections.ts';
import { factsIn } from '#extractors/parse/votes/vote-text.ts';
import type { Candidate } from '#extractors/tagger/decode/candidates.ts';
import { accepted, sourced } from '#extractors/tagger/decode/choice.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';
import { follows } from '../waivers.ts';
import { isBareName } from './bare-names.ts';
import { type Decision, type DecisionContext, itemAround, reportedOutcome } from './context.ts';
import { decisionAt } from './proposals.ts';

/** The network must give this probability to some decision there: "Action:" also labels tasks. */
const minTouched = 0.2;
/** The confidence of a decision that only the structure shows. */
const structural = 0.6;
/** From this confidence, a won vote implies a likely decision even if no parser can read it. */
const sureVote = 0.7;

/** The key by which a profile says that the text under a decision label need not be a decision. */
export const labelConvention = 'labelHasDecision';

function withLabelled(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const labelled = accepted(context, 'decision', ({ rule }) => rule === 'decision-label');
  const isPlausible = (each: Candidate): boolean =>
    each.touched >= minTouched ||
    isUnderDatedLabel(each, context.rules.segmented, context.rules.reading.context) ||
    reportedOutcome(each, context.rules.segmented) !== undefined ||
    spansIn(context.rules.segmented.layout.blocks, each).every(
      ({ cell, lines }) => cell?.column && lines.at(-1)?.text.endsWith('.'),
    );
  const own = labelled.filter((each) => each.verdict?.rule === 'decision-label' && isPlausible(each));
  return withLikeliest(decisions, own, own, context);
}

/** An item without a decision has one under a label, in a line such as "referred to Finance", or in "Valg af dirigent: Alma". */
export function itemHasVerdict(found: readonly Decision[], context: DecisionContext): Decision[] {
  const decisions = follows(context, labelConvention) ? withLabelled(found, context).toSorted(byStart) : found;
  const { segmented } = context.rules;
  const { layout, lexicon } = segmented;
  const added = context.headings.flatMap((heading): Decision[] => {
    const item = itemAround(heading, context);
    const isOpen = spansIn(decisions, item).length === 0;
    const own = { role: 'decision', source: 'tagger', confidence: structural } as const;
    const text = { start: heading.start, end: Math.min(item.end, layout.bodyEnd) };
    const elected = isOpen && electedByTitle(heading, text, segmented);
    if (elected) return [{ ...elected, ...own, proposed: 'elected' }];
    const lines = spansIn(layout.blocks, text).flatMap((block) =>
      block.start > heading.end ? hull([block]) : sentencesIn(layout.text, block, lexicon).slice(1).slice(-1),
    );
    const results = lines.filter(
      (each) => each.end <= Math.min(text.end, segmented.tail.start) && isResultLine(each, segmented),
    );
    const voted = results.filter(
      ({ end }) => spansIn(context.votes, { start: end, end: end + 2 })[0]?.start === end + 1,
    );
    const chosen = voted.length > 1 ? voted : results.slice(isOpen ? -1 : results.length);
    return chosen
      .filter((line) => spansIn(decisions, line).length === 0)
      .map((line) => ({ ...line, ...own, proposed: outcomeIn(segmented, [line])?.outcome ?? 'unknown' }));
  });
  return [...decisions, ...added];
}

/** The key by which a profile says that a vote does not make a decision of the motion in a heading. */
const headingConvention = 'headingIsDecidedByVote';

/** "Carried 6-0." in an item without a decision, if a parser can read the vote or the network is sure of it. */
export function voteImpliesDecision(given: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented, reading } = context.rules;
  const isParsed = (vote: VoteAnnotation): boolean => {
    const facts = factsIn(passagesOf(vote), { segmented, context: reading.context });
    return Boolean(
      facts.result ?? facts.majority ?? facts.counts.yes ?? facts.ballots[0] ?? outcomeIn(segmented, [vote]),
    );
  };
  const settled = context.votes.filter((vote) => (vote.result === 'pass' || vote.result === 'fail') && isParsed(vote));
  const candidates = context.candidates.filter(({ role }) => role === 'decision');
  const sure = context.votes.filter(({ result, confidence }) => result === 'pass' && confidence >= sureVote);
  const likely = candidates.filter(({ probability }) => probability >= minTouched);
  const found = withLikeliest(
    withLikeliest(given, settled, candidates, context).toSorted(byStart),
    sure,
    likely,
    context,
  ).toSorted(byStart);
  // Without a candidate, the words of the vote are all that the minutes say.
  const stated = settled.flatMap(({ start, end, source, confidence }): Decision[] => {
    const outcome = outcomeIn(segmented, [{ start, end }])?.outcome;
    const isAlone = spansIn(found, itemAround({ start, end }, context)).length === 0;
    return outcome && isAlone ? [{ start, end, source, confidence, role: 'decision', proposed: outcome }] : [];
  });
  const isBarred = (each: Decision): boolean =>
    !follows(context, headingConvention) && !given.includes(each) && spansIn(context.headings, each).length > 0;
  return [...found, ...stated].filter((each) => !isBarred(each));
}

/** A sentence that the network takes for an earlier decision is this meeting's, if the map of regions does not agree. */
export function ownResolutionCounts(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented } = context.rules;
  const { layout, lexicon } = segmented;
  const found = [...decisions];
  for (const earlier of accepted(context, 'earlierDecision')) {
    const paragraph = hull(spansIn(layout.blocks, earlier));
    const [sentence, more] = spansIn(sentencesIn(layout.text, paragraph, lexicon), earlier);
    const taken = [...found, ...(context.regions ?? []).filter(({ kind }) => kind !== 'roster')];
    if (!sentence || more || taken.some((each) => overlap(each, itemAround(earlier, context)) > 0)) continue;
    const outcome = outcomeIn(segmented, [sentence])?.outcome;
    if (outcome)
      found.push({
        ...sourced(earlier, sentence),
        confidence: earlier.probability / 2,
        role: 'decision',
        proposed: outcome,
      });
  }
  return found;
}

/** Adds the likeliest candidate, if possible one of the rules', to each item that has one of the `grounds` but no decision. */
function withLikeliest(
  decisions: readonly Decision[],
  grounds: readonly Span[],
  candidates: readonly Candidate[],
  context: DecisionContext,
): Decision[] {
  const items = new Map(grounds.map((each) => itemAround(each, context)).map((item) => [item.start, item]));
  const added = [...items.values()].flatMap((item) => {
    if (spansIn(decisions, item).length > 0) return [];
    const own = spansIn(candidates, item).filter(
      (each) => overlap(each, item) === each.end - each.start && !isBareName(each, context),
    );
    const ruled = own.filter(({ agreement, probability }) => agreement > 0 && probability >= minTouched);
    return (ruled.length > 0 ? ruled : own).toSorted((a, b) => b.probability - a.probability).slice(0, 1);
  });
  return [...decisions, ...added.map((each) => decisionAt(each, context.rules.segmented))];
}
