// Finds a header or footer that no other page repeats, but that restates the title of the minutes.
//
//   page 1   HARBOUR BOARD
//            Minutes of the meeting on 4 May 2021
//   page 2                     Harbour Board, 4 May 2021      ← in the margin, apart from the text
import type { FurnitureKind, Line } from '../model.ts';
import type { Row } from '../rows.ts';
import { layoutThresholds as t } from '../thresholds.ts';
import { endsSentence } from '../transcriptions/transcriptions.ts';
import type { PageRows } from './page-labels.ts';
import { isMostlyIn, sizeOfText, smallFooter, titleLines, wordsIn } from './small-footers.ts';

/** Given the furniture found so far, returns the further header and footer lines. */
export function restatedTitles(pages: readonly PageRows[], found: ReadonlyMap<Line, FurnitureKind>): Line[] {
  const [first] = pages;
  if (!first) return [];
  const title = new Set(wordsOf(first.rows.filter(({ baseline }) => baseline < t.titleZone * first.height)));
  const heading = new Set(titleLines(first).flatMap(({ text }) => wordsIn(text)));
  const textRows = ({ rows }: PageRows): Row[] =>
    rows.map((row) => ({ ...row, lines: row.lines.filter((line) => !found.has(line)) })).filter(hasLines);
  const firstTextAt = textRows(first)[0]?.baseline ?? 0;
  return pages.flatMap((page) => {
    const rows = textRows(page);
    const header = page === first ? [] : inMargin(rows, ({ baseline }) => baseline / page.height);
    // Further from the edge, a single small line may be a caption, and the names of attendees are signatures.
    const block = smallFooter({ ...page, rows });
    const small = block.length > 1 && restates(heading)(block) ? block : [];
    const footer = inMargin(rows.toReversed(), ({ baseline }) => 1 - baseline / page.height);
    return [header, footer, small].filter(restates(title)).flatMap((own) => {
      const lines = own.flatMap((row) => row.lines);
      // Its page number may be as large as the text.
      if (own === small) return lines;
      const larger = Math.max(...lines.map(({ size }) => size)) - textSize(rows.filter((row) => !own.includes(row)));
      // With narrow margins the text itself stands this close to the edge, but then it does so on the first page too.
      const isAboveText = own.every(({ baseline, size }) => baseline < firstTextAt - size);
      const isSpread = own.every((row) => row.lines.length > 1);
      return larger < -t.sameSizePt || (larger <= t.sameSizePt && (isAboveText || isSpread)) ? lines : [];
    });
  });
}

const hasLines = ({ lines }: Row): boolean => lines.length > 0;

/** Given rows from one edge inwards, returns the few that begin in the margin and stand apart from the rest. */
function inMargin(rows: readonly Row[], depthOf: (row: Row) => number): Row[] {
  if (!rows[0] || depthOf(rows[0]) > t.pageMargin) return [];
  const last = rows
    .slice(0, t.footerRows)
    .findIndex(
      ({ baseline, size }, i) => Math.abs((rows[i + 1]?.baseline ?? baseline) - baseline) > t.marginGapEm * size,
    );
  return rows.slice(0, last + 1);
}

function restates(title: ReadonlySet<string>): (rows: readonly Row[]) => boolean {
  return (rows) => {
    const words = wordsOf(rows);
    const shared = words.filter((word) => title.has(word));
    const isProse = rows.some(({ lines }) => lines.some(({ text }) => endsSentence(text)));
    // A word in front makes it a heading: "Appendix to …".
    if (isProse || words[0] !== shared[0]) return false;
    return shared.length > 1 && isMostlyIn(title, words);
  };
}

function wordsOf(rows: readonly Row[]): string[] {
  return rows.flatMap(({ lines }) => lines.flatMap(({ text }) => wordsIn(text)));
}

function textSize(rows: readonly Row[]): number {
  return sizeOfText(rows.flatMap(({ lines }) => lines));
}
