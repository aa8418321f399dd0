// Finds what a document calls itself.
//
//   Harbour Board
//   Notice of the annual meeting        ← the title
//   1. Minutes of the last meeting      ← an item, which only mentions minutes
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { findDates } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import { withoutLetterSpacing } from '#extractors/text/normalisation.ts';
import {
  findPhrases,
  hasPhrase,
  type PhraseMatch,
  startsWithPhrase,
  wholeIn,
} from '#extractors/text/phrases/matcher.ts';
import { overlaps } from '#extractors/text/span.ts';
import { kindMatchers, type Title } from './matchers.ts';

/** Lines that may hold the title. A letterhead and an address can fill most of them. */
const headLines = 25;
/** Lower down, a word such as "Budget" heads a section. */
const paperTitleLines = 8;
/** Characters of a line that is no paragraph. */
const titleLength = 140;
/** Characters of a meeting's heading. A longer line that names a meeting and a date is text. */
const headingLength = 110;
/** Characters before the word that makes a line the title of a paper. Further in, the line only mentions one. */
const titleLead = 50;
/** Lines at the top on which a number may be the meeting's: "12. Sitzung". */
const unnumberedLines = 2;
/** A clerk who writes minutes over the notice may leave its title so many lines above the new one. */
const leftoverLines = 2;
/** Lines at the top that may label a document as an appendix. */
const labelLines = 3;

const itemMark =
  /^(?:[•●▪–-]|\* |§ ?\d|\(?(?:\d{1,3}(?:\.\d{1,2}){0,3}|[a-z]|[ivx]{2,4})[.)]\s|\d{1,2}(?:\.\d{1,2}){0,3}\t)/u;
/** "Annual report 2023" and "Budget 2024/25", but no date. */
const onlyYear = /^\D{1,140}(?:19|20)\d\d(?:[/–-]\d{2,4})?\D{0,140}$/u;

export interface Titled {
  readonly title: Title | null;
  /** Whether a line above the title of a paper, or else any line at the top, names a meeting or a body. */
  readonly namesMeeting: boolean;
  /** Whether those lines may hold a date. */
  readonly hasFigures: boolean;
  /** Whether one of those lines is a heading such as "Board meeting", with a date on it or on the next. */
  readonly hasMeetingHeading: boolean;
  /** Whether that heading is the first line, with no letterhead or sender above it. */
  readonly opensWithMeeting: boolean;
  /** Whether those lines have neither a date nor a word for a meeting. */
  readonly mayBeLetterhead: boolean;
  /** Whether the title of a paper names a year. */
  readonly isYearly: boolean;
  /** Whether another heading follows the title of a paper at once, where an item of minutes would have its text. */
  readonly hasSections: boolean;
  /** Whether a line or a sentence at the top opens with words such as "Board members present:". */
  readonly hasPresenceLabel: boolean;
}

interface Found {
  readonly title: Title;
  /** The index of its line. */
  readonly at: number;
}

export const isOfMinutes = (title: Title | null): boolean => title === 'minutes' || title === 'decision-list';

const isSentence = (text: string): boolean =>
  text.length > titleLength || /\p{L}{3}[.!?]$|(?:\s\S{1,30}){7}:$/u.test(text);

/** Up to four words, after any number. */
const isHeading = (text: string): boolean => /^(?:\d{1,2}[.)]?\s)?\p{L}{1,30}(?: \p{L}{1,30}){0,3}$/u.test(text);

/** `margins` holds the running headers. */
export function titleOf(body: string, margins: string, lexicon: Lexicon): Titled {
  const { meetings, sittings, notes, presence } = kindMatchers(lexicon);
  const top = linesOf(body);
  const lines = headOf(top, lexicon);
  const found = lines.flatMap((line, at) => titlesIn(line, lexicon).map((title): Found => ({ title, at })));
  const paper = paperTitle(found, lines, lexicon);
  const running = paper?.title === 'notice' ? [] : linesOf(margins).flatMap((line) => titlesIn(line, lexicon));
  const isNotes = !paper && wholeIn(notes, lines[0] ?? '') !== null && hasDate(lines[1]?.slice(0, titleLead), lexicon);
  const minutes =
    minutesTitle(found, paper, top, lexicon) ?? running.find(isOfMinutes) ?? (isNotes ? 'minutes' : undefined);
  const above = lines.slice(0, paper && !minutes ? paper.at : paperTitleLines);
  return {
    title: minutes ?? paper?.title ?? null,
    namesMeeting: above.some((line) => hasPhrase(meetings, line.slice(0, titleLength))),
    hasFigures: above.some((line) => /\d\d/u.test(line)),
    hasMeetingHeading: headsMeeting(above, lexicon),
    opensWithMeeting: headsMeeting(above.slice(0, 1), lexicon),
    mayBeLetterhead: !above.some((line) => hasPhrase(sittings, line.slice(0, titleLength)) || hasDate(line, lexicon)),
    isYearly: paper?.title === 'other' && onlyYear.test(lines[paper.at] ?? ''),
    hasSections: paper !== undefined && isHeading(top[paper.at + 1] ?? ''),
    hasPresenceLabel: top.some(
      (line) => startsWithPhrase(presence, line) || hasPhrase(presence, /(?:^|\. )[^:]{1,50}:/u.exec(line)?.[0] ?? ''),
    ),
  };
}

/** The text without "Appendix 1" at the start of one of its first lines. Undefined if it has no such label. */
export function withoutAppendixLabel(body: string, lexicon: Lexicon): string | undefined {
  const lines = body.split('\n', headLines);
  const labelIn = (line: string): number => {
    const noun = startsWithPhrase(kindMatchers(lexicon).appendices, fold(line))?.end ?? 0;
    return (
      noun && noun + (/^ ?(?:\d{1,3}[a-z]?|[A-Z]|[IVX]{2,4})?\b[\s.:,–-]{0,3}/u.exec(line.slice(noun))?.[0].length ?? 0)
    );
  };
  const at = lines.slice(0, labelLines).findIndex(labelIn);
  const line = lines[at];
  return line === undefined ? undefined : lines.with(at, line.slice(labelIn(line))).join('\n');
}

/** A date in a sentence does not count. */
export const hasDate = (line: string | undefined, { calendar }: Lexicon): boolean =>
  line !== undefined && !isSentence(line) && findDates(line, calendar).length > 0;

function headsMeeting(lines: readonly string[], lexicon: Lexicon): boolean {
  return lines.some(
    (line, at) =>
      line.length <= headingLength &&
      !isSentence(line) &&
      hasPhrase(kindMatchers(lexicon).sittings, line) &&
      (hasDate(line, lexicon) || hasDate(lines[at + 1], lexicon)),
  );
}

/** Whether the heading of a meeting recurs with another date: "Board meeting 1, 24 January", "Board meeting 2, 7 March". */
export function headsSeveralMeetings(body: string, lexicon: Lexicon): boolean {
  const headings = body
    .split('\n')
    .map(fold)
    .filter((line) => headsMeeting([line], lexicon));
  const daysIn = (lines: readonly string[]): number =>
    new Set(lines.map((line) => findDates(line, lexicon.calendar)[0]?.iso)).size;
  return Map.groupBy(headings, (line) => line.split(/\d/u, 1)[0])
    .values()
    .some((lines) => daysIn(lines) > 1);
}

/** It stands above the attendees. Only a notice's may follow a paragraph. */
function paperTitle(found: readonly Found[], lines: readonly string[], lexicon: Lexicon): Found | undefined {
  const { presence, meetings, titles } = kindMatchers(lexicon);
  const lineOf = (test: (line: string) => unknown): number => {
    const at = lines.findIndex(test);
    return at < 0 ? lines.length : at;
  };
  const people = lineOf((line) => startsWithPhrase(presence, line));
  const prose = lineOf((line) => line.length > titleLength);
  // Below the heading of a meeting, "Invitation from the tennis club" is an item.
  const isItem = ({ title, at }: Found, line = lines[at] ?? ''): boolean =>
    title === 'notice' &&
    !hasPhrase(meetings, line) &&
    !wholeIn(titles, line) &&
    headsMeeting(lines.slice(0, at), lexicon);
  const first = (title: Title, end: number): Found | undefined =>
    found.find((each) => each.title === title && each.at < Math.min(people, end) && !isItem(each));
  const [agenda, other] = [first('agenda', headLines), first('other', Math.min(prose, paperTitleLines))];
  return (
    first('notice', headLines) ??
    (other && other.at < (agenda?.at ?? headLines) - leftoverLines ? other : (agenda ?? other))
  );
}

/**
 * Below "Agenda", a line such as "Minutes" is an item without a number. In the text of a newsletter or of standing
 * orders it heads a section, unless it has a date on it or below it.
 */
function minutesTitle(
  found: readonly Found[],
  paper: Found | undefined,
  lines: readonly string[],
  lexicon: Lexicon,
): Title | undefined {
  const notice = paper?.title === 'notice' ? paper.at : undefined;
  const agenda = found.find(({ title, at }) => title === 'agenda' && at !== notice)?.at ?? headLines;
  const last = Math.min(agenda, (notice ?? headLines) + leftoverLines);
  const isSection = (at: number): boolean =>
    paper?.title === 'other' &&
    lines.slice(paper.at, at + 1).some(isSentence) &&
    !/\d\d/u.test(lines[at] ?? '') &&
    !hasDate(lines[at + 1], lexicon);
  const titles = found
    .filter(({ title, at }) => isOfMinutes(title) && at <= last && !isSection(at))
    .map(({ title }) => title);
  return titles.includes('decision-list') ? 'decision-list' : titles[0];
}

/** Folded, but with the tabs between cells. */
const linesOf = (text: string): string[] =>
  text.split('\n', headLines).map((line) => withoutLetterSpacing(line.split('\t').map(fold).join('\t')));

/** The lines above the items "1.", "§ 1" or "Item 1:", if a second follows. Other items are emptied. */
function headOf(lines: readonly string[], lexicon: Lexicon): string[] {
  const markOf = (line: string, number: number): string | undefined =>
    new RegExp(`^((?:§ ?|\\p{L}{2,8} )?)${number}[.):]?\\s`, 'u').exec(line)?.[1];
  const first = lines.findIndex((line, at) => {
    const mark = markOf(line, 1);
    if (mark === undefined || at === 0) return false;
    const isOfMeeting = at < unnumberedLines && hasPhrase(kindMatchers(lexicon).meetings, line);
    // "Ward 1" and "Page 1" may stand above the title.
    const isTitle = (later: string): boolean => !later.startsWith(mark) && titlesIn(later, lexicon).some(isOfMinutes);
    if (isOfMeeting || (/\p{L}/u.test(mark) && lines.slice(at).some(isTitle))) return false;
    return lines.slice(at).some((later) => markOf(later, 2) === mark);
  });
  const head = first >= 0 ? lines.slice(0, first) : lines;
  return head.map((line, at) => (at >= unnumberedLines && itemMark.test(line) ? '' : line));
}

/** `line` is folded. In printed order. Each cell of a row is read by itself. */
export function titlesIn(line: string, lexicon: Lexicon): Title[] {
  const { titles, business, tasks, meetings } = kindMatchers(lexicon);
  return line.split('\t').flatMap((cell) => {
    const text = cell.slice(0, titleLength);
    const isText = isSentence(cell);
    const matches = findPhrases(titles, text).filter(({ start }) => !isText || start === 0);
    if (matches.length === 0) return [];
    const isTitle = (match: PhraseMatch<Title>): boolean => {
      const [own, rest] = [text.slice(match.start, match.end), text.slice(match.end)];
      // "Budget Committee" is a body, also where a language writes it as one word.
      if (match.meaning === 'other')
        return !isText && match.start <= titleLead && !startsWithPhrase(meetings, rest) && !wholeIn(meetings, own);
      // In some languages, a financial report has the word for minutes in its name.
      const isWithin = matches.some(
        (other) =>
          other.meaning === 'other' &&
          overlaps(other, match) &&
          (other.start < match.start || (other.start === match.start && other.end > match.end)),
      );
      if (isWithin || hasPhrase(business, text) || startsWithPhrase(tasks, text)) return false;
      // "Notice sent: 5 March" is a field in the header of minutes.
      const isField = match.start > 0 && /^ ?: ?\d/u.test(rest);
      return isOfMinutes(match.meaning) || (match.start <= titleLead && !isField);
    };
    return matches
      .filter(isTitle)
      .sort((one, other) => one.start - other.start)
      .map(({ meaning }) => meaning);
  });
}
