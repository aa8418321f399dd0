// Restricts a page of the change feed to the public view.
import { hash } from 'node:crypto';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { readCurrentView } from '#pipeline/public/view.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { itemLine } from '../ndjson/item-line.ts';
import type { Change } from './entry.ts';
import type { ChangePage } from './feed.ts';

/** Whatever is withheld now appears as removed. Hashes cover the public view, so they cannot confirm a guessed number. */
export async function publicChanges(store: ProtectedStore, page: ChangePage): Promise<ChangePage> {
  const changes: Change[] = [];
  for (const change of page.changes) changes.push(change.op === 'delete' ? change : await publicChange(store, change));
  return { ...page, changes };
}

async function publicChange(store: ProtectedStore, change: Change): Promise<Change> {
  const view = await orCorruption(readCurrentView(store, change.document));
  const record = view instanceof Error ? null : (view?.record ?? null);
  const open = new Set(record?.items.map(({ id }) => id));
  const all = Array.from({ length: change.items }, (_, index) => `i${index + 1}`);
  const removed = [...all.filter((id) => !open.has(id)), ...change.removed];
  if (record === null) return { ...change, op: 'delete', version: null, sha256: null, items: 0, changed: [], removed };
  const changed = record.items
    .filter(({ id }) => change.changed.some(({ item }) => item === id))
    .map((item) => ({ item: item.id, sha256: hash('sha256', JSON.stringify(itemLine(record, item))) }));
  return { ...change, sha256: hash('sha256', JSON.stringify(record)), items: open.size, changed, removed };
}
