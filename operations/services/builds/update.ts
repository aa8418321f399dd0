// Runs updates in the process that the server has started for them.

import { type Archive, openArchive } from '#operations/archive/archive.ts';
import type { InputOf } from '#operations/tasks/registry.ts';
import type { CallContext } from '#pipeline/system/processes/protocol.ts';
import type { PlaceResult, UpdateStatus } from '#schemas/updates.ts';

interface Order<Input> {
  readonly address: string;
  /** The server's full catalogue. */
  readonly catalogue: string;
  readonly jobs: number;
  readonly input: Input;
}

/** `read` is the id of a file that has just got its record. */
type Event = NonNullable<UpdateStatus['progress']> & { readonly read?: string | null };

export async function update(
  { address, input, ...options }: Order<InputOf<'update'>>,
  { signal, emit }: CallContext<Event>,
): Promise<PlaceResult[]> {
  await using archive = await openArchive({ ...options, store: address, update: 'once' });
  let progress = { place: '', done: 0, total: 0 };
  const report = (change: Partial<typeof progress>, read: string | null = null): void => {
    progress = { ...progress, ...change };
    emit({ ...progress, read });
  };
  const { sources, outputs } = await archive.run('update', input, {
    signal,
    onPlace: ({ place }) => report({ place, done: 0, total: 0 }),
    onStart: (total) => report({ done: 0, total }),
    onOutcome: ({ id, status }) =>
      report({ done: progress.done + 1 }, status === 'read' || status === 'partly-read' ? id : null),
  });
  return [...sources, ...outputs];
}

/** It stays open from one batch to the next, so that nothing is read twice. */
let lasting: Archive | undefined;

export async function updateOutputs(
  { address, input, ...options }: Order<InputOf<'updateOutputs'>>,
  { signal }: CallContext<never>,
): Promise<PlaceResult[]> {
  lasting ??= await openArchive({ ...options, store: address });
  return (await lasting.run('updateOutputs', input, { signal })).outputs;
}
