import { listPeople, peopleQuery } from '../../../catalogue/browse/people.ts';
import { defineQuery } from '../task.ts';

export const peoplePage = defineQuery(peopleQuery, listPeople);
