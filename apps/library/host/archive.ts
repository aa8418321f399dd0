// Runs the library's calls as tasks. A host process serves a single archive, or `extract` without one.
import * as z from 'zod';
import { type Archive, openArchive, openArchiveWithoutStore } from '#operations/archive/archive.ts';
import type { HooksOf, InputOf, ResultOf, TaskName } from '#operations/tasks/registry.ts';
import { InputError, parseInput } from '#operations/tasks/task.ts';
import { type Lacking, lackingText } from '#pipeline/public/missing.ts';

const request = z.looseObject({
  archive: z
    .strictObject({ store: z.string(), create: z.boolean().default(true), catalogue: z.string().optional() })
    .optional(),
  options: z.looseObject({}).default({}),
});

let opening: Promise<Archive> | undefined;
let warning = '';

const onLacking = (lacking: Lacking): void => {
  warning = lackingText(lacking);
};

/** These would not show otherwise that the public view lacks documents. */
const searches: readonly TaskName[] = ['search', 'compare', 'decisions', 'spending', 'sql'];

/** The client says with every call which archive it means, because an idle host ends and is started again. */
export function archiveOf(input: unknown, { mayCreate = false } = {}): Promise<Archive> {
  const { archive } = parseInput(request, input);
  opening ??= (
    archive ? openArchive({ ...archive, create: mayCreate && archive.create, onLacking }) : openArchiveWithoutStore()
  ).catch((error: unknown) => {
    opening = undefined;
    throw error;
  });
  return opening;
}

export const closeArchive = async (): Promise<void> => (await opening)?.close();

/** The task's input is the call's arguments together with its `options`. */
export async function runTask<Name extends TaskName>(
  name: Name,
  input: unknown,
  hooks: HooksOf<Name> & { readonly signal: AbortSignal },
): Promise<ResultOf<Name>> {
  const { archive: _, options, ...values } = parseInput(request, input);
  try {
    const result = await (await archiveOf(input)).run(name, { ...options, ...values } as InputOf<Name>, hooks);
    return warning && options.public && searches.includes(name)
      ? Object.assign(result as ResultOf<Name> & object, { warning })
      : result;
  } catch (error) {
    if (!(error instanceof InputError) || String(error.path[0]) in values) throw error;
    throw new InputError(['options', ...error.path], error.reason);
  }
}

/** A method of the library that returns what its task does. */
export const forward =
  <Name extends TaskName>(name: Name) =>
  (input: unknown, { signal }: { readonly signal: AbortSignal }): Promise<ResultOf<Name>> =>
    runTask(name, input, { signal } as HooksOf<Name> & { signal: AbortSignal });
