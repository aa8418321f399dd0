// The route of the change feed.
import { publicChanges } from '../../../exports/changes/public-changes.ts';
import type { App, ServerContext } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';
import { errorResponses } from '../responses.ts';
import { changePage, changesQuery } from '../schemas.ts';

export function addChangeRoute(app: App, { feed, protect }: ServerContext): void {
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
      const store = isPublicRequest(request) ? await protect() : undefined;
      const page = await feed.since(request.query.since ?? null, request.query.limit, store);
      return reply.code(200).send(store ? await publicChanges(store, page) : page);
    },
  );
}
