// Everyone with a full or partial name, with their attendance, offices, votes and dissent.

import * as z from 'zod';
import { peopleNamed } from '../../../catalogue/person-account.ts';
import { organizationFilter } from '../../../schemas/organization.ts';
import { defineQuery } from '../task.ts';

export const findPeople = defineQuery(
  z.strictObject({ name: z.string(), organization: organizationFilter }),
  (db, { name, organization }) => peopleNamed(db, name, organization),
);
