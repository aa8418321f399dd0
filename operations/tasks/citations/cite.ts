// Gives an assistant one meeting, item, case, person or table, each fact with its quotation, page and review status.
import * as z from 'zod';
import {
  caseResults,
  itemResults,
  meetingResults,
  personResults,
  tableResults,
} from '../../../catalogue/citations/results.ts';
import { type Call, defineTask, publicFlag } from '../task.ts';
import { type CitationHooks, readDocuments } from './reading.ts';

const readers = { meeting: meetingResults, item: itemResults, case: caseResults, person: personResults };

export const cite = defineTask({
  input: z.discriminatedUnion('subject', [
    z.strictObject({ subject: z.enum(['meeting', 'item', 'case', 'person']), name: z.string(), public: publicFlag }),
    z.strictObject({ subject: z.literal('tables'), name: z.string().optional(), public: publicFlag }),
  ]),
  run: (context, input, { take }: Call<CitationHooks>) =>
    readDocuments(context, input.public, (db) =>
      take?.(input.subject === 'tables' ? tableResults(db, input.name) : readers[input.subject](db, input.name)),
    ),
});
