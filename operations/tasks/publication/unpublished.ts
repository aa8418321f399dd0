// Finds the documents of some files that no public output has.
import { rowsOf } from '#catalogue/check-up/rows.ts';
import type { TaskContext } from '#operations/archive/context.ts';
import { readPublicEntry } from '#pipeline/public/entry.ts';
import type { Absence, LackingDocument } from '#pipeline/public/missing.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { readVersion } from '#pipeline/store/records/repository.ts';

/** `names` are those of the files, by id. */
export async function unpublishedAmong(
  { catalogue, protect }: TaskContext,
  names: ReadonlyMap<string, string>,
): Promise<Required<LackingDocument>[]> {
  let store = await protect(null);
  // A worker on another machine may have read them.
  const behind = [...names.keys()].filter((id) => !store.checked[id]?.version);
  for (const id of behind) catalogue.changed(id);
  if (behind.length > 0) store = await protect(null);
  const sql = 'SELECT id FROM documents WHERE withheld';
  const closed = new Set((await catalogue.read(false, (db) => rowsOf<{ id: string }>(db, sql))).map(({ id }) => id));
  const own = Object.entries(store.checked).filter(([, { file }]) => names.has(file));
  const found = await Array.fromAsync(own, async ([id, { file }]) => {
    const reason = await absenceOf(store, id, closed.has(id));
    return reason ? [{ id, name: names.get(file) ?? id, reason }] : [];
  });
  return found.flat();
}

/** It reads only the records of which the privacy check does not tell enough. */
async function absenceOf(store: ProtectedStore, id: string, isClosed: boolean): Promise<Absence | undefined> {
  const { version, hold, isUnordered, awaits, isTakenDown } = store.checked[id] ?? {};
  if (hold) return isUnordered ? 'unordered' : hold;
  if (!version) return 'failed';
  if (awaits) return isTakenDown ? 'taken-down' : awaits === 'answer' ? 'unanswered' : 'needs-approval';
  const loaded = isClosed ? await readVersion(store, id, version) : null;
  return loaded ? (await readPublicEntry(store, loaded.record, version)).state.absence : undefined;
}
