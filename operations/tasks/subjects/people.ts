// Lists the people with their ids and spellings.

import * as z from 'zod';
import { inBody, listSubjects, spellingsOf } from '../../../catalogue/links/edits/subjects.ts';
import { organizationField, organizationTest } from '../../../catalogue/organizations.ts';
import { organizationFilter } from '../../../schemas/organization.ts';
import { defineQuery } from '../task.ts';

const input = z.strictObject({ organization: organizationFilter, body: z.string().optional() });

export const peopleSpellings = defineQuery(input, (db, { organization, body }) => {
  const [isOwn, fieldOf] = [organizationTest(db, organization), organizationField(db)];
  const people = inBody(db, listSubjects(db, 'person'), body).filter((person) => isOwn(person.body));
  return {
    people: people.map((person) => {
      const { appearances, ...fields } = person;
      return { ...fields, ...fieldOf(person.body), names: spellingsOf(person), documents: appearances.length };
    }),
  };
});
