// Makes record ids unique in the catalogue by prefixing the document id.
import type { MinutesRecord } from '#schemas/record.ts';

export interface Ids {
  /** `i3` → `<document>.i3`. */
  of(id: string): string;
  /** The same for a reference; null where the record has no such entry. */
  person(id: string | null): string | null;
  item(id: string | null): string | null;
}

/** The ids of one record. Dangling references become null. */
export function idsOf(record: MinutesRecord): Ids {
  const of = (id: string): string => `${record.id}.${id}`;
  const people = new Set(record.attendance.map(({ id }) => id));
  const items = new Set(record.items.map(({ id }) => id));
  return {
    of,
    person: (id) => (id !== null && people.has(id) ? of(id) : null),
    item: (id) => (id !== null && items.has(id) ? of(id) : null),
  };
}
