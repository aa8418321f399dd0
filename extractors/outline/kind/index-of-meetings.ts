// Recognises a document that only lists meetings.
import { findDates } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import { memoised } from '#extractors/text/memoised.ts';
import type { SourceText } from '../model.ts';
import { listsAttendees } from './expected.ts';

/** The least entries of an index, their different dates and their share of all lines, and the most lines above them. */
const index = { entries: 8, dates: 3, share: 0.4, titleLines: 8 } as const;
/** Characters at the start of an entry that hold its date. */
const entryLength = 32;

/** A register such as "04/03/2024 ⇥ 2024-07 ⇥ Harbour dues ⇥ Approved", whose lines come from several meetings. */
export const isIndexOfMeetings = memoised((source: SourceText): boolean => {
  const { layout, lexicon } = source;
  const lines = layout.text.slice(0, layout.bodyEnd).split('\n').filter(Boolean);
  const dateOf = (line: string): string[] =>
    findDates(fold(line.slice(0, entryLength)), lexicon.calendar).flatMap(({ iso }) => iso ?? []);
  if (!lines.slice(0, index.titleLines + 1).some((line) => dateOf(line).length > 0)) return false;
  const dates = lines.flatMap((line) => dateOf(line).slice(0, 1));
  return (
    dates.length >= Math.max(index.entries, index.share * lines.length) &&
    new Set(dates).size >= index.dates &&
    !listsAttendees(source)
  );
});
