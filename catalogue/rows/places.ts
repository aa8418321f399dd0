// Converts evidence to the location columns.
import type { Evidence } from '#schemas/evidence.ts';
import type { Item } from '#schemas/record.ts';

interface Place {
  readonly page: number | null;
  readonly box: string | null;
  readonly text_start: number | null;
  readonly text_end: number | null;
}

/** The first location of a fact; all null for a fact without evidence. */
export function placeOf([first]: readonly Evidence[]): Place {
  if (first === undefined) return { page: null, box: null, text_start: null, text_end: null };
  return { page: first.page, box: JSON.stringify(first.box), text_start: first.start, text_end: first.end };
}

/** The page on which a fact of an item begins. One without evidence, which a person has typed, has the page of the item. */
export function citedPage({ evidence }: Pick<Item, 'evidence'>, item: Item): number {
  return evidence[0]?.page ?? item.pageStart;
}

/** All locations of a fact as JSON. */
export function placesOf(evidence: readonly Evidence[]): string {
  return JSON.stringify(evidence.map(({ page, box, start, end }) => ({ page, box, start, end })));
}

/** SQLite has no booleans. */
export function flag(value: boolean): 0 | 1 {
  return value ? 1 : 0;
}

/** A nullable flag. */
export function optionalFlag(value: boolean | null): 0 | 1 | null {
  return value === null ? null : flag(value);
}
