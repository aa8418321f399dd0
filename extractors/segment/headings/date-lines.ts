// Distinguishes a date at the start of a line from a numbered heading.
import type { Lexicon } from '../../languages/lexicon.ts';
import { type Block, firstLine } from '../../layout/model.ts';
import { findDates } from '../../text/dates.ts';
import { findTimes } from '../../text/times.ts';
import type { SourceText } from '../model.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import type { UnscoredHeading } from './heading.ts';

/** `No. 12 of 3 May`: the number and date of an act, not an item. */
function isDay(title: string, { calendar }: Lexicon): boolean {
  const after = title.replace(/^\p{Ll}{1,4}\s{1,2}(?=\d)/u, '');
  const [, day = '', month = ''] =
    /^(\d{1,2})\S{0,3}\s{1,2}(?:\p{L}{2}\s)?(\p{L}{3,12})[\s.:]{0,3}$/u.exec(after) ?? [];
  return day !== '' && calendar.months.has(month);
}

/** `27. november 2015 kl. 16`: a date, not an item number. */
export function isDate(candidate: UnscoredHeading, context: SourceText): boolean {
  const { mark, number } = candidate;
  const { folded, lexicon } = context;
  if (!number || !mark) return false;
  if (mark.word !== '' && mark.close === '' && isDay(folded.slice(candidate.title.start, candidate.title.end), lexicon))
    return true;
  if (mark.numeral !== 'arabic' || mark.word !== '' || (mark.value[0] ?? 0) > 31) return false;
  const beginning = folded.slice(number.start, number.start + 40);
  const date = findDates(beginning, lexicon.calendar).find(
    ({ start, end }) => start === 0 && end > mark.text.length + 2,
  );
  return date !== undefined && !continuesNumbering(candidate, context);
}

/** `3. February claims` between items 2 and 4 that are not dates: a title that begins with a month. */
function continuesNumbering({ at, mark, title }: UnscoredHeading, { layout, folded }: SourceText): boolean {
  const own = layout.blocks[at];
  if (!own || !mark || !/^\p{Lu}/u.test(layout.text.slice(title.start, title.start + 1))) return false;
  const line = firstLine(own);
  const isNumbered = (block: Block, step: number) => {
    const { text, bold, box } = firstLine(block);
    if (!`${text} `.startsWith(`${(mark.value[0] ?? 0) + step}${mark.close} `)) return false;
    return bold === line.bold && Math.abs(box[0] - line.box[0]) < t.sameIndentPt;
  };
  const before = layout.blocks.slice(0, at).some((block) => isNumbered(block, -1));
  const after = layout.blocks.slice(at + 1).some((block) => isNumbered(block, 1));
  const rest = folded.slice(title.start, title.end).replace(/^\p{L}{1,12}/u, '');
  const isWordy = /\p{L}{3}/u.test(rest) && findTimes(rest).length === 0;
  return (before && after) || (isWordy && (before || (after && mark.value[0] === 1)));
}
