// Stores the new name of a file that was renamed or moved. It is an input, because the file's records must follow.
import * as z from 'zod';
import type { DocumentInput } from '#schemas/edits/input.ts';
import { appendInput } from '../edits/repository.ts';
import type { Store } from '../objects/store.ts';

const newName = z.object({ formatVersion: z.literal(1), path: z.string() });

/** The path within its delivery. Null if the file still has its first. */
export function newNameIn(inputs: readonly DocumentInput[]): string | null {
  const last = inputs.findLast(({ kind }) => kind === 'name');
  return last ? newName.parse(last.data).path : null;
}

export async function storeNewName(store: Store, fileId: string, path: string): Promise<void> {
  const data: z.infer<typeof newName> = { formatVersion: 1, path };
  await appendInput(store, fileId, (inputs) => (newNameIn(inputs) === path ? null : { kind: 'name', at: null, data }));
}
