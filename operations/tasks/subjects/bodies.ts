// Lists the bodies with their ids and numbers of meetings.

import * as z from 'zod';
import { bodyCounts } from '../../../catalogue/statistics.ts';
import { defineQuery } from '../task.ts';

export const bodies = defineQuery(z.strictObject({}), (db) => ({
  bodies: bodyCounts(db).sort((one, other) => (one.id < other.id ? -1 : 1)),
}));
