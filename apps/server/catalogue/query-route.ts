// Defines a GET route that queries the catalogue. The choice of the public catalogue is made here, for all of them.
import type { DatabaseSync } from 'node:sqlite';
import type * as z from 'zod';
import { portable } from '../../../catalogue/portable.ts';
import type { App } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';
import { HttpError } from '../http-errors.ts';
import { errorResponses } from '../responses.ts';
import type { LiveCatalogue } from './live-catalogue.ts';

interface QueryRoute<Query, Result> {
  readonly url: string;
  readonly summary: string;
  readonly query: z.ZodType<Query>;
  readonly response: z.ZodType<Result>;
  readonly hasPublicView: boolean;
  /** Waits for every saved change, however long the catalogue takes to include it. */
  readonly mustBeCurrent?: true;
  /** Null gives 404. If it takes longer in a larger archive, list it in `catalogue/live/slow-queries.ts`. */
  run(db: DatabaseSync, query: Query): Result | null;
}

export function addQueryRoute<Query, Result>(
  app: App,
  catalogue: LiveCatalogue,
  route: QueryRoute<Query, Result>,
): void {
  const { url, summary, query, response, hasPublicView, run } = route;
  app.withTypeProvider().get(
    url,
    {
      config: { scope: 'read', hasPublicView },
      schema: { summary, querystring: query, response: { 200: response, ...errorResponses } },
    },
    async (request) => {
      if (route.mustBeCurrent) await catalogue.caughtUp();
      const result = await catalogue.read(isPublicRequest(request), portable(run, query.parse(request.query)));
      if (result === null) throw new HttpError('not_found', 'Nothing in the catalogue has this id.');
      return result;
    },
  );
}
