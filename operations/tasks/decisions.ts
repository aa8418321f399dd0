// The list of decisions, and how members vote in them.

import * as z from 'zod';
import { missingIn } from '#catalogue/check-up/missing/list.ts';
import { agreementOf, agreementQuery } from '#catalogue/decisions/agreement.ts';
import { decisionsById, listDecisions, matchingDecisions } from '#catalogue/decisions/list.ts';
import { decisionSelection, decisionsQuery } from '#catalogue/decisions/options.ts';
import type { DecisionPage, ListedDecision } from '#catalogue/decisions/schema.ts';
import { countUnreadMeetings } from '#catalogue/decisions/unread.ts';
import { portable } from '#catalogue/portable.ts';
import { decisionsCsv } from '#exports/decisions/csv.ts';
import { unreadText } from '#exports/decisions/facts.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { defineQuery, defineTask, publicFlag } from './task.ts';

/** One page of the decisions that pass some filters, with their counts. */
export const decisions = defineTask({
  input: decisionsQuery.extend({ public: publicFlag }),
  async run({ store, catalogue }, { public: isPublic, ...query }): Promise<DecisionPage> {
    const page = await catalogue.read(isPublic, portable(listDecisions, query));
    if (isPublic || query.id !== undefined) return page;
    return { ...page, ...(await missingIn(store, (use) => catalogue.read(false, use), query)) };
  },
});

/** How often two members of a body voted alike in divided votes. */
export const agreement = defineQuery(agreementQuery, agreementOf);

/** Rows per read, so that a slow download holds no lock. */
const portionRows = 1_000;

/** A workbook is built in memory, and its server answers nothing else meanwhile. */
const maxWorkbookRows = 25_000;

/** All decisions that pass some filters, as the bytes of a CSV file or an Excel workbook. */
export const downloadDecisions = defineTask({
  input: decisionSelection.extend({
    format: z.enum(['csv', 'xlsx']),
    locale: z
      .string()
      .optional()
      .describe('of the spreadsheet: `da` gives semicolons in CSV, and Danish headings in a workbook'),
    limit: z.int().min(0).optional(),
    public: publicFlag,
  }),
  async run({ catalogue }, input, { signal }): Promise<AsyncIterable<string> | Uint8Array> {
    const { format, locale, limit, public: isPublic, ...selection } = input;
    const ids = (await catalogue.read(isPublic, portable(matchingDecisions, selection))).slice(0, limit);
    const language = /^da\b/i.test(locale ?? '') ? 'da' : 'en';
    const unread = await catalogue.read(isPublic, (db) => countUnreadMeetings(db, selection));
    const warning = unread > 0 ? unreadText(unread, language) : undefined;
    async function* portions(): AsyncIterable<readonly ListedDecision[]> {
      for (let start = 0; start < ids.length; start += portionRows) {
        signal.throwIfAborted();
        yield await catalogue.read(isPublic, portable(decisionsById, ids.slice(start, start + portionRows)));
      }
    }
    if (format === 'csv') return decisionsCsv(portions(), locale, warning);
    if (ids.length > maxWorkbookRows)
      throw new MinutebookError(
        'bad_args',
        `A workbook holds at most ${maxWorkbookRows} decisions. Add a filter, or choose CSV.`,
      );
    const { decisionsWorkbook } = await import('#exports/decisions/workbook.ts');
    return decisionsWorkbook(portions(), language, warning);
  },
});
