// Maps running text that tells of another meeting.
//
//   Background
//   The Council began the trial on 28 January. Its minute reads:
//   "The motion was carried by 21 votes to 2. Bo Ek was absent."
import type { Region } from '#extractors/annotations/regions.ts';
import { hull, itemIndexAt, overlap, sameSpan, spansIn, united } from '#extractors/annotations/spans.ts';
import type { ItemSegment, SectionSegment } from '#extractors/outline/model.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { bodiesIn } from '#extractors/parse/history/heads.ts';
import { isUnderDatedLabel } from '#extractors/parse/history/history.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { bestValue, type Candidate } from '#extractors/tagger/decode/candidates.ts';
import { accepted } from '#extractors/tagger/decode/choice.ts';
import { listEntries } from '#extractors/tagger/features/lists.ts';
import { attributes } from '#extractors/tagger/labels.ts';
import { findDates } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { outside, type Span, sliceOf } from '#extractors/text/span.ts';
import { areOtherGrants, claimOf } from '../claims.ts';
import { isInRunOfDecisions } from './own-business.ts';
import type { Survey } from './survey.ts';
import { verdictTables } from './tables.ts';

/** Characters from the end of a decision to a name below it: room for a label. */
const labelReach = 40;
/** Characters before a quotation in which its source is named. */
const sourceReach = 300;
/** Characters from the name of a body in which the time of its decision is given. */
const verbReach = 80;
/** Characters before a date that opens a sentence: "At its meeting on". */
const openingReach = 30;

const year = /\b(?:19|20)\d{2}\b/u;

export function quotationRegions(survey: Survey): Region[] {
  const told = survey.outline.items.flatMap((item) => [
    ...quotedVotes(item.body, survey),
    ...item.sections.flatMap((section) => toldIn(section, item, survey)),
  ]);
  return united([...tagged(survey), ...told]).map((span) => ({ ...span, kind: 'quotation' }));
}

/** The network's earlier decisions with the absentees below them, unless it is surer of a decision of this meeting. */
function tagged(survey: Survey): Span[] {
  const absent = accepted(survey, 'attendee').filter(
    ({ values }) => bestValue(attributes.status.values, values.status).value !== 'present',
  );
  // The verdicts in one column are those of one meeting.
  const verdicts = verdictTables(survey).flatMap(({ rows }) => rows.map(({ verdict }) => verdict));
  return accepted(survey, 'earlierDecision').flatMap((earlier) => {
    if (isOfThisMeeting(earlier, survey) || verdicts.some((verdict) => sameSpan(verdict, earlier))) return [];
    const rivals = [...spansIn(survey.decisions, earlier), ...spansIn(survey.votes, earlier)];
    const below = { start: earlier.end, end: earlier.end + labelReach };
    const names = spansIn(survey.decisions, below).length > 0 ? [] : spansIn(absent, below);
    const surer = united(rivals.filter(({ network }) => network >= earlier.probability));
    return outside(hull([earlier, ...names]), surer, survey.outline.layout.text);
  });
}

/**
 * The network's earlier decision is one of this meeting if it has a sign of that, and no other time is named for it.
 * An undated label is no sign, because the decisions of others are quoted with theirs.
 */
function isOfThisMeeting(earlier: Candidate, survey: Survey): boolean {
  const { folded, lexicon, items } = survey.outline;
  // The date above a bare list makes it look like a history.
  if (survey.rules.segmented.bareList) return true;
  const item = items[itemIndexAt(survey.outline, earlier.start)];
  if (!item || hasPhrase(decisionMatchers(lexicon).announcing, sliceOf(folded, item.title))) return false;
  const { extract } = survey.outline;
  const isOfExtract =
    extract && earlier.start === item.sections.find(({ body }) => body.start >= extract.label.start)?.body.start;
  if (isOfExtract || isUnderDatedLabel(earlier, survey.outline, survey.meeting)) return true;
  if (isInRunOfDecisions(earlier, survey) && !isOfOtherTime(earlier, survey)) return true;
  if (isFirstOfTwoGrants(earlier, item, survey)) return true;
  const lead = leadOfOwnBody(earlier, item, survey) ?? leadOfResult(earlier, item, survey);
  return lead !== null && !isOfOtherTime(lead, survey) && !year.test(sliceOf(folded, lead));
}

/** The network takes a grant for the history of an equal one below it, even if that has another recipient or purpose. */
function isFirstOfTwoGrants(earlier: Span, { body, sections }: ItemSegment, survey: Survey): boolean {
  const own = claimOf(earlier, survey);
  if (own.cents === 0 || sections.some(({ heading }) => heading)) return false;
  const lead = { start: body.start, end: earlier.end };
  if (isOfOtherTime(lead, survey) || year.test(sliceOf(survey.outline.folded, lead))) return false;
  return spansIn(survey.decisions, { start: earlier.end, end: body.end })
    .map((each) => claimOf(each, survey))
    .some((other) => other.cents === own.cents && areOtherGrants(own, other));
}

/** "The council unanimously resolves to buy a plough.": the body that meets votes, and decides nothing else. */
function leadOfOwnBody(span: Span, { body }: ItemSegment, survey: Survey): Span | null {
  const { layout, folded, lexicon } = survey.outline;
  const [sentence, more] = spansIn(sentencesIn(layout.text, hull(spansIn(layout.blocks, span)), lexicon), span);
  if (!sentence || more || isDecidedOutside(sentence, body, survey)) return null;
  const words = sliceOf(folded, sentence);
  const at = Math.min(...survey.meeting.bodies.map((name) => words.indexOf(fold(name))).filter((index) => index >= 0));
  if (at === Infinity || !hasPhrase(voteMatchers(lexicon).majorities, words)) return null;
  return { start: sentence.start, end: Math.min(sentence.end, sentence.start + at + verbReach) };
}

/** No body is named for a tally, a list with a sure verdict, or a decision whose label ends with this meeting's date. */
function leadOfResult(earlier: Candidate, { heading: { start } }: ItemSegment, survey: Survey): Span | null {
  const { outline, meeting, candidates, decisions } = survey;
  const { layout, folded, lexicon } = outline;
  const date = findDates(folded.slice(start, earlier.start), lexicon.calendar).findLast(
    ({ iso, end }) => iso === meeting.meetingDate && layout.text[start + end] === '\n',
  );
  const isRead = candidates.some(
    ({ verdict }) =>
      verdict &&
      overlap(verdict, earlier) > 0 &&
      (verdict.vote ? verdict.vote.counts.yes !== null : date && verdict.rule === 'decision-label'),
  );
  // "2) A green roof: 4 votes. ADOPTED."
  const entries = spansIn(listEntries(outline), earlier).filter((entry) => entry.start > earlier.start);
  const hasVerdict = entries
    .flatMap((entry) => spansIn(decisions, entry))
    .some((each) => each.network >= earlier.probability && lacksSubject(sliceOf(folded, each), lexicon));
  const lead = { start: start + (date?.end ?? 0), end: earlier.end };
  return (isRead || hasVerdict) && bodiesIn(outline, lead).length === 0 ? lead : null;
}

/** The offset of the first date before the meeting's. */
function earlierDateIn({ start, end }: Span, { outline: { folded, lexicon }, meeting }: Survey): number | undefined {
  return findDates(folded.slice(start, end), lexicon.calendar).find(
    ({ iso }) => iso && iso < (meeting.meetingDate ?? ''),
  )?.start;
}

export function isOfOtherTime(span: Span, survey: Survey): boolean {
  const { folded, lexicon } = survey.outline;
  return (
    earlierDateIn(span, survey) !== undefined || hasPhrase(decisionMatchers(lexicon).otherTimes, sliceOf(folded, span))
  );
}

/** Minutes quote their own motions, but not their own votes. */
function quotedVotes(body: Span, survey: Survey): Span[] {
  const text = survey.outline.layout.text.slice(body.start, body.end);
  const marks = Array.from(text.matchAll(/["“”„«»]/gu), ({ index }) => index);
  return marks.flatMap((at, i) => {
    if (!/(?::\s|\n)$/u.test(text.slice(Math.max(0, at - 2), at))) return [];
    const quote = { start: body.start + at, end: body.start + (marks[i + 1] ?? at) + 1 };
    const lead = { start: Math.max(body.start, quote.start - sourceReach), end: quote.start };
    const isClosed = !/\p{L}/u.test(text.charAt(quote.end - body.start));
    const hasVote = spansIn(survey.votes, quote).some(({ start, end }) => start >= quote.start && end <= quote.end + 1);
    return isClosed && hasVote && isDecidedOutside(quote, body, survey) && isOfOtherTime(lead, survey) ? quote : [];
  });
}

function isDecidedOutside(span: Span, body: Span, { decisions }: Survey): boolean {
  return spansIn(decisions, body).some((each) => overlap(each, span) === 0);
}

/** From a sentence that names a body and an earlier time. The background is written beforehand, so more of it follows. */
function toldIn(section: SectionSegment, { sections, body }: ItemSegment, survey: Survey): Span[] {
  const { outline } = survey;
  const { layout, folded, lexicon } = outline;
  const at = sections.indexOf(section);
  const decision = sections.findIndex(({ role }) => role === 'decision');
  const isBackground = decision >= 0 && section.heading !== null && ['background', 'history'].includes(section.role);
  const isPrepared = isBackground && (decision < at || sections[at + 1]?.role === 'recommendation');
  const reports = (span: Span): boolean =>
    spansIn(survey.votes, span).length + spansIn(survey.decisions, span).length > 0;
  if (section.role === 'decision' || !reports(section.body)) return [];
  return spansIn(layout.blocks, section.body).flatMap((block, i, blocks) =>
    sentencesIn(layout.text, block, lexicon).flatMap((sentence) => {
      const date = earlierDateIn(sentence, survey) ?? Infinity;
      if (isBackground ? !isOfOtherTime(sentence, survey) : date > openingReach) return [];
      // The minutes of an earlier meeting are approved at this one.
      if (!isPrepared && hasPhrase(decisionMatchers(lexicon).papers, sliceOf(folded, sentence))) return [];
      const subject = isBackground ? sentence : { ...sentence, start: sentence.start + date };
      const leadsIn = layout.text[block.end - 1] === ':';
      const last = isPrepared && leadsIn ? section.body : (blocks[i + Number(leadsIn)] ?? block);
      const span = { start: sentence.start, end: Math.min(section.body.end, (isBackground ? last : sentence).end) };
      const isWhole = isPrepared || /[."”»]/u.test(layout.text.charAt(span.end - 1));
      const isTold = isWhole && reports(span) && isDecidedOutside(span, body, survey);
      return isTold && bodiesIn(outline, subject).length > 0 ? span : [];
    }),
  );
}
