// Lists the people with their ids and spellings.

import * as z from 'zod';
import { inBody, listSubjects, spellingsOf } from '../../../catalogue/links/edits/subjects.ts';
import { defineQuery } from '../task.ts';

export const peopleSpellings = defineQuery(z.strictObject({ body: z.string().optional() }), (db, { body }) => ({
  people: inBody(db, listSubjects(db, 'person'), body).map((person) => {
    const { appearances, ...fields } = person;
    return { ...fields, names: spellingsOf(person), documents: appearances.length };
  }),
}));
