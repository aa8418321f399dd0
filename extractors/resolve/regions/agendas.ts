// Maps wording that was only put before the meeting.
//
//   There being no quorum, no action was taken.
//   4. Water tower
//   Award the contract to Brightcoat.      <- the wording of the agenda
import type { Region } from '#extractors/annotations/regions.ts';
import { hull, itemSpan, spansIn, united } from '#extractors/annotations/spans.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import { regionMatchers } from '#extractors/languages/matchers/regions.ts';
import { hasDecisionCue } from '#extractors/outline/outline/decision-cues.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { consequenceReach, type QuorumStatement, quorumStatements } from '#extractors/parse/meeting/quorum.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { acceptedOnce } from '#extractors/tagger/decode/choice.ts';
import { findPhrases, hasPhrase, openingOf } from '#extractors/text/phrases/matcher.ts';
import { outside, type Span, sliceOf } from '#extractors/text/span.ts';
import { isUnderDecisionLabel, reportsDecision } from './own-business.ts';
import type { Survey } from './survey.ts';

/** Characters from the start of a list of proposals to the motion on them. */
const maxListLength = 1500;
/** Characters between a decision and the next paragraph. */
const maxGap = 2;

export function agendaRegions(survey: Survey): Region[] {
  return united([...agendaEntries(survey), ...withoutQuorum(survey), ...submitted(survey)]).map((span) => ({
    ...span,
    kind: 'agenda',
  }));
}

/** "AGENDA⏎4. ~Resolution: Adopt the budget.~": with no attendees and no votes, a decision in a heading is only proposed. */
function agendaEntries(survey: Survey): Span[] {
  const { rules, outline, decisions, votes } = survey;
  if (rules.segmented.kind !== 'agenda' || votes.length > 0 || acceptedOnce(survey, 'attendee').length > 0) return [];
  const entries = outline.items.map(({ heading }) => hull(spansIn(outline.layout.blocks, heading)));
  return decisions.every((each) => outside(each, entries, outline.layout.text).length === 0) ? entries : [];
}

/** "The following were presented for approval: ~Reappoint Ann Holm~", above the motion that decides them. */
function submitted({ outline: { folded, lexicon }, decisions, votes }: Survey): Span[] {
  return findPhrases(regionMatchers(lexicon).submitted, folded).flatMap(({ end }) => {
    if (folded[end] !== ':') return [];
    const below = spansIn(decisions, { start: end, end: end + maxListLength });
    const motion = below.findIndex((each) => hasPhrase(voteMatchers(lexicon).motions, sliceOf(folded, each)));
    const listed = below.slice(0, Math.max(0, motion));
    const isDecided = (each: Span): boolean =>
      reportsDecision(sliceOf(folded, each), lexicon) || spansIn(votes, each).length > 0;
    return listed.some(isDecided) ? [] : listed;
  });
}

/** From each statement that there is no quorum up to the next that there is one. */
function withoutQuorum(survey: Survey): Span[] {
  const { outline } = survey;
  const { layout, items, tail } = outline;
  const statements = quorumStatements({ start: 0, end: outline.appendedFrom ?? layout.bodyEnd }, outline);
  return statements.flatMap((statement, i) => {
    if (statement.met) return [];
    const end = statements.slice(i + 1).find(({ met }) => met)?.start ?? tail.start;
    const isOnlyAtClose = statements.length === 1 && isNeverQuorate(statement, survey);
    const range = { start: isOnlyAtClose ? 0 : statement.start, end };
    const isBarren = decidesNothing(statement, range, survey);
    const proposed = items.flatMap((item) => {
      const { start, end: itemEnd } = itemSpan(item);
      const text = { start: Math.max(start, range.start), end: Math.min(itemEnd, range.end) };
      if (text.start >= text.end || spansIn(survey.votes, text).length > 0) return [];
      const done = spansIn(layout.blocks, text).filter((block) => {
        const isReported = isUnderDecisionLabel(block, item) || hasDecisionCue(outline, block) || isTold(block, survey);
        const isDraft = hasPhrase(regionMatchers(outline.lexicon).drafts, sliceOf(outline.folded, block));
        return (
          needsNoQuorum(block, survey) || (!isBarren && isReported && (!isDraft || isUnderDecisionLabel(block, item)))
        );
      });
      return outside(text, done, layout.text);
    });
    // The statement itself decides nothing, unless the rest of its sentence does.
    const rest = outside(statement, [statement.words], layout.text);
    const decides = rest.some((each) => needsNoQuorum(each, survey) || (!isBarren && outcomeIn(outline, [each])));
    return decides ? proposed : [hull([statement]), ...proposed];
  });
}

/** "The meeting was adjourned for lack of a quorum.", in minutes that report no decision and no vote. */
function isNeverQuorate(statement: Span, survey: Survey): boolean {
  const { outline, decisions, votes } = survey;
  const above = { start: 0, end: statement.start - maxGap };
  return (
    hasPhrase(meetingMatchers(outline.lexicon).closed, sliceOf(outline.folded, statement)) &&
    spansIn(votes, above).length === 0 &&
    !spansIn(outline.layout.blocks, above).some((block) => hasDecisionCue(outline, block)) &&
    !spansIn(decisions, above).some((each) => isTold(each, survey))
  );
}

/** The minutes say so before any business, and nobody arrives later who could have made up the quorum. */
function decidesNothing({ start, end }: QuorumStatement, range: Span, { outline, decisions }: Survey): boolean {
  const { noBusiness, arrivals } = regionMatchers(outline.lexicon);
  return (
    decisions.every((each) => each.end > start) &&
    hasPhrase(noBusiness, outline.folded.slice(start, end + consequenceReach)) &&
    !hasPhrase(arrivals, sliceOf(outline.folded, range))
  );
}

/** "The plan was approved." or a bare "Approved.", which no agenda says. */
function isTold(span: Span, { outline: { folded, lexicon } }: Survey): boolean {
  const words = sliceOf(folded, span);
  const { soft, bare } = decisionMatchers(lexicon);
  return reportsDecision(words, lexicon) || hasPhrase(soft, words) || openingOf(bare, words) !== null;
}

/** A meeting without a quorum may still adjourn, and put its business off. */
function needsNoQuorum(block: Span, { outline }: Survey): boolean {
  const outcome = outcomeIn(outline, [block])?.outcome;
  const adjourns = hasPhrase(regionMatchers(outline.lexicon).adjourning, sliceOf(outline.folded, block));
  return adjourns || outcome === 'postponed' || outcome === 'no-decision';
}
