// The names that a user gave a meeting's organization and body.
import * as z from 'zod';
import { givenBody, givenOrganization } from '../../../catalogue/links/edits/subjects.ts';
import { defineQuery } from '../task.ts';

export const givenNames = defineQuery(z.strictObject({ id: z.string() }), (db, { id }) => ({
  name: givenOrganization(db, id),
  body: givenBody(db, id),
}));
