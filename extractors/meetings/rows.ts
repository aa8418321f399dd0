// The printed rows of a file from top to bottom, column by column. They include running headers, because in a volume the title of every
// meeting looks like one.

import { detectLanguage } from '../languages/detection.ts';
import { fallbackLexicon, lexicons } from '../languages/languages.ts';
import type { Lexicon } from '../languages/lexicon.ts';
import { meetingMatchers } from '../languages/matchers/meeting.ts';
import { withModernSpelling } from '../languages/old-spelling.ts';
import { columnAt } from '../layout/columns/bands.ts';
import type { ColumnBand, Layout, Line } from '../layout/model.ts';
import { ownLanguageEnd } from '../layout/own-language.ts';
import { fold } from '../text/folding.ts';
import { memoised } from '../text/memoised.ts';
import { runsOf } from '../text/runs.ts';
import { splitThresholds as t } from './thresholds.ts';

export interface TextRow {
  /** From left to right. */
  readonly lines: readonly [Line, ...Line[]];
  readonly printed: string;
  readonly folded: string;
  readonly mayHaveYear: boolean;
  /** It is a running header or footer, or a page number. */
  readonly isRunning: boolean;
  /** Indices of the first row of its logical page and of the next page. */
  readonly pageStart: number;
  readonly pageEnd: number;
}

export interface RowText {
  readonly rows: readonly TextRow[];
  readonly lexicon: Lexicon;
}

/** In four digits, or in a short date. */
const year = /(?:1[5-9]|20)\d\d|[\divx][./-] ?\d\d/u;

const cache = new WeakMap<Layout, RowText>();

export function rowTextOf(layout: Layout): RowText {
  return cache.getOrInsertComputed(layout, () => readRows(layout));
}

function readRows(layout: Layout): RowText {
  const { text, blocks, furniture } = layout;
  const lexicon =
    detectLanguage(
      fold(text.slice(0, Math.min(ownLanguageEnd(layout), t.languageSample))),
      lexicons,
      layout.info.typeset?.language,
    )?.lexicon ?? fallbackLexicon;
  const running = furniture.filter(({ kind, line }) =>
    kind === 'margin' ? line.box[3] < 2 * line.size : kind === 'running-line' || kind === 'page-number',
  );
  const all = [...blocks.flatMap(({ lines }) => lines), ...running.map(({ line }) => line)];
  all.sort((a, b) => a.page - b.page || a.baseline - b.baseline);
  const thousands = Object.entries(lexicon.language.general.numberWords).filter(([, value]) => value === 1000);
  const runningLines = new Set(running.map(({ line }) => line));
  const rows: TextRow[] = [];
  for (const [number, page] of Map.groupBy(all, (line) => line.page)) {
    const groups = inColumns(page, layout.bands.get(number) ?? []).flatMap(groupByBaseline);
    const texts = groups.map((lines) => lines.map((line) => line.text).join(' '));
    const folded = withModernSpelling(fold(texts.join(' ')), lexicon);
    const [pageStart, pageEnd] = [rows.length, rows.length + groups.length];
    let offset = 0;
    for (const [i, lines] of groups.entries()) {
      const printed = texts[i] ?? '';
      const own = folded.slice(offset, offset + printed.length);
      const mayHaveYear = year.test(own) || thousands.some(([word]) => own.includes(word));
      const isRunning = lines.every((line) => runningLines.has(line));
      rows.push({ lines, printed, folded: own, mayHaveYear, isRunning, pageStart, pageEnd });
      offset += printed.length + 1;
    }
  }
  return { rows, lexicon };
}

/** Divides the lines of a page, which are sorted by height, into its columns and what lies between them. */
function inColumns(lines: readonly Line[], bands: readonly ColumnBand[]): (readonly Line[])[] {
  if (bands.length === 0) return [lines];
  const placed = lines.map((line) => ({ line, area: columnAt(bands, line.box[0], line.baseline) }));
  return runsOf(placed, (one, next) => one.area?.band === next.area?.band).flatMap((run) =>
    [...Map.groupBy(run, ({ area }) => Math.max(0, area?.left ?? 0))]
      .sort(([one], [other]) => one - other)
      .map(([, column]) => column.map(({ line }) => line)),
  );
}

function groupByBaseline(lines: readonly Line[]): [Line, ...Line[]][] {
  const groups: [Line, ...Line[]][] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last && line.baseline - last[0].baseline < line.size / 2) last.push(line);
    else groups.push([line]);
  }
  return groups.map((group) => group.sort((a, b) => a.box[0] - b.box[0]));
}

export function foldedText(rows: readonly TextRow[]): string {
  return rows.map(({ folded }) => folded).join(' ');
}

/** Without numbers, months and weekdays, which differ between the meetings of one template. */
export function wordsOf(rows: readonly TextRow[], lexicon: Lexicon): string[] {
  const { weekdays } = meetingMatchers(lexicon);
  const words = foldedText(rows).match(/\p{L}{3,40}/gu) ?? [];
  return words.filter((word) => !lexicon.calendar.months.has(word) && !weekdays.has(word));
}

const keys = new WeakMap<TextRow, string>();

/** Equal for the corresponding rows of two meetings. */
export function keyOf({ lexicon }: RowText, row: TextRow): string {
  return keys.getOrInsertComputed(row, () => wordsOf([row], lexicon).join(' '));
}

/** The distance from the row above, in font sizes; infinite at the top of a page or column. */
export function gapAbove(rows: readonly TextRow[], at: number): number {
  const above = rows[at - 1]?.lines[0];
  const line = rows[at]?.lines[0];
  if (!above || above.page !== line?.page || line.baseline < above.baseline) return Infinity;
  return (line.baseline - above.baseline) / Math.min(line.size, above.size);
}

const footers = memoised(footersOf);

/** Whether a row is in a running footer, where no meeting opens although it may name one with its date. */
export function isInFooter(text: RowText, at: number): boolean {
  const row = text.rows[at];
  return row !== undefined && footers(text).has(row);
}

/** A formula that opens meetings may pass for a running line, but unlike a footer it differs from the next page's. */
function footersOf({ rows }: RowText): Set<TextRow> {
  const feet = [...Map.groupBy(rows, ({ pageStart }) => pageStart).values()].map((page) => {
    const last = page.findLastIndex(({ isRunning }) => !isRunning);
    return last < 0 ? [] : page.slice(last + 1);
  });
  const textsOf = (foot: readonly TextRow[] = []): string[] =>
    foot.flatMap(({ lines }) => lines.flatMap(({ text }) => (/\p{L}/u.test(text) ? text : [])));
  const isRepeated = (foot: readonly TextRow[], i: number): boolean =>
    [...textsOf(feet[i - 1]), ...textsOf(feet[i + 1])].some((text) => textsOf(foot).includes(text));
  return new Set(feet.filter(isRepeated).flat());
}
