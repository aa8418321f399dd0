// Response schemas in the form that OpenAPI and Fastify expect.
import type * as z from 'zod';
import { problem, problemType } from './problems.ts';

const problems = (description: string) => ({ description, content: { [problemType]: { schema: problem } } });

/** The error responses of every route. */
export const errorResponses = {
  429: problems('The rate limit of this key was exceeded.'),
  503: problems('The store or queue is unavailable, or the backlog is full.'),
  '4xx': problems('The request or document is invalid.'),
  '5xx': problems('The store, queue or server failed.'),
} as const;

/** A response whose media type is not JSON. */
export function content<Type extends string, Schema extends z.ZodType>(
  type: Type,
  schema: Schema,
  description: string,
) {
  return { description, content: { [type]: { schema } } };
}
