// Schemas into the answers of a route as OpenAPI and Fastify want them: what it gives, and problems for all else.
import type * as z from 'zod';
import { problem, problemType } from './problems.ts';

const problems = (description: string) => ({ description, content: { [problemType]: { schema: problem } } });

/** The answers of every route beside the good one. */
export const otherwise = {
  429: problems('The rate limit of this key was exceeded.'),
  503: problems('The store or queue is unavailable, or the backlog is full.'),
  '4xx': problems('The request or document is invalid.'),
  '5xx': problems('The store, queue or server failed.'),
} as const;

/** An answer whose media type is not JSON. */
export function content<Type extends string, Schema extends z.ZodType>(
  type: Type,
  schema: Schema,
  description: string,
) {
  return { description, content: { [type]: { schema } } };
}
