// Splits a table row with several people per cell into one row per line.
//
//   Members:   Ann Holm (A)     Present          ← one drawn row
//              Bo Ek (V)        Apologies
//              Carla Dam (V)    Present from item 4
import type { Line } from '../../../layout/model.ts';
import type { Segmented } from '../../../segment/model.ts';
import type { ZoneBlock } from '../chunks/zone.ts';
import { attendanceThresholds as t } from '../thresholds.ts';

/** Given the paragraphs of one table, returns those rows that hold several lines in two columns or more, line by line. */
export function stackedRows(table: readonly ZoneBlock[], segmented: Segmented): ZoneBlock[][] {
  const rows = [...Map.groupBy(table, ({ block }) => block.cell?.row ?? -1).values()];
  return rows.filter(isStacked).map((row) => linesApart(row, segmented));
}

function isStacked(row: readonly ZoneBlock[]): boolean {
  const columns = Map.groupBy(row, ({ block }) => block.cell?.column ?? -1);
  const tall = [...columns.values()].filter(
    (cells) => cells.reduce((lines, { block }) => lines + block.lines.length, 0) >= t.minGridRows,
  );
  return tall.length > 1;
}

/** Makes each line a paragraph; lines on one baseline share a row. */
function linesApart(row: readonly ZoneBlock[], { layout }: Segmented): ZoneBlock[] {
  const baselines: Line[] = [];
  const rowOf = (line: Line): number => {
    const known = baselines.findIndex(
      ({ page, baseline }) => page === line.page && Math.abs(baseline - line.baseline) <= t.rowTolerancePt,
    );
    return known < 0 ? baselines.push(line) - 1 : known;
  };
  return row.flatMap((zone) =>
    zone.block.lines.flatMap((line) => {
      const start = Math.max(zone.start, line.words[0]?.start ?? 0);
      const end = Math.min(zone.end, line.words.at(-1)?.end ?? 0);
      const { cell } = zone.block;
      if (!cell || layout.text.slice(start, end).trim() === '') return [];
      return [
        {
          ...zone,
          start,
          end,
          block: { ...zone.block, lines: [line], start, end, cell: { ...cell, row: rowOf(line) } },
        },
      ];
    }),
  );
}
