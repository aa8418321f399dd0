// Reads a list of members in which symbols show who came.
//
//   Ann Holm *     Bo Ek     Ida Lund †
//   * denotes present   † apologies

import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { hull } from '#extractors/annotations/spans.ts';
import { statesPresence } from '#extractors/languages/attendance/labels.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { remarksIn, statusWith } from '#extractors/parse/people/remarks.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { AttendanceStatus } from '#schemas/record.ts';
import type { Reading } from '../constraints.ts';
import { nameSpanOf } from './names.ts';
import { countedAttendees } from './totals.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Characters between two names of a list, and between the list and its legend. */
const maxGap = 120;
const legendReach = 400;
const minNames = 3;

const symbols =
  /\*{1,3}|[†‡✓✔√]|(?<![\p{N}nN])[+#°](?! ?\d)|(?<![^\s(_[])[xX](?![^\s,;)_\]])|(?<=\()\p{Lu}(?=\))|(?<!\S)\p{Lu}(?= ?=)/gu;
/** Mostly a party, unless a legend says `(P) = present`. */
const letter = /^[^\P{L}x]$/u;
const tick = /[✓✔√x]/u;
const emptyBox = /(?:\[ ?\]|\( \)|☐)\s?$/u;
/** What may stand between a mark and the name after it: a bracket, and a title. */
const beforeName = /^[)\]_]{0,4}\s?(?:\p{Lu}[\p{L}.-]{0,20}\s){0,3}$/u;

interface Mark extends Span {
  readonly symbol: string;
  readonly line: Span;
}

/** Marks that nothing explains make the status unknown, unless the list's label says that all were present. */
export function marksGiveStatus(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { rules } = tagging;
  const { segmented } = rules;
  const { text, bodyEnd } = segmented.layout;
  const end = readings.findIndex((each, i) => i >= minNames && each.start - (readings[i - 1]?.end ?? 0) > maxGap);
  const list = end < 0 ? readings : readings.slice(0, end);
  if (list.length < minNames) return readings;
  const range = hull(list);
  const around = { start: Math.max(0, range.start - legendReach), end: Math.min(bodyEnd, range.end + legendReach) };
  const all = marksIn(around, segmented);
  const isExplained = (mark: Mark): boolean =>
    all.some(({ symbol, end }) => symbol === mark.symbol && /^\)? ?=/u.test(text.slice(end, end + 8)));
  const bullets = bulletsAmong(all, list, text);
  const marks = all.filter((mark) =>
    letter.test(mark.symbol)
      ? isExplained(mark)
      : !bullets.has(mark.symbol) && !list.some((each) => isInitial(mark, each)),
  );
  const bearers = Map.groupBy(marks, (mark) => bearerOf(mark, list, text));
  const notes = [
    ...(bearers.get(undefined) ?? []),
    ...marksIn({ start: bodyEnd, end: text.length }, segmented).filter(
      ({ symbol }) => !letter.test(symbol) && !bullets.has(symbol),
    ),
  ];
  // A symbol that opens several lines is a bullet, and one on a few names refers to a footnote.
  const isBullet = (symbol: string): boolean =>
    notes.filter((note) => note.symbol === symbol && note.start === note.line.start && note.end < bodyEnd).length > 1;
  const legend = new Map(
    notes
      .toReversed()
      .map((mark) => [mark.symbol, isBullet(mark.symbol) ? null : meaningOf(mark, notes, readings, segmented)]),
  );
  const symbolOf = (each: Attendee): string => bearers.get(each)?.[0]?.symbol ?? '';
  const statusOf = (symbol: string) => legend.get(symbol) ?? (tick.test(symbol) ? 'present' : undefined);
  const members = list.filter(({ office }) => !['staff', 'guest', 'secretary'].includes(office));
  const marked = members.filter(symbolOf);
  const ticked = marked.filter((each) => statusOf(symbolOf(each)) === 'present');
  const isLegend = (symbol: string): boolean => notes.filter((note) => note.symbol === symbol).length === 1;
  const isUnread =
    marked.length === 0
      ? [...legend].some(([symbol, status]) => status === 'present' && symbol !== 'x' && isLegend(symbol))
      : 2 * marked.length > members.length &&
        marked.length < members.length &&
        marked.every((each) => !legend.has(symbolOf(each)));
  const isRoster = list.every(({ status }) => !isAway(status));
  const isSaidPresent = (each: Attendee): boolean =>
    rules.reading.mentions.some(({ person, of }) => of !== 'roster' && overlaps(person.nameSpan, each));
  // A legend directly below the list passes for a remark on the last name.
  const takesLegend = (each: Attendee): boolean =>
    marked.length > 0 &&
    !symbolOf(each) &&
    notes.some(({ symbol, start }) => legend.get(symbol) === each.status && start === nameSpanOf(each).end + 1);
  // No legend overrules a printed total, or turns away most of those whom the label gives as present.
  const said = list.filter(isSaidPresent);
  const away = said.filter((each) => isAway(statusOf(symbolOf(each))));
  const certain = new Set(2 * away.length > said.length ? said : countedAttendees(said, tagging));
  // Where empty boxes mark those who stayed away, a name without a box is not one of them.
  const hasEmptyBoxes = list.some((each) => {
    const { start } = nameSpanOf(each);
    return isAway(each.status) && emptyBox.test(text.slice(Math.max(0, start - 5), start));
  });
  return readings.map((read) => {
    const each: Attendee = takesLegend(read) ? { ...read, status: 'present' } : read;
    if (each.status !== 'present' || !list.includes(read)) return each;
    let status = statusOf(symbolOf(read));
    // Below "Present", a few marks only add something: "* present as an observer".
    const isTicked = ticked.length > (isSaidPresent(each) ? members.length / 2 : 0);
    if (!status && members.includes(read) && isTicked && !hasEmptyBoxes)
      status = symbolOf(read) || 3 * ticked.length < members.length ? 'unknown' : 'absent';
    else if (!status && members.includes(read) && isUnread && isRoster && !isSaidPresent(each)) status = 'unknown';
    if (certain.has(read) && (isAway(status) || status === 'unknown')) return each;
    return status && status !== each.status ? { ...each, status } : each;
  });
}

function marksIn(range: Span, { layout }: Segmented): Mark[] {
  return Array.from(layout.text.slice(range.start, range.end).matchAll(symbols), ({ index, 0: symbol }) => {
    const span = { start: range.start + index, end: range.start + index + symbol.length };
    const line = hull([span, ...(linesIn(layout, span)[0]?.words ?? [])]);
    return { ...span, symbol: symbol.toLowerCase(), line };
  });
}

/** A symbol before every name tells nobody apart, even where a line wraps after it. */
function bulletsAmong(marks: readonly Mark[], list: readonly Attendee[], text: string): Set<string> {
  const leads = (mark: Mark, at: number): boolean => {
    const [from, to] = [list[at - 1], list[at]].map((each) => each && nameSpanOf(each).start);
    return to !== undefined && mark.start > (from ?? -1) && mark.end <= to && beforeName.test(text.slice(mark.end, to));
  };
  const isBullet = (own: readonly Mark[]): boolean => list.every((_, at) => own.some((mark) => leads(mark, at)));
  const bySymbol = [...Map.groupBy(marks, ({ symbol }) => symbol)];
  return new Set(bySymbol.flatMap(([symbol, own]) => (isBullet(own) ? symbol : [])));
}

const isAway = (status: AttendanceStatus | undefined): boolean => status === 'absent' || status === 'excused';

const isInitial = (mark: Mark, each: Attendee): boolean => mark.symbol === 'x' && overlaps(mark, nameSpanOf(each));

/** The name before the mark on its line, with at most an office between them, or else the name after it and its title. */
function bearerOf({ start, end, line }: Mark, list: readonly Attendee[], text: string): Attendee | undefined {
  const before = list.findLast((each) => nameSpanOf(each).start < start && nameSpanOf(each).end > line.start);
  // In a list that runs on, the line may wrap between the mark and its name, or within the title.
  const isWrapped = /(?:[,;:–-]|(?:,|\p{Lu}\p{Ll}{1,30}) \p{Ll}{1,3}) $/u.test(
    text.slice(Math.max(line.start, start - 40), start),
  );
  const after = list.find((each) => nameSpanOf(each).end > end && (isWrapped || nameSpanOf(each).start < line.end));
  const trails =
    before && /^(?:,? ?\([^()]{1,40}\)|, [\p{L} -]{2,25})? ?\(?$/u.test(text.slice(nameSpanOf(before).end, start));
  if (trails && !/^ ?[=\p{Ll}]/u.test(text.slice(end, line.end))) return before;
  return after && beforeName.test(text.slice(end, nameSpanOf(after).start)) ? after : undefined;
}

/** The words after a symbol explain it, or else those before it. Null if they are not about attendance, or are about a person. */
function meaningOf(
  mark: Mark,
  notes: readonly Mark[],
  people: readonly Attendee[],
  { layout, folded, lexicon }: Segmented,
): AttendanceStatus | null {
  const end = Math.min(mark.line.end, notes.find(({ start }) => start > mark.start)?.start ?? Infinity);
  const isLast = !/\p{L}/u.test(folded.slice(mark.end, end));
  const beside = isLast ? { start: mark.line.start, end: mark.start } : { start: mark.end, end };
  const named = people.find((each) => overlaps(nameSpanOf(each), beside));
  // "Members (those marked * were present): Ann Holm*" explains its mark before the names.
  const bracket = layout.text.slice(beside.start, named?.start ?? beside.start).indexOf(')');
  if (named && (isLast || (bracket < 0 && /^\s?$/u.test(layout.text.slice(mark.line.start, mark.start))))) return null;
  const words = { start: beside.start, end: named?.start ?? beside.end };
  const remarks = remarksIn(layout.text, words, lexicon);
  if (remarks.some(({ meaning }) => meaning === 'substitute')) return null;
  const status = statusWith('present', remarks);
  return status !== 'present' || statesPresence(`${sliceOf(folded, words)} `, lexicon) ? status : null;
}
