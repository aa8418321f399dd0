// The timeline of one case.
import * as z from 'zod';
import { caseById } from '../../../catalogue/browse/cases.ts';
import { defineQuery } from '../task.ts';

export const caseTimeline = defineQuery(z.strictObject({ id: z.string() }), (db, { id }) => caseById(db, id));
