// The signs that a passage is this meeting's own business, within text that is not.
import { ruleAnnotations } from '#extractors/annotations/merge.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { regionMatchers } from '#extractors/languages/matchers/regions.ts';
import type { ItemSegment } from '#extractors/outline/model.ts';
import { decisionMatchers, matchesExcept } from '#extractors/parse/decisions/matchers.ts';
import { bodiesIn } from '#extractors/parse/history/heads.ts';
import { isOtherBody } from '#extractors/parse/history/history.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { outside, overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Survey } from './survey.ts';

/** Each vote in a range, from the start of the decision that it settles. */
export function votedIn(range: Span, { votes, decisions }: Survey): Span[] {
  return spansIn(votes, range).map((vote) =>
    hull([vote, ...spansIn(decisions, { start: range.start, end: vote.end }).slice(-1)]),
  );
}

/** "Ek moved …", "It was resolved …" */
export function isOwnAct(folded: string, lexicon: Lexicon): boolean {
  const cues = [regionMatchers(lexicon).own, voteMatchers(lexicon).moving, decisionMatchers(lexicon).resolutions];
  return cues.some((each) => hasPhrase(each, folded));
}

/** "… was approved", unlike "… be approved". */
export function reportsDecision(folded: string, lexicon: Lexicon): boolean {
  const { formal } = decisionMatchers(lexicon);
  return matchesExcept(formal, voteMatchers(lexicon).wordings, folded, wordKeys(folded)).length > 0;
}

/** Characters at the start of a sentence in which a body is the one that decides. */
const subjectReach = 12;

/**
 * Below the name and date of its meeting, the only item of a file looks like the entry of a history. Its decisions are
 * the meeting's own if they follow its heading or a sure decision without a break, and no other body takes them.
 *
 *     9. Allotments
 *     The Board resolved to cut the hedge.       <- this one
 *     The Board resolved to paint the gate.
 */
export function isInRunOfDecisions(span: Span, { outline, rules, meeting, decisions }: Survey): boolean {
  const [item, another] = outline.items;
  if (!item || another || outline.kind === 'agenda' || meeting.meetingDate === null) return false;
  const sure = spansIn(decisions, item.body).filter((each) => !overlaps(each, span));
  const opening = { start: item.body.start, end: span.end };
  const body = bodiesIn(outline, span).find(({ start }) => start < span.start + subjectReach) ?? null;
  return (
    [opening, ...sure].some((each) => isAllDecided(hull([each, span]), rules)) &&
    !(body && isOtherBody({ body }, outline, meeting))
  );
}

/** The rules take every word of it for part of a decision. */
export function isAllDecided(range: Span, { annotations, segmented: { layout, folded } }: Survey['rules']): boolean {
  const ruled = spansIn(ruleAnnotations(annotations, 'decision'), range);
  return outside(range, ruled, layout.text).every((rest) => !/\p{L}{2}/u.test(sliceOf(folded, rest)));
}

export function isUnderDecisionLabel(span: Span, { sections }: ItemSegment): boolean {
  return sections.some(({ role, body }) => role === 'decision' && body.start < span.end && span.start < body.end);
}

/** Characters at the start of the minutes that name the body. */
const titleLength = 300;

/** The folded names of the meeting: its body, and its title above the attendance, where guests name other bodies. */
export function ownNames({ outline: { folded, head }, meeting, candidates }: Survey): string {
  const roll = candidates.find(({ role, probability }) => role === 'attendee' && probability > 0.5)?.start;
  const end = Math.min(titleLength, head.end || titleLength, roll ?? titleLength);
  return [folded.slice(0, end), ...meeting.bodies].join(' ').toLowerCase();
}
