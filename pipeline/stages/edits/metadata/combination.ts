// Combines and compares two descriptions of one file.
import { overlay } from '#extractors/annotators/metadata/state.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';

export function restrictionOf({ access, restricted }: Supplied): Supplied {
  return restricted ? { access, restricted } : {};
}

/** The first wins, except that a restriction always does. */
export function combine(first: Supplied, second: Supplied): Supplied {
  return { ...overlay(second, first), ...restrictionOf(second), ...restrictionOf(first) };
}

/** The fields and free columns that both have, with different values. */
export function conflicts(first: Supplied, second: Supplied): string[] {
  const flat = ({ extra, restricted: _, ...fields }: Supplied): Map<string, unknown> =>
    new Map(Object.entries({ ...extra, ...fields }));
  const other = flat(second);
  return [...flat(first)].filter(([name, value]) => (other.get(name) ?? value) !== value).map(([name]) => name);
}
