// Routes that give the check-up of the archive, and settle or dismiss a doubt. They have no public view.
import * as z from 'zod';
import { listWarnings, warningList } from '../../../catalogue/browse/warnings.ts';
import { checkUpOfStore, doubtsOfStore, findDoubt, idsToDismiss } from '../../../catalogue/check-up/check-up.ts';
import { checkUp } from '../../../catalogue/check-up/schema.ts';
import { saveSettlement, settlementOf } from '../../../catalogue/check-up/settlement.ts';
import { portable } from '../../../catalogue/portable.ts';
import { dismiss } from '../../../pipeline/store/edits/dismissals.ts';
import type { App, ServerContext } from '../app.ts';
import { authorOf } from '../auth/hook.ts';
import { errorResponses } from '../responses.ts';
import { addQueryRoute } from './query-route.ts';

const doubtRequest = z.discriminatedUnion('action', [
  z.strictObject({ action: z.literal('settle'), answer: z.string().max(1_000).optional().describe('a name or date') }),
  z.strictObject({
    action: z.literal('dismiss'),
    similar: z.boolean().optional().describe('also its `similar` doubts'),
  }),
]);
export type DoubtRequest = z.infer<typeof doubtRequest>;

export function addCheckUpRoutes(app: App, { store, catalogue, rebuilder }: ServerContext): void {
  app.get(
    '/v1/check-up',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'What was understood of the archive, and the doubts with the widest effect',
        querystring: z.object({
          lookAlikes: z
            .enum(['true', 'false'])
            .default('true')
            .describe('`false` does not count them, which is quicker'),
        }),
        response: { 200: checkUp, ...errorResponses },
      },
    },
    ({ query }) =>
      (query.lookAlikes === 'true' ? checkUpOfStore : doubtsOfStore)(store, (use) => catalogue.read(false, use)),
  );
  addQueryRoute(app, catalogue, {
    url: '/v1/warnings',
    summary: 'List the meetings with a warning of lost text or about privacy',
    query: z.strictObject({}),
    response: warningList,
    hasPublicView: false,
    run: listWarnings,
  });
  app.post(
    '/v1/check-up/:id',
    {
      config: { scope: 'review' },
      schema: {
        summary: 'Settle or dismiss a doubt',
        params: z.object({ id: z.string().max(100) }),
        body: doubtRequest,
        response: { 204: z.undefined(), ...errorResponses },
      },
    },
    async (request, reply) => {
      const { params, body } = request;
      if (body.action === 'dismiss') {
        for (const id of await catalogue.read(false, portable(idsToDismiss, params.id, body.similar ?? false)))
          await dismiss(store, id);
        return reply.code(204).send();
      }
      const doubt = await catalogue.read(false, portable(findDoubt, params.id));
      const settlement = await catalogue.read(false, portable(settlementOf, doubt, body.answer));
      await saveSettlement(settlement, { store, rebuilder, author: authorOf(request) });
      if (settlement.edits.length > 0) catalogue.changed(null);
      return reply.code(204).send();
    },
  );
}
