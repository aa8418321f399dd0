// Keeps a meeting whole if its table of contents lists its items, whatever dates and titles these print.
import type { Layout } from '../layout/model.ts';
import { confirmedContents } from '../layout/outline/outline.ts';
import { datesIn, fieldCount } from './cues.ts';
import type { Header } from './headers.ts';
import type { RowText } from './rows.ts';
import { listsAttendees } from './signals.ts';

interface Found {
  readonly headers: readonly Header[];
  readonly isPacket: boolean;
  readonly suspected: readonly Header[];
}

/** Without the openings that lie within the listed items. Below the last, a header with attendees starts another meeting. */
export function outsideListedItems(found: Found, text: RowText, layout: Layout): Found {
  const entries = confirmedContents(layout);
  const starts = entries.flatMap(({ start }) => start ?? []);
  const list = text.rows.findIndex(({ lines }) => lines[0].page === entries[0]?.row?.page);
  const front = text.rows.slice(0, Math.max(0, list));
  const isHeader = (rows: Header['rows']): boolean => listsAttendees(text, rows) || fieldCount(rows, text.lexicon) > 1;
  if (!isHeader(front) || datesIn(front, text.lexicon).length === 0) return found;
  const entryOf = ({ rows }: Header): number => {
    const offset = rows.find(({ isRunning }) => !isRunning)?.lines[0].words[0]?.start ?? 0;
    return starts.findLastIndex((start) => start <= offset);
  };
  // The entries of a volume's contents are its meetings or years.
  const holders = new Set(
    found.headers
      .slice(1)
      .filter(({ rows }) => isHeader(rows))
      .map(entryOf),
  );
  if (holders.size > 1 && 2 * holders.size >= starts.length) return found;
  const last = found.headers.slice(1).filter((each) => entryOf(each) === starts.length - 1);
  const next = last.findIndex(({ rows }) => isHeader(rows));
  const later = next < 0 ? [] : last.slice(next);
  return {
    headers: [...found.headers.slice(0, 1), ...later],
    isPacket: found.isPacket && later.length > 0,
    suspected:
      later.length > 0 ? [] : [...last, ...found.suspected.filter((each) => entryOf(each) === starts.length - 1)],
  };
}
