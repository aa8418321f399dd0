// Decides which items of a record are withheld from the public.

import type { Closure } from '#schemas/closure.ts';
import { hasWords } from '#schemas/evidence.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { Scanned, ScannedItem } from './source.ts';

export type Reason = `closed-${Closure['scope'] | 'parent' | 'attachment'}` | 'possibly-closed' | 'mask-unanchored';

/** The reason for each withheld item, by id. */
export function withheldItems(
  { items, review }: Pick<Scanned, 'items'> & Pick<MinutesRecord, 'review'>,
  closures: readonly Closure[],
): Map<string, Reason> {
  const reasons = new Map<string, Reason>();
  const byId = new Map(items.map((item) => [item.id, item]));
  let lastClosed: ScannedItem | null = null;
  for (const item of items) {
    const { id, parent, public: isPublic, closedReason } = item;
    const closure = closures.find((found) => found.items.includes(id));
    if (closure) reasons.set(id, `closed-${closure.scope}`);
    else if (isPublic === false || closedReason !== null) reasons.set(id, 'closed-item');
    else if (parent !== null && reasons.has(parent) && !review?.openedItems.includes(id))
      reasons.set(id, 'closed-parent');
    else if (closures.some(({ suspectedItems }) => suspectedItems.includes(id))) reasons.set(id, 'possibly-closed');
    if (lastClosed && mayContinue(lastClosed, item, byId)) reasons.set(id, reasons.get(id) ?? 'possibly-closed');
    else lastClosed = reasons.has(id) ? item : null;
  }
  return reasons;
}

/** The ids of an item, and of the later ones that are withheld only by the closures that withhold it. */
export function withheldOnward({ items }: Pick<Scanned, 'items'>, closures: readonly Closure[], id: string): string[] {
  const covers = (closure: Closure, item: string): boolean =>
    closure.items.includes(item) || closure.suspectedItems.includes(item);
  const ended = closures.filter((closure) => covers(closure, id));
  const later = items
    .slice(items.findIndex((item) => item.id === id) + 1)
    .map((item) => (ended.some((closure) => covers(closure, item.id)) ? { ...item, public: null } : item));
  const before = withheldItems({ items }, closures);
  const after = withheldItems(
    { items: later },
    closures.filter((closure) => !ended.includes(closure)),
  );
  return [id, ...later.flatMap((item) => (before.has(item.id) && !after.has(item.id) ? item.id : []))];
}

/**
 * A subheading or list entry within a closed item may have been taken for a new item. It breaks the numbering of the
 * closed item, and that of its own level too:
 *
 *   3. Staffing   ← closed          CLAIMS
 *   Salaries      ← may continue      2041 Flooded cellar   ← closed
 *                                   BUS SHELTER             ← follows CLAIMS
 */
function mayContinue(closed: ScannedItem, next: ScannedItem, byId: ReadonlyMap<string, ScannedItem>): boolean {
  const isListed = next.evidence[0] !== undefined && !hasWords(next.evidence[0]);
  if (next.public === true || isListed || !breaksNumbering(closed, next)) return false;
  let sibling: ScannedItem | undefined = closed;
  while (sibling && sibling.parent !== next.parent) sibling = byId.get(sibling.parent ?? '');
  return breaksNumbering(sibling ?? closed, next);
}

/** File numbers have at least this many digits. They come in any order, and no list within an item uses them. */
const fileNumberDigits = 5;

function breaksNumbering({ number: before }: ScannedItem, { number }: ScannedItem): boolean {
  if (!before || !/\d/u.test(before)) return false;
  if (!number || !/\d/u.test(number)) return true;
  const [earlier, later] = [before, number].map((each) => /^(\d+)(?:\.(\d*))?$/u.exec(each));
  if (!earlier?.[1] || !later?.[1]) return false;
  if (later[1].length >= fileNumberDigits && later[1].length === earlier[1].length && number !== before) return false;
  // 3.10 follows 3.9.
  return (Number(later[1]) - Number(earlier[1]) || Number(later[2] ?? 0) - Number(earlier[2] ?? 0)) <= 0;
}
