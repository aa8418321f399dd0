// Finds the pages that belong to a volume and to none of its meetings: its cover and its indexes.
import { datesIn, isAttendance, isClosing, isIndex, isProse, itemNumber, mentions } from './cues.ts';
import { foldedText, type RowText, type TextRow } from './rows.ts';
import { splitThresholds as t } from './thresholds.ts';

/** The index of the first row after the cover and index; 0 if there are none, or nothing else. */
export function frontMatterEnd(text: RowText): number {
  const { rows, lexicon } = text;
  for (let at = 0; at < rows.length; ) {
    const page = rows.slice(at, rows[at]?.pageEnd);
    if (!isCover(text, page) && !isIndex(page, lexicon))
      return at > 0 && datesIn(page.slice(0, t.letterheadRows + t.headerRows), lexicon).length > 0 ? at : 0;
    at += page.length;
  }
  return 0;
}

/** The index of the first row of a list of meetings at the end. Without its heading it could be a calendar. */
export function backMatterStart({ rows, lexicon }: RowText): number {
  for (let end = rows.length; end > 0; ) {
    const start = rows[end - 1]?.pageStart ?? 0;
    const page = rows.slice(start, end);
    if (start === 0 || !isIndex(page, lexicon)) break;
    if (mentions('index', foldedText(page.slice(0, t.edgeRows)), lexicon)) return start;
    end = start;
  }
  return rows.length;
}

/** The cover of a meeting has its date. That of a volume has none, or a period. */
export function isCover({ lexicon }: RowText, page: readonly TextRow[]): boolean {
  if (page.length > t.headerRows) return false;
  if (
    page.some(
      (row) => isProse(row) || isAttendance(row, lexicon) || isClosing(row, lexicon) || itemNumber(row, lexicon) === 1,
    )
  )
    return false;
  return datesIn(page, lexicon).length === 0 || page.some((row) => new Set(datesIn([row], lexicon)).size > 1);
}
