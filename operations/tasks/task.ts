// The form of a task: one schema for its input, and a function that returns data. It prints nothing.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { portable } from '#catalogue/portable.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { TaskContext } from '../archive/context.ts';

/** What a caller gives besides data: a signal, and the task's optional callbacks, such as one for progress. */
export type Call<Hooks = unknown> = Hooks & { readonly signal: AbortSignal };

export interface Task<Schema extends z.ZodType = z.ZodType, Result = unknown, Hooks = unknown> {
  /** Has the task's defaults. */
  readonly input: Schema;
  /** Warnings are part of the result. Null stands for something that was not found. */
  run(context: TaskContext, input: z.output<Schema>, call: Call<Hooks>): Promise<Result>;
}

export function defineTask<Schema extends z.ZodType, Result, Hooks = unknown>(task: {
  readonly input: Schema;
  run(context: TaskContext, input: z.output<Schema>, call: Hooks & { readonly signal: AbortSignal }): Promise<Result>;
}): Task<Schema, Result, Hooks> {
  return task;
}

export const publicFlag = z.boolean().default(false).describe('use only the public view');

/**
 * A task that only reads the catalogue, or with the input `public` the public one. If `query` takes longer in a larger
 * archive, list it in `catalogue/live/slow-queries.ts`.
 */
export function defineQuery<Shape extends z.ZodRawShape, Result>(
  schema: z.ZodObject<Shape, z.core.$strict>,
  query: (db: DatabaseSync, input: z.output<z.ZodObject<Shape, z.core.$strict>>) => Result,
): Task<z.ZodObject<Shape & { public: typeof publicFlag }, z.core.$strict>, Result> {
  return {
    input: z.strictObject({ ...schema.shape, public: publicFlag }),
    run({ catalogue }, given) {
      const { public: isPublic, ...input } = given as { public: boolean };
      return catalogue.read(isPublic, portable(query, input as Parameters<typeof query>[1]));
    },
  };
}

/** An entry point can use `path` to name the value as its user knows it. */
export class InputError extends MinutebookError {
  readonly path: readonly PropertyKey[];
  readonly reason: string;

  constructor(path: readonly PropertyKey[], reason: string) {
    super('bad_args', path.length === 0 ? `${reason}.` : `${path.join('.')}: ${reason}.`);
    this.path = path;
    this.reason = reason;
  }
}

/** Throws `bad_args` with the name of the first invalid value. */
export function parseInput<Input>(schema: z.ZodType<Input>, input: unknown): Input {
  const parsed = schema.safeParse(input);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new InputError(issue?.path ?? [], issue?.message ?? 'Invalid input');
}
