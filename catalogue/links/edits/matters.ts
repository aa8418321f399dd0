// Finds the items that users have linked, settled or separated from their case.
import type { DatabaseSync } from 'node:sqlite';
import { itemOf } from './items.ts';
import type { LinkEdit, MatterEdit } from './repository.ts';

export interface ItemEdit {
  readonly action: MatterEdit['action'];
  /** Of those items that are still there. */
  readonly ids: readonly string[];
}

export function itemEdits(db: DatabaseSync, edits: readonly LinkEdit[]): ItemEdit[] {
  return edits.flatMap((edit) =>
    edit.subject === 'matter'
      ? { action: edit.action, ids: edit.targets.flatMap((each) => itemOf(db, each) ?? []) }
      : [],
  );
}

/** By item, a number for the case that a user made of it. An item that is linked to one of them later joins it. */
export function separatedItems(edits: readonly ItemEdit[]): Map<string, number> {
  const separated = new Map<string, number>();
  for (const [index, { action, ids }] of edits.entries()) {
    const [own] = action === 'separate' ? [index] : ids.flatMap((id) => separated.get(id) ?? []);
    if (own !== undefined) for (const id of ids) separated.set(id, own);
  }
  return separated;
}

export const isDivided = (separated: ReadonlyMap<string, number>, one: string, other: string): boolean =>
  separated.get(one) !== separated.get(other);
