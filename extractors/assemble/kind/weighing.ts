// Weighs the signs that a meeting was held against those of a paper, such as a notice or a report.
// It needs only a record's facts and text, so that the catalogue can add the file's name to the same weight.

import { hull } from '#extractors/annotations/spans.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import { decisionMatchers, matchesExcept } from '#extractors/parse/decisions/matchers.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { findDates } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, type PhraseMatcher, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import type { Decision, DocumentKind, MinutesRecord } from '#schemas/record.ts';
import { isCancelled } from './cancellation.ts';
import { lineSigns } from './line-signs.ts';
import { kindMatchers, type Title } from './matchers.ts';
import { headsSeveralMeetings, isOfMinutes, type Titled, titleOf, titlesIn, withoutAppendixLabel } from './title.ts';
import { minutesWeight, type Sign, weights } from './weights.ts';

export interface Weighed extends Pick<MinutesRecord, 'attendance' | 'items'> {
  readonly meeting: Pick<MinutesRecord['meeting'], 'date' | 'body'>;
  /** The canonical text, without what stands in the margins. */
  readonly body: string;
  readonly margins: string;
  readonly lexicon: Lexicon;
  /** Whether it is one meeting of a volume. */
  readonly isPart: boolean;
}

export interface Weighing {
  readonly kind: DocumentKind;
  readonly weight: number;
  readonly signs: readonly Sign[];
}

/** Characters at the top that may call a meeting, and at the end that may sign the document. */
const edgeLength = 1_500;
/** Characters of an opening sentence. */
const openingLength = 150;
/** Characters that are searched for reports of business. */
const searchedLength = 20_000;
/** Characters of the margins that hold the running headers of the first pages. */
const marginLength = 600;
/** Characters before a call in which it may be given to the next meeting. */
const nextReach = 60;
/** From this number, votes and reported decisions are no longer recalled in passing. */
const many = 3;
/** A long report recalls a decision now and then. Minutes have one in at most so many characters. */
const reportSpacing = 1_500;
/** An agenda may print a few resolutions in full, but on less than this share of its items. */
const draftShare = 0.3;
/** The least lines of text under the items of terse minutes, and of an agenda that may have been filled in. */
const minNotes = { terse: 2, filledIn: 20 } as const;
/** Words at the start of a decision that say whether it is only proposed: "Be it resolved". */
const entryWords = 3;
/** About when word processors replaced minute books. */
const firstModernYear = '1985';

/** Minutes that are typed below their notice are weighed without it. */
export function weighKind(document: Weighed): Weighing {
  const whole = weighed(document);
  const from = whole.kind === 'agenda' ? minutesBelowNotice(document) : undefined;
  if (from === undefined) return whole;
  const below = weighed({ ...document, body: '\n'.padStart(from) + document.body.slice(from) });
  return below.kind === 'minutes' && below.signs.includes('reported') ? below : whole;
}

/** The offset of a line that is titled as minutes of no other day, directly above items that start again. */
function minutesBelowNotice({ body, meeting, lexicon }: Weighed): number | undefined {
  const lines = /(?<=\n)(\p{Lu}.{2,110})(?=((?:\n.{1,300}){0,8}?)\n(?:\p{L}{2,8}\.? |§ ?)?1[.):]?\s)/gu;
  return body
    .slice(0, searchedLength)
    .matchAll(lines)
    .find(([, line = '', below = '']) => {
      const title = startsWithPhrase(kindMatchers(lexicon).titles, fold(line));
      const dates = findDates(fold(line + below), lexicon.calendar);
      return title && titlesIn(fold(line), lexicon).some(isOfMinutes) && dates.every(({ iso }) => iso === meeting.date);
    })?.index;
}

function weighed(document: Weighed): Weighing {
  const { body, margins, items, lexicon, isPart } = document;
  const lines = lineSigns(body.slice(0, searchedLength), items, lexicon);
  const entries = listedDecisions(items);
  const frame = withShortEntries(body, entries);
  const content: Shown = {
    ...factSigns(document),
    ...wordSigns(document, frame),
    decisionList: entries.length > 0,
    notes: lines.notes >= minNotes.terse,
    manyNotes: lines.notes >= minNotes.filledIn,
    sentences: lines.hasSentences,
    tasks: lines.hasTasks,
  };
  const printed = ownTitle(frame, margins.slice(0, marginLength), content, lexicon);
  const isLetter = lines.isLetter && !content.attendance && !content.labelledDecisions && !isPart;
  // Under the heading of their meeting, minutes may greet their readers too. A letter about a meeting has one matter.
  const hasMatters = content.manyDecisions || items.length > 1;
  const mayGreet = printed.opensWithMeeting || (printed.hasMeetingHeading && hasMatters);
  const titled = withImpliedTitle(printed, lines.hasMinutesLabels, isLetter && !content.summons && !mayGreet);
  const held = { isAttended: Boolean(content.attendance || content.reported), hasNotes: Boolean(content.notes) };
  const cancelled = !isPart && !content.proceedings && isCancelled(body, items, held, lexicon);
  const shown: Shown = { ...content, ...titleSigns(titled, content, document), cancelled };
  const signs = (Object.keys(weights) as Sign[]).filter((sign) => shown[sign]);
  const weight = signs.reduce((sum, sign) => sum + weights[sign], 0);
  const { title } = titled;
  if (weight >= minutesWeight) return { kind: title === 'decision-list' ? title : 'minutes', weight, signs };
  const isAgenda = title === 'agenda' || title === 'notice' || (title === null && (shown.summons || shown.tasks));
  return { kind: isAgenda ? 'agenda' : 'other', weight, signs };
}

/** The decisions that are their items' titles, if many of the items are such. */
function listedDecisions(items: Weighed['items']): Span[] {
  const entries = items.flatMap(({ evidence: [title], decisions: [first] }) =>
    title && first?.evidence.some((each) => overlaps(each, title)) ? hull(first.evidence) : [],
  );
  return entries.length >= draftShare * items.filter(({ level }) => level === 1).length ? entries : [];
}

/** A decision on the budget is no title, and one on the next meeting no summons. Its first words still show a draft. */
function withShortEntries(body: string, entries: readonly Span[]): string {
  const parts = entries.map(({ start, end }, i) => {
    const opening =
      body
        .slice(start, end)
        .match(/\p{L}{1,40}/gu)
        ?.slice(0, entryWords) ?? [];
    return `${body.slice(entries[i - 1]?.end ?? 0, start)}${opening.join(' ')} etc.`;
  });
  return parts.join('') + body.slice(entries.at(-1)?.end ?? 0);
}

/** The decisions of a meeting are its minutes, even if they were once attached to something and still say "Appendix 1". */
function ownTitle(body: string, margins: string, content: Shown, lexicon: Lexicon): Titled {
  const titled = titleOf(body, margins, lexicon);
  const isTaken = content.decisionList || (content.manyDecisions && content.stated && content.reported);
  if (titled.title !== 'other' || !isTaken || content.drafts || content.summons) return titled;
  const below = titleOf(withoutAppendixLabel(body, lexicon) ?? body, margins, lexicon);
  // In an undivided list of several meetings, all decisions would get the first date.
  const isOfOneMeeting = below.hasMeetingHeading && !headsSeveralMeetings(body.slice(0, searchedLength), lexicon);
  return below.title === null && isOfOneMeeting ? below : titled;
}

/** Labels such as "Minutes:" overrule the title of an agenda, and a letter needs no title to be a paper. */
function withImpliedTitle(titled: Titled, hasMinutesLabels: boolean, isLetter: boolean): Titled {
  if (hasMinutesLabels && !isOfMinutes(titled.title) && titled.title !== 'other')
    return { ...titled, title: 'minutes' };
  return isLetter && titled.title === null ? { ...titled, title: 'other', namesMeeting: false } : titled;
}

/**
 * These have no weight of their own. A decision is `stated` if it is worded as taken, and `inProse` if most stand within
 * sentences. A draft may do so too.
 */
type Condition = 'stated' | 'inProse' | 'notes' | 'manyNotes' | 'sentences' | 'absentees';
type Shown = Partial<Record<Sign | Condition, boolean | undefined>>;

/** Minutes are written over their notice or agenda, and an extract is titled with its matter. */
function mayHeadMinutes(titled: Titled, content: Shown, isPart: boolean): boolean {
  const isWorded = content.stated || (content.inProse && content.manyDecisions);
  const isProposed = content.drafts || content.summons;
  const isTold = content.decisions && (content.reported || (isWorded && !isProposed));
  const isAttended = content.attendance && titled.hasPresenceLabel;
  const isYearlyPaper = titled.isYearly && !titled.hasMeetingHeading && (titled.mayBeLetterhead || titled.hasSections);
  const isBelowMeeting = titled.namesMeeting && titled.hasFigures && !isYearlyPaper;
  const byTitle: Partial<Record<Title, boolean | undefined>> = {
    agenda: content.muchReported || content.votes || isTold || (isAttended && content.notes && !isProposed),
    notice: isAttended && content.reported && !isProposed,
    other: isBelowMeeting || isPart || content.labelledDecisions || isAttended,
  };
  return titled.title !== null && Boolean(byTitle[titled.title]);
}

function titleSigns(titled: Titled, content: Shown, { meeting, isPart, items }: Weighed): Shown {
  const { title, namesMeeting, hasMeetingHeading } = titled;
  const isCall = title === 'agenda' || title === 'notice';
  const isHeading = mayHeadMinutes(titled, content, isPart);
  const isPaper = title === 'other' && !isHeading;
  // A report names its officers, and says somewhere who attended an event.
  const attendance = content.attendance && (!isPaper || content.absentees);
  // Minutes quote proposals and letters too, so these only add to a title or to a lack of business.
  const mayQuote = !isCall && (attendance || (title === null && content.decisions));
  const isPlain = !content.summons && !content.letter && !content.drafts && !content.tasks;
  // "Board meeting, 12 March" stands above "Treasurer's report", which is then only the first item.
  const isFirstItem = hasMeetingHeading && isPlain && items.length > 1;
  const isUntitled = title === null && isFirstItem;
  const isBareList = title === 'agenda' && !content.notes && !content.decisions && !content.reported;
  return {
    minutesTitle: isOfMinutes(title),
    noticeTitle: title === 'notice' && !isHeading,
    agendaTitle: title === 'agenda' && !isHeading,
    paperTitle: isPaper,
    yearlyTitle: isPaper && titled.isYearly,
    paperHeading: isHeading && !(title === 'agenda' && content.inProse),
    meetingHead: namesMeeting && meeting.date !== null && (title !== 'other' || isPart || isFirstItem),
    heldOpening: content.heldOpening && content.noBusiness && title === null && !content.summons && !content.letter,
    meetingNotes: isUntitled && content.notes && content.sentences && content.noBusiness && !content.heldOpening,
    annotatedAgenda: content.manyNotes && (isUntitled || (title === 'agenda' && isPlain)),
    decisionList: content.decisionList && hasMeetingHeading && title === null,
    attendance,
    noBusiness: content.noBusiness || (isBareList && !content.absentees && !isPart),
    entry: content.entry && (!isCall || content.decisions),
    names: content.names && (title === null ? content.decisions || content.reported : isHeading),
    oneName: content.oneName && title === null && !content.letter && !content.summons,
    manyDecisions: content.manyDecisions && (title === null || isHeading),
    tasks: content.tasks && !isOfMinutes(title) && !attendance && !content.reported && !content.labelledDecisions,
    drafts: content.drafts && !content.labelledDecisions && !isPart && !mayQuote,
    letter: content.letter && !mayQuote,
    summons: content.summons && !(mayQuote && (attendance || content.reported || content.votes)),
  };
}

function factSigns({ meeting: { date }, attendance, items, isPart, body, lexicon }: Weighed): Shown {
  const votes = items.flatMap((item) => item.votes).length;
  const decisions = items.flatMap((item) => item.decisions).length;
  const isDecided = decisions > 0;
  const labelled = items.filter(({ sections }) =>
    sections.some(({ role, text }) => role === 'decision' && /\p{L}{2}/u.test(text)),
  );
  const topItems = items.filter(({ level }) => level === 1).length;
  const isListed = attendance.length > 1;
  const hasAbsentees = attendance.some(({ status }) => status === 'absent' || status === 'excused');
  const isAttended =
    isListed && (hasAbsentees || hasPhrase(kindMatchers(lexicon).presence, fold(body.slice(0, searchedLength))));
  const isInProse = ({ evidence: [first] }: Decision): boolean =>
    first !== undefined && /[\p{L},] $/u.test(body.slice(Math.max(0, first.start - 2), first.start));
  const isOld = date !== null && date < firstModernYear;
  return {
    attendance: isAttended,
    absentees: hasAbsentees,
    names: isListed && !isAttended,
    oneName: attendance.length === 1 && isDecided,
    votes: votes > 0 && isDecided,
    manyVotes: votes >= many && isDecided,
    decisions: isDecided,
    inProse: 2 * items.flatMap((item) => item.decisions).filter(isInProse).length > decisions,
    stated: items.some((item) => item.decisions.some(({ text }) => isStated(fold(text), lexicon))),
    manyDecisions: decisions > 1 && decisions >= draftShare * topItems,
    noBusiness: !isDecided && !isAttended && !isPart,
    labelledDecisions: labelled.length > 0 && labelled.length >= draftShare * topItems,
    entry: isPart ? isDecided || date !== null : isOld && isDecided,
  };
}

/** "The plan is approved", unlike an agenda's "Approve the plan". */
function isStated(folded: string, lexicon: Lexicon): boolean {
  const { formal, soft, bare } = decisionMatchers(lexicon);
  const [{ wordings }, keys] = [voteMatchers(lexicon), wordKeys(folded)];
  return [formal, soft, bare].some((each) => matchesExcept(each, wordings, folded, keys).length > 0);
}

function wordSigns({ meeting, body, lexicon }: Weighed, frame: string): Shown {
  const matchers = kindMatchers(lexicon);
  const searched = fold(body.slice(0, searchedLength));
  const [top, end] = [searched.slice(0, edgeLength), fold(body.slice(-edgeLength))];
  const isAtEdge = (matcher: PhraseMatcher<true>): boolean => hasPhrase(matcher, top) || hasPhrase(matcher, end);
  const reports = new Set(findPhrases(matchers.reported, searched).map((match) => match.end)).size;
  const opening = top.slice(0, openingLength);
  const framing = frame === body ? searched : fold(frame.slice(0, searchedLength));
  const isOfNextMeeting = (call: Span): boolean =>
    hasPhrase(meetingMatchers(lexicon).next, framing.slice(Math.max(0, call.start - nextReach), call.end));
  return {
    heldOpening:
      meeting.body !== null &&
      hasPhrase(meetingMatchers(lexicon).held, opening) &&
      hasPhrase(matchers.meetings, opening) &&
      !findPhrases(matchers.titles, opening).some(({ meaning }) => isOfMinutes(meaning)),
    proceedings: isAtEdge(matchers.proceedings),
    signatures: isAtEdge(matchers.signatures),
    reported: reports > 0 && 2 * reports * reportSpacing >= searched.length,
    muchReported: reports >= many && reports * reportSpacing >= searched.length,
    summons: !findPhrases(matchers.summons, framing.slice(0, edgeLength)).every(isOfNextMeeting),
    letter: isAtEdge(matchers.letters),
    drafts: reports < many && hasPhrase(matchers.drafts, framing),
  };
}
