// Lists documents by meeting date.

import { listInSteps } from '../../../catalogue/browse/document-steps.ts';
import { documentsQuery } from '../../../catalogue/browse/documents.ts';
import { idsIn, readStandings } from '../publication/standings.ts';
import { defineTask, publicFlag } from '../task.ts';

export const documents = defineTask({
  input: documentsQuery.extend({ public: publicFlag }),
  async run(context, { public: isPublic, ...query }) {
    const ids = query.publication && idsIn(await readStandings(context, isPublic), query.publication);
    return listInSteps((use) => context.catalogue.read(isPublic, use), { ...query, ids });
  },
});
