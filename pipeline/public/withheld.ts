// Decides which parts of a record the public view withholds.
import type { Closure } from '../../schemas/closure.ts';
import type { Evidence } from '../../schemas/evidence.ts';
import type { Item, MinutesRecord } from '../../schemas/record.ts';

export type Reason = `closed-${Closure['scope'] | 'parent' | 'attachment'}` | 'possibly-closed';

/** Holds no text from the document, so the list can be published. */
export interface Withheld {
  readonly document: string;
  readonly type: 'document' | 'item' | 'attachment';
  readonly id: string;
  readonly page: number | null;
  readonly reason: Reason;
}

/** The reason for each withheld item, by id. */
export function withheldItems({ items }: MinutesRecord, closures: readonly Closure[]): Map<string, Reason> {
  const reasons = new Map<string, Reason>();
  let lastClosed: Item | null = null;
  for (const item of items) {
    const { id, parent, public: isPublic, closedReason } = item;
    const closure = closures.find((found) => found.items.includes(id));
    if (closure) reasons.set(id, `closed-${closure.scope}`);
    else if (isPublic === false || closedReason !== null) reasons.set(id, 'closed-item');
    else if (parent !== null && reasons.has(parent)) reasons.set(id, 'closed-parent');
    else if (closures.some(({ suspectedItems }) => suspectedItems.includes(id))) reasons.set(id, 'possibly-closed');
    if (lastClosed && mayContinue(lastClosed, item)) reasons.set(id, reasons.get(id) ?? 'possibly-closed');
    else lastClosed = reasons.has(id) ? item : null;
  }
  return reasons;
}

/** A subheading or list entry within a closed item may have been taken for a new item. It breaks the numbering. */
function mayContinue(closed: Item, next: Item): boolean {
  if (next.public === true || !/\d/u.test(closed.number ?? '')) return false;
  return !/\d/u.test(next.number ?? '') || Number(next.number) <= Number(closed.number);
}

/** Returns a test for evidence that lies in closed text. Text belongs to the last heading before it. */
export function closedTextTest(
  { items }: MinutesRecord,
  closures: readonly Closure[],
  withheld: ReadonlyMap<string, Reason>,
): (evidence: Evidence) => boolean {
  const headings = [...Map.groupBy(items, ({ evidence }) => evidence[0]?.start ?? Infinity)]
    .map(([start, group]) => ({
      start,
      page: group[0]?.pageStart ?? 1,
      closed: group.every(({ id }) => withheld.has(id)),
    }))
    .sort((a, b) => a.start - b.start);
  // A closure without items began after the last one, and covers what is appended.
  const last = items.at(-1)?.sections.at(-1)?.evidence.at(-1);
  if (last !== undefined && closures.some((closure) => closure.items.length + closure.suspectedItems.length === 0))
    headings.push({ start: last.end, page: last.page, closed: true });
  // Page furniture follows the body in the canonical text. That of an open page is open.
  return ({ start, page }) => {
    const heading = headings.findLast((candidate) => candidate.start <= start);
    return heading?.closed === true && page >= heading.page;
  };
}
