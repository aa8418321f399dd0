// All matches of a search as a table. Its column names come first, and then its rows in chunks.
import { itemColumns, itemRows } from '../../../catalogue/browse/item-table.ts';
import { itemsQuery, matchingItems } from '../../../catalogue/browse/matching-items.ts';
import { portable } from '../../../catalogue/portable.ts';
import { summaryReader } from '../../../catalogue/search/decision-summaries.ts';
import type { Cell } from '../../../exports/csv/csv.ts';
import { resultCells, resultColumns } from '../../../exports/result-lines.ts';
import type { Catalogue } from '../../archive/context.ts';
import { defineTask, publicFlag } from '../task.ts';

/** Rows per read, so that a slow download holds no lock. */
const chunkRows = 1_000;

export const searchRows = defineTask({
  input: itemsQuery.extend({ public: publicFlag }),
  run: async ({ catalogue }, { public: isPublic, ...query }) =>
    chunks(catalogue, isPublic, await catalogue.read(isPublic, portable(matchingItems, query, -1))),
});

async function* chunks(catalogue: Catalogue, isPublic: boolean, items: readonly string[]): AsyncIterable<Cell[][]> {
  yield [[...itemColumns, ...resultColumns]];
  const id = itemColumns.indexOf('item');
  for (let start = 0; start < items.length; start += chunkRows)
    yield await catalogue.read(isPublic, (db) => {
      const summaryOf = summaryReader(db);
      const rows = itemRows(db, items.slice(start, start + chunkRows));
      return rows.map((row) => [...row, ...resultCells(summaryOf(String(row[id])))]);
    });
}
