// Searches the catalogue.
import * as z from 'zod';
import { facetsOf } from '#catalogue/browse/facets.ts';
import { itemColumns, itemRows } from '#catalogue/browse/item-table.ts';
import { itemsQuery, matchingItems } from '#catalogue/browse/matching-items.ts';
import { resultsOf, resultsQuery } from '#catalogue/browse/results.ts';
import { portable } from '#catalogue/portable.ts';
import { summaryReader } from '#catalogue/search/decision-summaries.ts';
import { searchOptions } from '#catalogue/search/options.ts';
import { type Found, listItems, search as searchWords } from '#catalogue/search/search.ts';
import type { Cell } from '#exports/csv/csv.ts';
import { resultCells, resultColumns } from '#exports/result-lines.ts';
import type { Catalogue } from '../archive/context.ts';
import { defineQuery, defineTask, publicFlag } from './task.ts';

/** Searches the text of the items. Without words, it lists the items that the filters select. */
export const search = defineTask({
  input: searchOptions.extend({
    query: z.string().default(''),
    public: publicFlag,
    limit: z.int().min(1).max(1_000).default(10),
  }),
  run({ catalogue }, { query, public: publicOnly, limit, ...filters }): Promise<Found> {
    const options = { ...filters, publicOnly };
    return catalogue.read(publicOnly, (db) =>
      query.trim() === '' ? listItems(db, options, limit) : searchWords(db, query, options, limit),
    );
  },
});

/** One page of a search, with a link from each result to its evidence. */
export const searchPage = defineQuery(resultsQuery, resultsOf);

/** Rows per read, so that a slow download holds no lock. */
const chunkRows = 1_000;

/** All matches of a search as a table. Its column names come first, and then its rows in chunks. */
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

/** Counts the matches of a search by body, year, outcome, dissent and keyword. */
export const searchFacets = defineQuery(itemsQuery, facetsOf);
