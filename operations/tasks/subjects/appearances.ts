// Lists the documents of a body or person, and why each is linked.

import * as z from 'zod';
import { findSubject, inBody, listSubjects } from '../../../catalogue/links/edits/subjects.ts';
import { defineQuery } from '../task.ts';

export const appearances = defineQuery(
  z.strictObject({ subject: z.enum(['body', 'person']), name: z.string(), body: z.string().optional() }),
  (db, { subject, name, body }) => findSubject(db, inBody(db, listSubjects(db, subject), body), subject, name),
);
