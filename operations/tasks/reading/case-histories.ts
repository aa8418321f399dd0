// Every meeting that handled the cases with a number, or with the start of one.
import * as z from 'zod';
import { caseThreads } from '../../../catalogue/case-thread.ts';
import { defineQuery } from '../task.ts';

export const caseHistories = defineQuery(z.strictObject({ number: z.string() }), (db, { number }) =>
  caseThreads(db, number),
);
