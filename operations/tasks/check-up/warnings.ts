// Lists the meetings with a warning of lost text or about privacy.

import * as z from 'zod';
import { listWarnings } from '../../../catalogue/browse/warnings.ts';
import { defineQuery } from '../task.ts';

export const warnings = defineQuery(z.strictObject({}), listWarnings);
