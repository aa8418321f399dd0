// The route of the change feed.
import { publicChanges } from '../../../exports/changes/public-changes.ts';
import type { App, ServerContext } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';
import { errorResponses } from '../responses.ts';
import { changePage, changesQuery } from '../schemas.ts';

export function addChangeRoute(app: App, { feed, store }: ServerContext): void {
  app.get(
    '/v1/changes',
    {
      config: { scope: 'read', hasPublicView: true },
      schema: {
        summary: 'List changes since a cursor',
        description: 'Apply the changes in order to keep an index in sync with the store.',
        querystring: changesQuery,
        response: { 200: changePage, ...errorResponses },
      },
    },
    async (request, reply) => {
      const page = await feed.since(request.query.since ?? null, request.query.limit);
      return reply.code(200).send(isPublicRequest(request) ? await publicChanges(store, page) : page);
    },
  );
}
