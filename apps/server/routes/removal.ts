// The route that erases a document.

import * as z from 'zod';
import { removalPlan } from '#operations/remove/plan.ts';
import type { App, ServerContext } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import { errorResponses } from '../responses.ts';
import { documentPath, flag } from '../schemas.ts';

/** Strict, so that a misspelt `dryRun` is an error and not a removal. */
const removalQuery = z.strictObject({
  dryRun: flag.describe('only report what would be erased'),
  wholeFile: flag.describe('confirms that all meetings in the same PDF are removed'),
  keepProfiles: flag.describe('keep the profiles that were learned from it'),
  keepVersions: flag.describe('keep its drafts and the files that it replaced, so that one of them counts again'),
});

const removal = removalPlan.extend({
  dryRun: z.boolean(),
  catalogueCopies: z.array(z.string()).optional().describe('files in the store that may keep the text; delete them'),
});
export type Removal = z.infer<typeof removal>;

export function addRemoval(app: App, { archive, services: { builds } }: ServerContext): void {
  app.delete(
    '/v1/documents/:id',
    {
      config: { scope: 'admin' },
      schema: {
        summary: 'Erase a document and everything derived from it',
        params: documentPath,
        querystring: removalQuery,
        response: { 200: removal, ...errorResponses },
      },
    },
    async ({ params, query }, reply) => {
      const dryRun = query.dryRun === 'true';
      const options = {
        dryRun,
        wholeFile: query.wholeFile === 'true',
        keepProfiles: query.keepProfiles === 'true',
        keepVersions: query.keepVersions === 'true',
      };
      const missing = new HttpError('not_found', 'There is no such document.');
      const { files, catalogueCopies } = await archive.run(
        'remove',
        { ...options, ids: [params.id], ifExists: true },
        { onPlanned: async ({ files }) => (files.length === 0 ? Promise.reject(missing) : false) },
      );
      const [plan, copies] = [removalPlan.parse(files[0]), [...catalogueCopies]];
      if (!dryRun) await builds.discard();
      return reply.code(200).send({ ...plan, dryRun, ...(copies.length > 0 && { catalogueCopies: copies }) });
    },
  );
}
