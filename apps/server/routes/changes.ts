import type { App, ServerContext } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';
import { errorResponses } from '../responses.ts';
import { changePage, changesQuery } from '../schemas.ts';

export function addChangeRoute(app: App, { archive }: ServerContext): void {
  const onWarning = (): void => app.log.warn('the store is read-only, so its change feed is stale');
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
      const page = await archive.run('changes', { ...request.query, public: isPublicRequest(request) }, { onWarning });
      return reply.code(200).send(page);
    },
  );
}
