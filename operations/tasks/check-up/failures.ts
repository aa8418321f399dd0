// Lists one page of the failed documents, with advice.

import { failuresQuery, listFailures } from '../../../catalogue/browse/failures.ts';
import { defineQuery } from '../task.ts';

export const failedDocuments = defineQuery(failuresQuery, listFailures);
