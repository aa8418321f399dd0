// Joins single meetings into a volume whose openings are known.
import type { Line } from '#extractors/layout/model.ts';
import { gapAbove, type RowText, type TextRow } from '#extractors/meetings/rows.ts';
import type { Chance } from '#fixtures/chance.ts';

export interface LabelledVolume {
  readonly set: string;
  readonly organisation: string;
  readonly isScoredOnly?: true;
  readonly text: RowText;
  /** The first row of each meeting, and its date if that is labelled. */
  readonly meetings: readonly { readonly row: number; readonly date: string | null }[];
}

/** Each meeting starts a page, or follows the last on the same page, with or without blank lines between paragraphs. */
export type Binding = 'pages' | 'continuous' | 'tight';

/** In points. */
const [pageTop, pageBottom] = [70, 780];
/** Distances between baselines, in font sizes. */
const leading = 1.25;
const maxGap = 6;
const meetingGaps = [2.2, 2.2, 2.5, 3.5, 5];

export function bind(parts: readonly LabelledVolume[], binding: Binding, random: Chance): LabelledVolume {
  const [first] = parts;
  if (!first) throw new Error('A volume needs at least one meeting.');
  const gap = random.pick(meetingGaps);
  const placed: TextRow[] = [];
  const meetings: LabelledVolume['meetings'][number][] = [];
  let [page, baseline] = [0, Infinity];
  for (const { text, meetings: own } of parts)
    for (const [at, row] of text.rows.entries()) {
      const meeting = own.find((each) => each.row === at);
      if (meeting) meetings.push({ ...meeting, row: placed.length });
      if (binding === 'pages') [page, baseline] = [page + Number(at === row.pageStart), row.lines[0].baseline];
      else if ((row.isRunning || (at === row.pageEnd - 1 && /^\d{1,3}$/u.test(row.printed))) && !meeting) continue;
      else {
        const above = gapAbove(text.rows, at);
        const printed = above > 0 && above < maxGap ? above : leading;
        baseline += row.lines[0].size * (binding === 'tight' ? leading : meeting ? gap : printed);
        if (baseline > pageBottom) [page, baseline] = [page + 1, pageTop];
      }
      const [line, ...more] = row.lines;
      const moved = (each: Line): Line => ({ ...each, page, baseline });
      placed.push({ ...row, lines: [moved(line), ...more.map(moved)] });
    }
  const rows: TextRow[] = [];
  for (const own of Map.groupBy(placed, ({ lines }) => lines[0].page).values()) {
    const [pageStart, pageEnd] = [rows.length, rows.length + own.length];
    rows.push(...own.map((row) => ({ ...row, pageStart, pageEnd })));
  }
  return { ...first, text: { rows, lexicon: first.text.lexicon }, meetings };
}
