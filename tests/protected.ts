// Stands in for the boundary in tests of what comes after it, whose records have nothing to inherit.
import type { Protect, ProtectedStore } from '#pipeline/public/protected-store.ts';
import { requireAppliedMasks } from '#pipeline/store/edits/archive-masks.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { listDocuments } from '#pipeline/store/records/repository.ts';

/** Counts every current record as checked and public by its wording, and those in `more`. */
export async function assumeProtected(
  store: Store,
  more: Record<string, { version: string }> = {},
): Promise<ProtectedStore> {
  const entries = await Array.fromAsync(listDocuments(store), ({ id, fileId, record }) => [
    id,
    { file: fileId, version: record?.version ?? null, fingerprint: '', answer: 'by-wording' },
  ]);
  const others = Object.entries(more).map(([id, each]) => [id, { answer: 'by-wording', fingerprint: '', ...each }]);
  return { ...store, checked: { ...Object.fromEntries([...entries, ...others]) } };
}

export const withBoundary = (store: Store): { store: Store; protect: Protect } => ({
  store,
  protect: () => requireAppliedMasks(store).then(() => assumeProtected(store)),
});
