import { casesQuery, findCases } from '../../../catalogue/browse/cases.ts';
import { defineQuery } from '../task.ts';

export const caseList = defineQuery(casesQuery, findCases);
