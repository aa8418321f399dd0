// Notes which files were edited last, so that a running process learns of another's mask without listing the store.
//
//   changes/recent/000000000001     the id of a file
import type { Store } from '../objects/store.ts';

const prefix = 'changes/recent/';
const keptNotes = 100;
const keyOf = (number: number): string => prefix + String(number).padStart(12, '0');

async function noteNumbers(store: Store): Promise<number[]> {
  const numbers = await Array.fromAsync(store.list(prefix), ({ key }) => Number(key.slice(prefix.length)));
  return numbers.filter(Number.isInteger);
}

export async function noteEdit(store: Store, fileId: string): Promise<void> {
  const numbers = await noteNumbers(store);
  let next = (numbers.at(-1) ?? 0) + 1;
  while ((await store.putIfAbsent(keyOf(next), Buffer.from(fileId))) === 'present') next += 1;
  for (const number of numbers.slice(0, -keptNotes)) await store.delete(keyOf(number));
}

/** For an edit of so many files that listing the store is cheaper. */
export const noteEditOfMany = (store: Store): Promise<void> => noteEdit(store, 'many');

/** For more files, a catalogue is quicker to list the store than to look each one up. */
export const maxNamedFiles = 20;

export async function noteEdits(store: Store, fileIds: readonly string[]): Promise<void> {
  if (fileIds.length > maxNamedFiles) await noteEditOfMany(store);
  else for (const id of fileIds) await noteEdit(store, id);
}

/** The files that were edited after the note `seen`. They are null if the notes do not name them all. */
export async function editedSince(store: Store, seen: number): Promise<{ last: number; files: string[] | null }> {
  const [own, next] = seen > 0 ? await Promise.all([store.stat(keyOf(seen)), store.stat(keyOf(seen + 1))]) : [];
  if (own && !next) return { last: seen, files: [] };
  const last = (await noteNumbers(store)).at(-1) ?? 0;
  if (seen < 0 || last < seen || last - seen > keptNotes) return { last, files: null };
  const notes = await Promise.all(Array.from({ length: last - seen }, (_, at) => store.get(keyOf(last - at))));
  const files = notes.map((bytes) => Buffer.from(bytes ?? []).toString());
  return { last, files: files.every((id) => /^[0-9a-f]{64}$/.test(id)) ? files : null };
}
