// Selects the parts of an item that may contain decisions, labelled or not.

import type { ItemSegment, SectionSegment, Segmented } from '#extractors/outline/model.ts';
import { itemWithout } from '#extractors/outline/sections/sections.ts';
import type { FactContext } from '#extractors/parse/context.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import { historyIn } from '#extractors/parse/history/history.ts';
import { ownRecommendation } from '#extractors/parse/statements/own-recommendations.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { findDates } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { overlaps } from '#extractors/text/span.ts';
import { belowRecommendation } from './below-recommendations.ts';

export interface Zones {
  readonly labelled: readonly SectionSegment[];
  /** Text before or without labels, and discussions. */
  readonly open: readonly Span[];
  /** Other sections: the last of them may run on into the vote that closes the item. */
  readonly closed: readonly Span[];
  /** Below a list of attachments, which may run on into the sentence that decides. */
  readonly attached: readonly Span[];
  /** Text of sections headed as votes; where it decides nothing, it reports the vote on a decision beside it. */
  readonly voting: readonly Span[];
  /** Text of sections headed as discussion or otherwise: beside a decision label it may report the vote. */
  readonly discussed: readonly Span[];
}

/** Roles of sections in which a decision may be stated without being labelled. */
const openRoles: ReadonlySet<SectionSegment['role']> = new Set(['discussion', 'other', 'dissent']);

/** Roles of columns without labels of their own in which nothing is decided. */
const silentRoles: ReadonlySet<SectionSegment['role']> = new Set(['attachments', 'next-steps', 'background']);

/** Roles of sections after which a vote may be printed without a label of its own. */
const runOnRoles: ReadonlySet<SectionSegment['role']> = new Set([
  'recommendation',
  'proposal',
  'background',
  'finance',
  'legal',
  'consultation',
  'next-steps',
]);

/** Given an item, returns where its decisions may be. */
export function zonesOf(item: ItemSegment, segmented: Segmented, context: FactContext): Zones {
  const history = historyIn(item, segmented, context).filter(({ isCertain }) => isCertain);
  const all = itemWithout(item, history, segmented.layout.text).sections;
  const sections = belowAbsentees(all, context);
  const decisive = sections.filter((section) => section.role === 'decision');
  const ours = ofThisMeeting(decisive, segmented, context);
  const recommended = recommendedHere(sections, ours, segmented, context);
  const runsOn = (section: SectionSegment) =>
    isResolution(section, segmented) || votesOnMotion(section, all, segmented);
  const labelled = [...ours.filter((section) => !runsOn(section)), ...recommended].toSorted(
    (a, b) => a.body.start - b.body.start,
  );
  const running = ours.filter(runsOn).map(withHeading);
  const open = sections
    .filter((section) => (section.heading === null && !silentRoles.has(section.role)) || openRoles.has(section.role))
    .map((section) => section.body);
  const below = sections
    .filter((section) => !recommended.includes(section))
    .flatMap((section) => belowRecommendation(section, segmented));
  const closed = sections
    .filter((section) => section.heading !== null && runOnRoles.has(section.role) && !recommended.includes(section))
    .map(({ body }) => ({ ...body, end: below.find(({ end }) => end === body.end)?.start ?? body.end }));
  const attached = sections.filter((section) => section.role === 'attachments').map((section) => section.body);
  const voting = sections.filter((section) => isVoting(section, segmented)).map((section) => section.body);
  const discussed = sections
    .filter(({ role, heading }) => heading !== null && (role === 'discussion' || role === 'other'))
    .filter((section) => !isVoting(section, segmented))
    .map((section) => section.body);
  return {
    ...{ labelled, open: joined([...sentenceTitle(item, segmented), ...open, ...below, ...running]) },
    ...{ closed, attached, voting, discussed },
  };
}

/**
 * A line of absentees between a decision label and its text does not start a new section:
 *
 *     PLANNING COMMITTEE 14 SEPTEMBER 2011   /   Absent: Ek, Holm   /   Approved. The grant is paid in May.
 */
function belowAbsentees(sections: readonly SectionSegment[], context: FactContext): SectionSegment[] {
  const isBare = (section: SectionSegment | undefined) =>
    section?.role === 'decision' && section.heading !== null && section.body.end <= section.body.start;
  const absentees = ({ heading }: SectionSegment) =>
    heading !== null && context.attendanceStatements.some((span) => overlaps(span, heading));
  return sections.flatMap((section, i) => {
    const next = sections[i + 1];
    if (isBare(sections[i - 1]) && absentees(section)) return [];
    if (!next?.heading || !isBare(section) || !absentees(next)) return [section];
    return [{ ...section, body: { start: next.heading.start, end: next.body.end } }];
  });
}

/** This body's recommendations to another. If the item also has a decision, the label must name both bodies. */
function recommendedHere(
  sections: readonly SectionSegment[],
  decisive: readonly SectionSegment[],
  segmented: Segmented,
  context: FactContext,
): SectionSegment[] {
  const decided = decisive.some(({ body }) => body.end > body.start);
  return sections.filter((section) => {
    if (section.body.end <= section.body.start) return false;
    const whose = ownRecommendation(section, segmented, context);
    return whose === 'addressed' || (whose === 'own' && !decided);
  });
}

/** "Votering:", "Abstimmungsergebnis:". */
function isVoting({ role, heading }: SectionSegment, { folded, lexicon }: Segmented): boolean {
  if (heading === null || role === 'decision') return false;
  return hasPhrase(voteMatchers(lexicon).headings, folded.slice(heading.start, heading.end));
}

function withHeading(section: SectionSegment): Span {
  return {
    start: section.heading?.start ?? section.body.start,
    end: Math.max(section.body.end, section.heading?.end ?? 0),
  };
}

/** "RESOLVED that …": the label is the beginning of the decision; "RESOLVED:" is a label only. */
function isResolution(section: SectionSegment, { folded, lexicon }: Segmented): boolean {
  if (!section.heading) return false;
  const heading = folded.slice(section.heading.start, section.heading.end).replace(/[\s:.]{1,4}$/u, '');
  return heading.split(' ').length > 2 && hasPhrase(decisionMatchers(lexicon).resolutions, heading);
}

/**
 * "Moved by Ek, seconded by Holm" / "To buy the pump." / "VOTE:": this label introduces the vote on the
 * motion above.
 */
function votesOnMotion(
  section: SectionSegment,
  sections: readonly SectionSegment[],
  { folded, lexicon }: Segmented,
): boolean {
  const { heading } = section;
  const above = sections[sections.indexOf(section) - 1];
  if (!heading || !above) return false;
  const { headings, motions, seconderAfter } = voteMatchers(lexicon);
  const label = folded.slice(heading.start, heading.end).replace(/[\s:.]{1,4}$/u, '');
  const isMoved = (matcher: typeof motions) => hasPhrase(matcher, folded.slice(above.body.start, above.body.end));
  return wholeIn(headings, label) !== null && [motions, seconderAfter].some(isMoved);
}

/** Merges adjacent spans, so that a motion and its resolution are read together. */
function joined(spans: readonly Span[]): Span[] {
  const sorted = spans.filter((span) => span.end > span.start).toSorted((a, b) => a.start - b.start);
  const out: Span[] = [];
  for (const span of sorted) {
    const last = out.at(-1);
    if (last && span.start - last.end <= 3)
      out[out.length - 1] = { start: last.start, end: Math.max(last.end, span.end) };
    else out.push(span);
  }
  return out;
}

/**
 * An item without a heading: the title is its deciding sentence, or begins it; after a number it ends with a
 * full stop or has nothing below it: "2. The minutes of the last meeting were approved."
 */
function sentenceTitle(item: Omit<ItemSegment, 'sections'>, { folded, lexicon }: Segmented): Span[] {
  if (item.body.start <= item.title.start) return [];
  const alone = item.body.end <= item.body.start;
  const title = folded.slice(item.title.start, item.title.end);
  if (title.split(' ').length < t.titleWords) return [];
  const isSentence = item.number === null || title.endsWith('.') || alone;
  const deciding = isSentence && hasPhrase(decisionMatchers(lexicon).formal, title);
  return deciding || hasPhrase(voteMatchers(lexicon).motions, title) ? [item.title] : [];
}

/** Blocks of earlier meetings and other bodies are dropped where another block names this meeting's day or body. */
function ofThisMeeting(
  sections: readonly SectionSegment[],
  segmented: Segmented,
  context: FactContext,
): SectionSegment[] {
  const marks = sections.map((section) => markOf(section, segmented, context));
  const named = marks.includes('ours');
  // "Decision of the management team" above "Decision of the Board, 24 March"
  const isOtherBody = ({ heading }: SectionSegment, i: number): boolean =>
    heading !== null &&
    marks.includes('ours', i) &&
    /^\p{L}{4,20} \p{L}{1,3} \p{L}{4}/u.test(segmented.folded.slice(heading.start, heading.end));
  return sections.filter(
    (section, i) =>
      marks[i] === 'ours' ||
      (marks[i] === 'unmarked' && !isOtherBody(section, i)) ||
      (marks[i] === 'unknown' && !named),
  );
}

type Mark = 'ours' | 'other' | 'unknown' | 'unmarked';

function markOf(section: SectionSegment, segmented: Segmented, context: FactContext): Mark {
  const { folded, lexicon, items } = segmented;
  if (!section.heading || isResolution(section, segmented)) return 'unmarked';
  // A label may repeat the item's title, whose dates say nothing about the meeting.
  const title = items.find(({ sections }) => sections.includes(section))?.title ?? { start: 0, end: 0 };
  const heading = folded
    .slice(section.heading.start, section.heading.end)
    .replace(folded.slice(title.start, title.end), '');
  const days = findDates(heading, lexicon.calendar).flatMap((date) => date.iso ?? []);
  if (days.length && context.meetingDate) return days.includes(context.meetingDate) ? 'ours' : 'other';
  if (context.bodies.some((body) => heading.includes(fold(body)))) return 'ours';
  return days.length ? 'unknown' : 'unmarked';
}
