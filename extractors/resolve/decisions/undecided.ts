// Constraints that drop text which reads like a decision, but was not decided at this meeting.

import { carried } from '#extractors/annotations/proposal.ts';
import { hull, overlap, spansIn } from '#extractors/annotations/spans.ts';
import { announcedProposal } from '#extractors/assemble/details/operative/wording.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { SectionSegment, Segmented } from '#extractors/outline/model.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { proceedings } from '#extractors/parse/history/history.ts';
import { listsNothing, namesConsentList } from '#extractors/parse/items/consent.ts';
import { labelledTasks } from '#extractors/parse/items/task-fields.ts';
import { isHypothetical } from '#extractors/parse/statements/deciding.ts';
import { unitsIn } from '#extractors/parse/statements/units.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findDates } from '#extractors/text/dates.ts';
import { findPhrases, hasPhrase, listMatcher, openingOf, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { follows } from '../waivers.ts';
import {
  type Decision,
  type DecisionContext,
  isFormal,
  isMoved,
  itemAround,
  reportedOutcome,
  votesOn,
} from './context.ts';
import { onlyNominates } from './lost-election.ts';
import { decisionAt } from './proposals.ts';

/** A longer sentence may hold both a condition and a decision. */
const maxReportWords = 20;

/** From this confidence, a postponement stands although it is worded as a plan. */
const sureDelay = 0.7;

/** From this confidence, a decision stands although it opens the background of its case. */
const sureInBackground = 0.7;

/** Words of a stamp without its date: "Approved and signed", "Approved by the Board". */
const maxStampWords = 4;

const minutesWords = perLexicon(({ language }: Lexicon) =>
  phraseMatcher(language.items.kinds.filter(([kind]) => kind === 'minutes')),
);

const nothing = perLexicon(({ language }: Lexicon) => listMatcher(language.details.nothing));

const liesIn = (decision: Span, span: Span): boolean => 2 * overlap(decision, span) > decision.end - decision.start;

/** The labelled section that holds a decision of the network alone. */
function sectionOf(decision: Decision, { rules }: DecisionContext): SectionSegment | undefined {
  if (decision.candidate?.verdict) return undefined;
  const item = rules.segmented.items.find(({ body }) => liesIn(decision, body));
  return item?.sections.find(({ heading, body }) => heading && liesIn(decision, body));
}

/**
 *     Recommendation
 *     The lease is renewed.      <- unless a vote or a bare "Adopted." follows
 */
export function recommendationIsNotDecided(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { layout, folded, lexicon } = context.rules.segmented;
  return decisions.filter((decision, i) => {
    const section = sectionOf(decision, context);
    const isBackground = section?.role === 'background' && decision.confidence < sureInBackground;
    if (!section || !(isBackground || section.role === 'recommendation' || section.role === 'proposal')) return true;
    // A section runs on to the next label, so only its first paragraph is surely the recommendation or background.
    const opens = !layout.text.slice(section.body.start, decision.start).includes('\n');
    const next = decisions[i + 1];
    const lastLine = layout.text.lastIndexOf('\n', decision.end - 1) + 1;
    const isAnswered = [
      { ...decision, start: Math.max(decision.start, lastLine) },
      ...(next && liesIn(next, section.body) ? [next] : []),
    ].some((each) => lacksSubject(sliceOf(folded, each), lexicon));
    return !opens || isAnswered || votesOn(decision, next, context).length > 0;
  });
}

/**
 *     It is proposed: TO OPEN the pool on Tuesdays.
 *     A review will follow in June.      <- the last remark of the debate, in place of which the verdict stands
 *     ADOPTED
 */
export function debateIsNotDecided(decisions: readonly Decision[], context: DecisionContext): readonly Decision[] {
  if (context.isAdapted) return decisions;
  const { segmented, reading } = context.rules;
  const { folded, lexicon } = segmented;
  return decisions.flatMap((decision, i) => {
    const isRemark = decision.candidate && !decision.candidate.verdict && carried.has(decision.proposed);
    const [vote] = isRemark ? votesOn(decision, undefined, context) : [];
    if (!vote || vote.start < decision.end || reportedOutcome(decision, segmented)) return decision;
    const item = itemAround(decision, context);
    const above = {
      start: Math.max(item.start, Math.min(decisions[i - 1]?.end ?? 0, decision.start)),
      end: decision.end,
    };
    const proposal = announcedProposal(above, { segmented, context: reading.context });
    if (!proposal || proposal.end > decision.start) return decision;
    const verdict = context.candidates.find(
      (each) =>
        each.role === 'decision' &&
        each.verdict &&
        overlap(each, vote) > 0 &&
        lacksSubject(sliceOf(folded, each), lexicon),
    );
    if (!verdict) return decision;
    return spansIn(decisions, verdict).length > 0
      ? []
      : { ...decisionAt(verdict, segmented), confidence: decision.confidence };
  });
}

/** The keys by which a profile lets a report, or a question or stamp, stand as a decision. */
export const reportConventions = { report: 'reportIsNotDecided', openText: 'openTextIsNotDecided' } as const;

/** "If the plan is approved, …", "It was adopted last year.", "The chair proposes to buy two benches." */
export function reportIsNotDecided(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented, reading } = context.rules;
  const { layout, folded, lexicon } = segmented;
  const { proposing, formal, soft } = decisionMatchers(lexicon);
  const source = { ...reading.context, text: layout.text, folded, lexicon };
  return decisions.filter((decision, i) => {
    const next = decisions[i + 1];
    if (follows(context, reportConventions.openText) && isQuestionOrStamp(decision, context)) return false;
    if (!follows(context, reportConventions.report)) return true;
    // "Item 4 was pulled from the consent agenda." neither withdraws nor decides it.
    const words = sliceOf(folded, decision);
    const isPulled = namesConsentList(words, lexicon) && hasPhrase(resultMatchers(lexicon).pulled, words);
    if (
      isPulled &&
      [undefined, 'withdrawn'].includes(outcomeIn(segmented, [decision])?.outcome) &&
      !isMoved(decision, segmented)
    )
      return false;
    const isOwn = (): boolean =>
      votesOn(decision, next, context).length > 0 || sectionOf(decision, context)?.role === 'decision';
    const [unit, ...others] = decision.candidate?.verdict ? [] : unitsIn(segmented, decision);
    if (unit && others.length === 0 && isUndertaking(unit, segmented) && !isOwn()) return false;
    if (!unit || others.length > 0 || unit.words > maxReportWords) return true;
    if (carried.has(decision.proposed) && hasPhrase(voteMatchers(lexicon).dropped, unit.folded)) return false;
    if (isOwn()) return true;
    if (decision.proposed === 'elected' && listsNothing(sliceOf(folded, hull(spansIn(layout.blocks, unit))), lexicon))
      return false;
    if (decision.proposed === 'noted' && notesNothing(unit.folded, lexicon)) return false;
    // "It will be tabled for now." is as good as done, unlike "Ek proposed to table it."
    const isPlanned = !hasPhrase(proposing, unit.folded);
    if (decision.proposed === 'postponed' && decision.confidence >= sureDelay && isPlanned) return true;
    if ((decision.proposed === 'adopted' || decision.proposed === 'unknown') && isConditional(decision, segmented))
      return false;
    if (decision.proposed === 'rejected' || openingOf(resultMatchers(lexicon).operativeOpenings, unit.folded))
      return true;
    const isFollowed = next !== undefined && next.start < itemAround(decision, context).end;
    // "Holm was nominated.", before the sentence that says who won.
    if (isFollowed && decision.proposed === 'elected' && next.proposed === 'elected' && onlyNominates(unit, segmented))
      return false;
    const decides = hasPhrase(formal, unit.folded) || hasPhrase(soft, unit.folded);
    return !isHypothetical(unit, source) && (decides || isFollowed || !hasPhrase(proposing, unit.folded));
  });
}

/** "Mr. Holm agreed to ask the builder.": a person takes on a task. A name that elsewhere has an article is a body's. */
function isUndertaking(sentence: Span, { layout, folded, lexicon }: Segmented): boolean {
  const { undertakings, collectives } = resultMatchers(lexicon);
  const { formal, soft } = decisionMatchers(lexicon);
  const words = sliceOf(folded, sentence);
  const [verb] = findPhrases(undertakings, words);
  const name = layout.text.slice(sentence.start, sentence.start + (verb?.start ?? 0));
  if (!/^(?:\p{Lu}[\p{L}\d.'’-]{0,24} ){1,4}$/u.test(name)) return false;
  const subject = words.slice(0, name.length);
  if (hasPhrase(collectives, subject) || [formal, soft].some((each) => hasPhrase(each, words))) return false;
  return !lexicon.language.results.collectives?.some((word) => folded.includes(` ${word} ${subject}`));
}

/** "If the meeting resolves to build, the fee rises." The network may leave the "if" out, so the whole sentence is read. */
function isConditional(decision: Span, { layout, folded, lexicon }: Segmented): boolean {
  const { formal, void: exclusions } = decisionMatchers(lexicon);
  const sentences = spansIn(sentencesIn(layout.text, hull(spansIn(layout.blocks, decision)), lexicon), decision);
  const words = sliceOf(folded, hull([decision, ...sentences]));
  const [deciding, excluded] = [findPhrases(formal, words), findPhrases(exclusions, words)];
  const opensClause = ({ start }: Span): boolean => start === 0 || words[start - 2] === ',';
  return (
    deciding.length > 0 &&
    deciding.every((each) => excluded.some((span) => opensClause(span) && overlap(span, each) > 0))
  );
}

/** "No apologies were received." and the remark "It was noted that the roof leaks." take note of no report. */
function notesNothing(folded: string, lexicon: Lexicon): boolean {
  const isEmpty = !folded.includes(',') && openingOf(nothing(lexicon), folded) !== null;
  const isRemark = findPhrases(decisionMatchers(lexicon).outcomes, folded).some(
    ({ meaning, end }) =>
      meaning === 'noted' && lexicon.language.general.that.some((word) => folded.startsWith(` ${word} `, end)),
  );
  return isEmpty || isRemark;
}

/** "Should the hall be sold?" and the stamp "These minutes were approved on ______", on a later day, in a field or after the close. */
function isQuestionOrStamp(decision: Decision, context: DecisionContext): boolean {
  const { segmented, reading } = context.rules;
  const { folded, lexicon } = segmented;
  const { meetingDate } = reading.context;
  const { outcomes, closings } = decisionMatchers(lexicon);
  if (isFormal(decision) || votesOn(decision, undefined, context).some(({ end }) => end > decision.end)) return false;
  const isLabel = folded[decision.end] === ':';
  const words = sliceOf(folded, isLabel ? hull(spansIn(segmented.layout.blocks, decision)) : decision);
  if (words.endsWith('?')) return true;
  const stamped = findDates(words, lexicon.calendar).find(
    ({ iso, start }) => (iso && meetingDate && iso > meetingDate) || /^\p{L}{1,20}: $/u.test(words.slice(0, start)),
  );
  const lead = words.slice(0, stamped?.start);
  const isOfMinutes = hasPhrase(minutesWords(lexicon), lead);
  const isShort = wordCount(lead) <= maxStampWords && openingOf(outcomes, lead) !== null;
  const above = { start: itemAround(decision, context).start, end: decision.start };
  const isAfterClose =
    hasPhrase(closings, sliceOf(folded, above)) && segmented.layout.text[decision.start - 1] === '\n';
  const isStamp = stamped ? stamped.end >= words.length - 1 && (isOfMinutes || isShort) : isShort && isAfterClose;
  // The layout stage drops a ruled blank, which leaves the sentence unfinished.
  const hasBlank =
    /\.{8}/u.test(words) || lexicon.language.general.functionWords.includes(words.split(' ').at(-1) ?? '');
  return decision.proposed === 'adopted' && (isStamp || (isOfMinutes && hasBlank));
}

/** An extract is decided under its label, and not in the sections that present its case. */
export function caseIsNotDecided(
  decisions: readonly Decision[],
  { rules, isAdapted }: DecisionContext,
): readonly Decision[] {
  const { extract, items } = rules.segmented;
  const sections = extract && !isAdapted ? (items[0]?.sections ?? []) : [];
  const presented = sections.filter(({ role }) => !proceedings.includes(role)).map(({ body }) => body);
  return decisions.filter(({ end }) => !presented.some((body) => body.start < end && end <= body.end));
}

/** "ACTION: JA to put it on the July agenda" postpones nothing. */
export function taskIsNotDecided(decisions: readonly Decision[], context: DecisionContext): readonly Decision[] {
  const tasks = context.isAdapted ? [] : labelledTasks(context.rules.segmented).filter((task) => task.responsible);
  return decisions.filter(
    (decision, i) =>
      !tasks.some((task) => liesIn(decision, task)) || votesOn(decision, decisions[i + 1], context).length > 0,
  );
}
