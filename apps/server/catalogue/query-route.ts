import type * as z from 'zod';
import type { Archive } from '../../../operations/archive/archive.ts';
import type { InputOf, ResultOf, TaskName } from '../../../operations/tasks/registry.ts';
import type { App } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';
import { HttpError } from '../http-errors.ts';
import { errorResponses } from '../responses.ts';

interface TaskRoute<Name extends TaskName> {
  readonly url: string;
  readonly summary: string;
  /** If it returns null, the route answers 404. */
  readonly task: Name;
  readonly query: z.ZodType<Omit<InputOf<Name>, 'public'>>;
  readonly response: z.ZodType<NonNullable<ResultOf<Name>>>;
  /** The task must then have the input `public`, which is set from the request's key. */
  readonly hasPublicView: boolean;
}

export function addTaskRoute<Name extends TaskName>(app: App, archive: Archive, route: TaskRoute<Name>): void {
  const { url, summary, task, query, response, hasPublicView } = route;
  app.withTypeProvider().get(
    url,
    {
      config: { scope: 'read', hasPublicView },
      schema: { summary, querystring: query, response: { 200: response, ...errorResponses } },
    },
    async (request) => {
      const input = { ...query.parse(request.query), ...(isPublicRequest(request) && { public: true }) };
      const result = await archive.run(task, input as InputOf<Name>);
      if (result === null) throw new HttpError('not_found', 'Nothing in the catalogue has this id.');
      return result;
    },
  );
}
