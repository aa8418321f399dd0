// Links pending items and readings to their next treatment.
import type { DatabaseSync } from 'node:sqlite';
import { linkedByUser, settledByUser } from '../outcomes.ts';
import type { ItemIndex } from './business/item-index.ts';
import { type IndexedItem, inOrder } from './business/items.ts';
import type { ItemLink } from './cases.ts';
import type { ItemEdit } from './edits/matters.ts';
import { type Next, treatmentFinder } from './later-treatment.ts';
import { textOrNull } from './values.ts';

/** Call it after the mentions are written. Returns the ids at the ends of the steps that have changed. */
export function writeTreatments(
  db: DatabaseSync,
  index: ItemIndex,
  items: Iterable<IndexedItem>,
  edits: readonly ItemEdit[],
): string[] {
  const text = db.prepare("SELECT group_concat(text, ' ') AS text FROM sections WHERE item = ?");
  const update = db.prepare(
    'UPDATE items SET next_item = ?1, next_reason = ?2 WHERE id = ?3 AND (next_item IS NOT ?1 OR next_reason IS NOT ?2)',
  );
  const find = treatmentFinder(index, ({ id }) => textOrNull(text.get(id)?.text) ?? '');
  const given = new Map<string, Next>(
    editedLinks(index, edits).map(({ from, to, reason }) => [from, { item: to, reason }]),
  );
  const settled = new Set(edits.flatMap(({ action, ids }) => (action === 'settle' ? ids : [])));
  return [...items].flatMap((item) => {
    const { id } = item;
    const best = given.get(id) ?? find(item);
    const next = best?.item && index.get(best.item)?.separated !== item.separated ? undefined : best;
    const to = next?.item ?? null;
    update.run(to, to === null && settled.has(id) ? settledByUser : (next?.reason ?? null), id);
    const steps =
      to === null || given.has(id) ? [] : [{ ...next, from: id, to, reason: `taken up again: ${next?.reason}` }];
    return index.setSteps(id, 'next', steps);
  });
}

/** Each leads from the earlier item to the later one, whichever the user named first. */
export function editedLinks(index: ItemIndex, edits: readonly ItemEdit[]): ItemLink[] {
  return edits.flatMap(({ action, ids }) => {
    const [from, to] = action === 'link' ? inOrder(new Set(ids.flatMap((id) => index.get(id) ?? []))) : [];
    const isLinked = from && to && from.separated === to.separated;
    return isLinked ? { from: from.id, to: to.id, reason: linkedByUser, joinsCases: true } : [];
  });
}
