// Lists the meetings with a warning of lost text or about privacy.

import { listWarnings, warningsQuery } from '../../../catalogue/browse/warnings.ts';
import { defineQuery } from '../task.ts';

export const warnings = defineQuery(warningsQuery, listWarnings);
