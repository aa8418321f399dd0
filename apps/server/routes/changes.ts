// A cursor into the changes of the store that came after it.
import { otherwise } from '../answers.ts';
import type { App, Premises } from '../app.ts';
import { changePage, changesQuery } from '../messages.ts';

export function addChangeRoute(app: App, { feed }: Premises): void {
  app.get(
    '/v1/changes',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'List changes since a cursor',
        description: 'Apply the changes in order to keep an index in sync with the store.',
        querystring: changesQuery,
        response: { 200: changePage, ...otherwise },
      },
    },
    async ({ query }, reply) => reply.code(200).send(await feed.since(query.since ?? null, query.limit)),
  );
}
