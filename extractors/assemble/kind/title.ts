// Finds what a document calls itself.
//
//   Harbour Board
//   Notice of the annual meeting        ← the title
//   1. Minutes of the last meeting      ← an item, which only mentions minutes
import type { Lexicon } from '../../languages/lexicon.ts';
import { fold } from '../../text/folding.ts';
import { findPhrases, hasPhrase, type PhraseMatch, startsWithPhrase } from '../../text/phrases/matcher.ts';
import { overlaps } from '../../text/span.ts';
import { kindMatchers, type Title } from './matchers.ts';

/** Lines that may hold the title. A letterhead and an address can fill most of them. */
const headLines = 25;
/** Lower down, a word such as "Budget" heads a section. */
const paperTitleLines = 8;
/** Characters of a line that is no paragraph. */
const titleLength = 140;
/** Characters before the word that makes a line the title of a paper. Further in, the line only mentions one. */
const titleLead = 50;
/** Lines at the top on which a number may be the meeting's: "12. Sitzung". */
const unnumberedLines = 2;
/** A clerk who writes minutes over the notice may leave its title so many lines above the new one. */
const leftoverLines = 2;

const itemMark =
  /^(?:[•●▪–-]|\* |§ ?\d|\(?(?:\d{1,3}(?:\.\d{1,2}){0,3}|[a-z]|[ivx]{2,4})[.)]\s|\d{1,2}(?:\.\d{1,2}){0,3}\t)/u;

export interface Titled {
  readonly title: Title | null;
  /** Whether a line above the title of a paper, or else any line at the top, names a meeting or a body. */
  readonly namesMeeting: boolean;
  /** Whether those lines may hold a date. */
  readonly hasFigures: boolean;
}

interface Found {
  readonly title: Title;
  /** The index of its line. */
  readonly at: number;
}

const isOfMinutes = (title: Title): boolean => title === 'minutes' || title === 'decision-list';

/** `margins` holds the running headers. */
export function titleOf(body: string, margins: string, lexicon: Lexicon): Titled {
  const lines = headOf(linesOf(body));
  const found = lines.flatMap((line, at) => titlesIn(line, lexicon).map((title): Found => ({ title, at })));
  const paper = paperTitle(found, lines, lexicon);
  const running = paper?.title === 'notice' ? [] : linesOf(margins).flatMap((line) => titlesIn(line, lexicon));
  const minutes = minutesTitle(found, paper) ?? running.find(isOfMinutes);
  const above = lines.slice(0, paper && !minutes ? paper.at : paperTitleLines);
  return {
    title: minutes ?? paper?.title ?? null,
    namesMeeting: above.some((line) => hasPhrase(kindMatchers(lexicon).meetings, line.slice(0, titleLength))),
    hasFigures: above.some((line) => /\d\d/u.test(line)),
  };
}

/** It stands above the attendees. Only a notice's may follow a paragraph. */
function paperTitle(found: readonly Found[], lines: readonly string[], lexicon: Lexicon): Found | undefined {
  const lineOf = (test: (line: string) => unknown): number => {
    const at = lines.findIndex(test);
    return at < 0 ? lines.length : at;
  };
  const people = lineOf((line) => startsWithPhrase(kindMatchers(lexicon).presence, line));
  const prose = lineOf((line) => line.length > titleLength);
  const first = (title: Title, end: number): Found | undefined =>
    found.find((each) => each.title === title && each.at < Math.min(people, end));
  const [agenda, other] = [first('agenda', headLines), first('other', Math.min(prose, paperTitleLines))];
  return (
    first('notice', headLines) ??
    (other && other.at < (agenda?.at ?? headLines) - leftoverLines ? other : (agenda ?? other))
  );
}

/** Below "Agenda", a line such as "Minutes" is an item without a number. */
function minutesTitle(found: readonly Found[], paper: Found | undefined): Title | undefined {
  const notice = paper?.title === 'notice' ? paper.at : undefined;
  const agenda = found.find(({ title, at }) => title === 'agenda' && at !== notice)?.at ?? headLines;
  const last = Math.min(agenda, (notice ?? headLines) + leftoverLines);
  const titles = found.filter(({ title, at }) => isOfMinutes(title) && at <= last).map(({ title }) => title);
  return titles.includes('decision-list') ? 'decision-list' : titles[0];
}

/** Folded, but with the tabs between cells. */
const linesOf = (text: string): string[] =>
  text.split('\n', headLines).map((line) => line.split('\t').map(fold).join('\t'));

/** The lines above the numbered items. Other items are emptied. */
function headOf(lines: readonly string[]): string[] {
  const isNumbered = (number: number) => (line: string) => new RegExp(`^${number}[.)]?\\s`, 'u').test(line);
  const first = lines.findIndex((line, at) => at >= unnumberedLines && isNumbered(1)(line));
  const head = first >= 0 && lines.slice(first).some(isNumbered(2)) ? lines.slice(0, first) : lines;
  return head.map((line, at) => (at >= unnumberedLines && itemMark.test(line) ? '' : line));
}

/** `line` is folded. In printed order. Each cell of a row is read by itself. */
export function titlesIn(line: string, lexicon: Lexicon): Title[] {
  const { titles, business, meetings } = kindMatchers(lexicon);
  return line.split('\t').flatMap((cell) => {
    const text = cell.slice(0, titleLength);
    const isSentence = cell.length > titleLength || /\p{L}{3}[.!?]$|(?:\s\S{1,30}){7}:$/u.test(cell);
    const matches = findPhrases(titles, text).filter(({ start }) => !isSentence || start === 0);
    if (matches.length === 0) return [];
    const isTitle = (match: PhraseMatch<Title>): boolean => {
      // "Budget Committee" is a body.
      if (match.meaning === 'other')
        return !isSentence && match.start <= titleLead && !startsWithPhrase(meetings, text.slice(match.end));
      // In some languages, a financial report has the word for minutes in its name.
      const isWithin = matches.some(
        (other) => other.meaning === 'other' && overlaps(other, match) && other.start < match.start,
      );
      return !isWithin && !hasPhrase(business, text) && (isOfMinutes(match.meaning) || match.start <= titleLead);
    };
    return matches
      .filter(isTitle)
      .sort((one, other) => one.start - other.start)
      .map(({ meaning }) => meaning);
  });
}
