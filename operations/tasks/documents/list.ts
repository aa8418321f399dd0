// Lists documents by meeting date.

import { listInSteps } from '../../../catalogue/browse/document-steps.ts';
import { documentsQuery } from '../../../catalogue/browse/documents.ts';
import { defineTask, publicFlag } from '../task.ts';

export const documents = defineTask({
  input: documentsQuery.extend({ public: publicFlag }),
  run: ({ catalogue }, { public: isPublic, ...query }) => listInSteps((use) => catalogue.read(isPublic, use), query),
});
