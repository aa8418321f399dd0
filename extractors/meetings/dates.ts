// Dates the meetings of a volume together: chooses among the dates that each prints, and supplies missing years.
import type { Anchor } from '#schemas/edits/anchor.ts';
import type { MeetingRange } from '#schemas/edits/input.ts';
import { displayedBox, pdfPageOf } from '../layout/geometry/logical-pages.ts';
import type { Layout } from '../layout/model.ts';
import { firstOpeningRow } from './boundaries.ts';
import { signatureDate } from './formulas.ts';
import { dateCandidates } from './model/date-features.ts';
import { installedModel } from './model/installed.ts';
import { probabilityOf, scoreOf, type Weights } from './model/linear.ts';

import { cuesAt, isBroken, type RowDate } from './model/row-cues.ts';
import { rowAt } from './position.ts';
import { type RowText, rowTextOf } from './rows.ts';
import { splitThresholds as t } from './thresholds.ts';
import { withYears } from './years.ts';

export interface VolumeDate {
  readonly value: string;
  readonly isYearInferred: boolean;
  /** Some meeting of the volume prints its year in full. */
  readonly hasCentury: boolean;
  readonly probability: number;
  /** The dates of the meetings before and after, if it lies between them. An unknown one sets no limit. */
  readonly period: readonly [string, string] | null;
  readonly anchor: Anchor;
}

interface ChosenDate {
  readonly date: RowDate;
  readonly probability: number;
}

/** One for each range, unless it prints no likely date. */
export function meetingDates(layout: Layout, ranges: readonly MeetingRange[]): (VolumeDate | undefined)[] {
  const text = rowTextOf(layout);
  const starts: number[] = [];
  for (const { from } of ranges) starts.push(rowAt(layout, from, starts.at(-1)));
  // A preface has dates of its own.
  if (firstOpeningRow(layout) < (starts[1] ?? 0)) starts[0] = firstOpeningRow(layout);
  const chosen = chooseDates(text, starts, installedModel().date);
  const hasCentury = chosen.some((each) => each?.date.year && !each.date.twoDigitYear);
  return withYears(chosen.map((each) => each?.date)).map((value, i, all) => {
    const own = chosen[i];
    const anchor = own && anchorOfDate(layout, text, own.date);
    if (!value || !own || !anchor) return undefined;
    const [before, after] = [all[i - 1] ?? '0000', all[i + 1] ?? '9999'];
    const period = before <= value && value <= after ? ([before, after] as const) : null;
    return {
      value,
      isYearInferred: own.date.year === null,
      hasCentury,
      period,
      probability: Number(own.probability.toFixed(2)),
      anchor,
    };
  });
}

/** The likeliest date of each meeting in the years of those near it, unless that breaks the order of its neighbours and another does not. */
function chooseDates(text: RowText, starts: readonly number[], weights: Weights): (ChosenDate | undefined)[] {
  const isBook = starts.filter((at) => text.rows[at]?.pageStart !== at).length >= t.midPageShare * starts.length;
  const printed = starts.map((from, i) => rankedDates(text, from, starts[i + 1] ?? text.rows.length, weights, isBook));
  const years = printed.map(([first]) => (first?.date.twoDigitYear ? null : (first?.date.year ?? null)));
  const ranked = printed.map((own, i) => {
    const near = years.slice(Math.max(0, i - t.nearMeetings), i + t.nearMeetings + 1).filter((year) => year !== null);
    // Without the lowest and the highest, which may be those of cited laws and contracts.
    const usual = near.sort((a, b) => a - b).slice(1, -1);
    const [from, to] = [Math.min(...usual) - 1, Math.max(...usual) + 1];
    return own.filter(
      ({ date: { year, twoDigitYear } }) =>
        usual.length < t.nearMeetings || year === null || twoDigitYear || (from <= year && year <= to),
    );
  });
  const likeliest = ranked.map(([first]) => (first && first.probability >= t.dateProbability ? first : undefined));
  return ranked.map((own, i) => {
    const [before, after] = [likeliest[i - 1]?.date.iso, likeliest[i + 1]?.date.iso];
    const isBetween = ({ date: { iso } }: ChosenDate): boolean =>
      !!iso && !!before && !!after && before <= iso && iso <= after;
    const best = likeliest[i];
    if (best && (best.date.iso === null || best.probability >= t.sureDateProbability)) return best;
    return own.find((each) => each.probability >= t.orderedDateProbability && isBetween(each)) ?? best;
  });
}

/** In a minute book, a meeting that opens without a date has it above the signatures, whichever others it cites. */
function rankedDates(text: RowText, from: number, to: number, weights: Weights, isBook: boolean): ChosenDate[] {
  // Few training minutes lack the year, so the model doubts such a date even in the opening sentence.
  const isInOpening = (date: RowDate): boolean =>
    date.year === null && !date.isOther && date === [from, from + 1].flatMap((at) => cuesAt(text, at).dates)[0];
  const dates = dateCandidates(text, from, to).map(({ date, features }) => ({
    date,
    probability: Math.max(probabilityOf(scoreOf(weights, features)), isInOpening(date) ? t.sureDateProbability : 0),
  }));
  const opensDated = dates.some(({ date, probability }) => {
    // Below a letterhead, the date is in a title or on a row of its own.
    const isHeading =
      date.start === 0 || cuesAt(text, date.row).cues.some((cue) => ['meeting', 'held', 'weekday'].includes(cue));
    return probability >= t.dateProbability && date.row < from + (isHeading ? t.headerRows / 2 : 2);
  });
  const signed = isBook ? signatureDate(text, from, to) : undefined;
  const ranked = dates.sort((a, b) => b.probability - a.probability);
  if (signed && opensDated) ranked.splice(1, 0, { date: signed, probability: t.dateProbability });
  else if (signed) ranked.unshift({ date: signed, probability: t.sureDateProbability });
  return ranked;
}

function anchorOfDate(layout: Layout, { rows }: RowText, { row, start, end }: RowDate): Anchor | null {
  const words: { text: string; place: Anchor['last'] }[] = [];
  let rowStart = 0;
  for (const own of rows.slice(row, row + t.edgeRows + 1)) {
    let offset = 0;
    for (const { page, word } of own.lines.flatMap(({ page, words }) => words.map(({ word }) => ({ page, word })))) {
      offset = Math.max(offset, own.printed.indexOf(word.text, offset));
      if (rowStart + offset < end && rowStart + offset + word.text.length > start)
        words.push({
          text: word.text,
          place: { page: pdfPageOf(layout, page), box: displayedBox(layout, page, word.box) },
        });
      offset += word.text.length;
    }
    rowStart += own.folded.length + (isBroken(own) ? -1 : 1);
  }
  const [first, last] = [words[0], words.at(-1)];
  return first && last ? { ...first.place, last: last.place, quote: words.map(({ text }) => text).join(' ') } : null;
}
