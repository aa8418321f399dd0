// A route that only gives its request to a task, and responds with the result.
import type * as z from 'zod';
import type { Archive } from '#operations/archive/archive.ts';
import type { InputOf, ResultOf, TaskName } from '#operations/tasks/registry.ts';
import type { App } from './app.ts';
import { authorOf, isPublicRequest } from './auth/hook.ts';
import { HttpError } from './http-errors.ts';
import { errorResponses } from './responses.ts';

interface TaskRoute<Name extends TaskName, Params, Query, Body> {
  /** GET by default. */
  readonly method?: 'POST' | 'PATCH' | 'DELETE';
  readonly url: string;
  /** `read` by default. */
  readonly scope?: 'write' | 'review' | 'admin';
  readonly summary: string;
  readonly description?: string;
  /** If it returns null, the route answers 404. */
  readonly task: Name;
  /** The message of that answer. */
  readonly notFound?: string;
  readonly params?: z.ZodType<Params>;
  readonly query?: z.ZodType<Query>;
  readonly body?: z.ZodType<Body>;
  readonly response: z.ZodType<NonNullable<ResultOf<Name>>>;
  /** The task must then have the input `public`, which is set from the request's key. */
  readonly hasPublicView?: boolean;
  /** The task must then have the input `author`, which is set likewise. */
  readonly hasAuthor?: true;
}

type None = Record<never, never>;
type TaskInput<Name extends TaskName> = Omit<InputOf<Name>, 'public' | 'author'>;

/** The values of the path, the query and the body are together the task's input, unless `input` renames them. */
type Renaming<Name extends TaskName, Given> = [Given] extends [TaskInput<Name>]
  ? { readonly input?: (given: Given) => TaskInput<Name> }
  : { readonly input: (given: Given) => TaskInput<Name> };

export function addTaskRoute<Name extends TaskName, Params = None, Query = None, Body = None>(
  app: App,
  archive: Archive,
  route: TaskRoute<Name, Params, Query, Body> & NoInfer<Renaming<Name, Params & Query & Body>>,
): void {
  const { method = 'GET', url, scope = 'read', summary, description, params, query, body, hasPublicView } = route;
  const parts = { ...(params && { params }), ...(query && { querystring: query }), ...(body && { body }) };
  const response = { 200: route.response, ...errorResponses };
  app.withTypeProvider().route({
    method,
    url,
    config: { scope, ...(hasPublicView && { hasPublicView }) },
    schema: { summary, ...(description && { description }), ...parts, response },
    async handler(request) {
      const given = Object.assign({}, body && request.body, query && request.query, params && request.params);
      const input = {
        ...(route.input?.(given as never) ?? given),
        ...(hasPublicView && isPublicRequest(request) && { public: true }),
        ...(route.hasAuthor && { author: authorOf(request) }),
      };
      const result = await archive.run(route.task, input as InputOf<Name>);
      if (result === null) throw new HttpError('not_found', route.notFound ?? 'Nothing in the catalogue has this id.');
      return result;
    },
  });
}
