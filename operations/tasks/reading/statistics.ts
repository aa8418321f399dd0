// Summarises an archive: its bodies, years, coverage, quality, outcomes and failures.
import * as z from 'zod';
import { statisticsOf } from '../../../catalogue/statistics.ts';
import { defineQuery } from '../task.ts';

export const statistics = defineQuery(z.strictObject({}), statisticsOf);
