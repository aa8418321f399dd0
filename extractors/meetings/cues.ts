// What a row says about the start or the end of a meeting.

import { labelOf } from '../languages/attendance/labels.ts';
import { withOldDates } from '../languages/dates/old-dates.ts';
import { slashedDates } from '../languages/dates/short-dates.ts';
import { type Lexicon, perLexicon } from '../languages/lexicon.ts';
import { meetingMatchers } from '../languages/matchers/meeting.ts';
import { numberMark } from '../layout/number-marks.ts';
import { spacePartCount } from '../text/characters.ts';
import { findDates, type PrintedDate } from '../text/dates.ts';
import { fold } from '../text/folding.ts';
import { findPhrases, hasPhrase, listMatcher, phraseMatcher, startsWithPhrase } from '../text/phrases/matcher.ts';
import { overlaps } from '../text/span.ts';
import { foldedText, type TextRow } from './rows.ts';
import { splitThresholds as t } from './thresholds.ts';

const phrasesOf = perLexicon(({ language: { items, meeting, attachments, attendance } }) => {
  const named = <Key>(rows: readonly (readonly [Key, readonly string[]])[], ...keys: Key[]): string[] =>
    rows.flatMap(([key, phrases]) => (keys.includes(key) ? phrases : []));
  return {
    minutes: named(items.kinds, 'minutes', 'decision-list'),
    meeting: meeting.meetings,
    body: named(meeting.names, 'body', 'organ', 'both'),
    held: meeting.held,
    next: meeting.next,
    previous: meeting.previous,
    otherDate: meeting.otherDates,
    clock: meeting.clocks,
    presence: attendance.sentences
      .flatMap(([status, , phrases]) => (status === 'present' ? phrases : []))
      .map((phrase) => phrase.replace(/^\{\w{1,9}\} | \{\w{1,9}\}$/gu, ''))
      .filter((phrase) => phrase.includes(' ') && !phrase.includes('{')),
    index: items.contents,
    adjourned: meeting.closed,
    opened: meeting.opened,
    agenda: named(items.kinds, 'agenda'),
    signatures: items.closings,
    appendix: attachments.nouns,
    closedSession: items.closed,
  };
});

/** Finds all kinds of phrase at once, and also the compounds that end in a word for a meeting. */
export const cueMatcher = perLexicon((lexicon) => {
  const phrases = phrasesOf(lexicon);
  const compounds = phrases.meeting.filter((phrase) => /^\p{L}{4,20}$/u.test(phrase)).map((word) => `*${word}`);
  return phraseMatcher([...Object.entries(phrases), ['meeting', compounds]]);
});

const matchers = perLexicon((lexicon) => {
  const phrases = phrasesOf(lexicon);
  const { general, meeting } = lexicon.language;
  return {
    minutes: listMatcher(phrases.minutes),
    titles: listMatcher([...phrases.minutes, ...phrases.meeting, ...phrases.body]),
    presence: listMatcher(phrases.presence),
    next: listMatcher(phrases.next),
    index: listMatcher(phrases.index),
    adjourned: listMatcher(phrases.adjourned),
    opened: listMatcher(phrases.opened),
    agenda: listMatcher(phrases.agenda),
    signatures: listMatcher(phrases.signatures),
    appendix: listMatcher(phrases.appendix),
    closedSession: listMatcher(phrases.closedSession),
    resumed: listMatcher([...general.continued, ...meeting.pauses]),
  };
});

export function mentions(kind: keyof ReturnType<typeof matchers>, folded: string, lexicon: Lexicon): boolean {
  return hasPhrase(matchers(lexicon)[kind], folded);
}

export function isEmphasised({ lines, printed }: TextRow): boolean {
  return lines.some(({ bold, underlined }) => bold || underlined) || /^\P{Ll}{0,20}\p{Lu}{4}\P{Ll}{4}/u.test(printed);
}

export function isProse(row: TextRow): boolean {
  if (!/\p{Ll}{3}\.$/u.test(row.printed.slice(-4)) || isEmphasised(row)) return false;
  return spacePartCount(row.printed) >= t.proseWords || /^\p{Ll}/u.test(row.printed);
}

/** `Minutes of the Harbour Board`, `Annual General Meeting`, or the start of "At a meeting of the Board held on …". */
export function isTitle(row: TextRow, below: TextRow | undefined, lexicon: Lexicon): boolean {
  const { folded, printed, lines } = row;
  if (/^(?:\p{Ll}{2,30}[ ,.]|[•●▪])/u.test(printed)) return false;
  const meeting = meetingMatchers(lexicon);
  // "On 4 May 1923 was held an ordinary" names its meeting in the next row.
  const isWrapped = row.mayHaveYear && !printed.endsWith('.') && hasPhrase(meeting.held, folded);
  if (!mentions('titles', isWrapped ? `${folded} ${below?.folded ?? ''}` : folded, lexicon)) return false;
  if (itemNumber(row, lexicon) !== null || hasPhrase(meeting.next, folded) || isClosing(row, lexicon)) return false;
  if (isEmphasised(row) || startsWithPhrase(matchers(lexicon).minutes, folded)) return true;
  if (!isProse(row) && spacePartCount(printed) <= t.titleWords * lines.length) return true;
  return hasPhrase(meeting.held, `${folded} ${below?.folded ?? ''}`) || isDatedTitle(row, lexicon);
}

/** A typed heading may end in a full stop: `Bestyrelsesmøde den 4. maj 1948 hos formanden.` */
function isDatedTitle({ folded, printed }: TextRow, lexicon: Lexicon): boolean {
  const name = spacePartCount(printed) <= t.titleWords && startsWithPhrase(matchers(lexicon).titles, folded);
  if (!name) return false;
  const [date] = printedDates(folded, lexicon);
  return date !== undefined && spacePartCount(folded.slice(name.end, date.start).trim()) <= 1;
}

/** The number of a top-level item. Neither `3. maj 2021` nor `12. Sitzung des Rates` has one. */
export function itemNumber({ folded, printed }: TextRow, lexicon: Lexicon): number | null {
  const mark = numberMark(folded, lexicon, printed);
  if (mark?.value.length !== 1 || mark.numeral === 'letter') return null;
  if (mark.word === '') {
    // "I Dag" starts with a preposition.
    if (folded.startsWith('i ') && lexicon.language.meeting.placeLinks.includes('i')) return null;
    const rest = /^\w{1,4}(?:[.)]-?| §| -)? (\p{L}.{2,60})/u.exec(folded)?.[1];
    if (!rest || findDates(folded, lexicon.calendar)[0]?.start === 0) return null;
    if (startsWithPhrase(meetingMatchers(lexicon).titleWords, rest)?.meaning === 'meeting' && mark.value[0] !== 1)
      return null;
  }
  return mark.value[0] ?? null;
}

/** `Present:`, `1. Til stede`, `Anwesend   A. Berg`. */
export function isAttendance({ folded, lines }: TextRow, lexicon: Lexicon): boolean {
  const isPresent = (text: string, isLoose: boolean): boolean => {
    const label = labelOf(text.replace(/^\d{1,3}[.)]? /u, ''), lexicon, isLoose);
    return label?.kind === 'list' && label.status === 'present';
  };
  const colon = folded.indexOf(':');
  return (
    isPresent(folded.slice(0, lines[0].text.length), false) || (colon > 0 && isPresent(folded.slice(0, colon), true))
  );
}

/** The sentence that closes a meeting, or a signature. */
export function isClosing({ folded }: TextRow, lexicon: Lexicon): boolean {
  return (
    hasPhrase(meetingMatchers(lexicon).closed, folded) ||
    startsWithPhrase(matchers(lexicon).signatures, folded) !== null
  );
}

/** `Appendix B`, `Bilag 2: Referat`, at the start of any line of the row. */
export function isAppendixLabel({ folded, lines }: TextRow, lexicon: Lexicon): boolean {
  let offset = 0;
  return lines.some(({ text }) => {
    const own = folded.slice(offset, offset + text.length);
    offset += text.length + 1;
    return startsWithPhrase(matchers(lexicon).appendix, own) !== null;
  });
}

/** Includes the forms of old minute books: `Aar 1923 den 10. januar`, `10/1 1961`, `10/1-81`. */
function printedDates(folded: string, lexicon: Lexicon): PrintedDate[] {
  const plain = withOldDates(folded, findDates(folded, lexicon.calendar), lexicon);
  const slashed = slashedDates(folded).filter(
    (date) =>
      /^\d{1,2}\/\d{1,2}(?: ?-| \d{4})/u.test(folded.slice(date.start, date.end)) &&
      !plain.some((other) => overlaps(other, date)),
  );
  return [...plain, ...slashed].sort((a, b) => a.start - b.start);
}

/** ISO dates in printed order, without those of the next meeting. */
export function datesIn(rows: readonly TextRow[], lexicon: Lexicon): string[] {
  const text = foldedText(rows);
  const isNext = (start: number): boolean =>
    hasPhrase(meetingMatchers(lexicon).next, text.slice(Math.max(0, start - 40), start));
  return printedDates(text, lexicon).flatMap(({ iso, start }) => (iso === null || isNext(start) ? [] : [iso]));
}

/** The digits of the first time of day. */
export function timeIn(rows: readonly TextRow[], lexicon: Lexicon): string | null {
  const text = foldedText(rows);
  const [worded] = findPhrases(meetingMatchers(lexicon).clocks, text);
  const time =
    /(?<![\d.:])\d{1,2}[:.]\d\d(?![.-]?\d{4}|\.?\d)/u.exec(text)?.[0] ?? text.slice(worded?.start, worded?.end ?? 0);
  return time.replaceAll(/\D/gu, '') || null;
}

/** How many kinds of labelled field the rows have, such as date, time and place. */
export function fieldCount(rows: readonly TextRow[], lexicon: Lexicon): number {
  const kinds = rows.map(({ folded }) => startsWithPhrase(meetingMatchers(lexicon).labels, folded)?.meaning);
  return ['date', 'time', 'start', 'place', 'time-and-place'].filter((kind) => kinds.some((own) => own === kind))
    .length;
}

/** The number printed on a page as `Page 2 of 5`, `2 (5)`, `Side 2` or `- 2 -`. */
export function printedPageNumber(page: readonly TextRow[], { language }: Lexicon): number | null {
  for (const { lines } of [...page.slice(0, t.edgeRows), ...page.slice(-t.edgeRows).reverse()]) {
    for (const { text } of lines) {
      const folded = fold(text);
      if (!/\d/u.test(folded)) continue;
      const labelled = [...folded.matchAll(wordAndNumber)].find(([, word = '']) =>
        language.general.page.includes(word),
      );
      const number = labelled?.[2] ?? barePage.exec(text)?.[1];
      if (number) return Number(number);
    }
  }
  return null;
}

const wordAndNumber = /(\p{L}{1,12}\.?) (\d{1,4})\b/gu;
const barePage = /^[-– ]{0,2}(\d{1,3})(?: ?(?:[/(]|\p{Ll}{2,3} ) ?\d{1,3}\)?)?[-– ]{0,2}$/u;

/** A list of meetings by date. */
export function isIndex(page: readonly TextRow[], lexicon: Lexicon): boolean {
  const dates = page.flatMap(({ folded }) => findDates(folded, lexicon.calendar).slice(0, 1));
  const different = new Set(dates.map(({ iso, day, month }) => iso ?? `${month}-${day}`));
  if (different.size < t.indexDates || dates.length < t.indexShare * page.length) return false;
  return !page.some((row) => isAttendance(row, lexicon)) && fieldCount(page, lexicon) <= 1;
}
