// The attendance, offices, votes and dissent of one person.
import * as z from 'zod';
import { personById } from '../../../catalogue/browse/person.ts';
import { defineQuery } from '../task.ts';

export const person = defineQuery(z.strictObject({ id: z.string() }), (db, { id }) => personById(db, id));
