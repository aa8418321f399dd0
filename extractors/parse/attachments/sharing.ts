// Decides whether enough rows share a value's shape for it to be a field.
import type { Field } from './fields.ts';
import type { List, OpenRow } from './rows.ts';
import { attachmentThresholds as t } from './thresholds.ts';

/** A row with a field of some shape, and its title without that. */
export interface Shared {
  readonly row: OpenRow;
  readonly field: Field;
  readonly rest: string;
}

/** The lists in which a shape is a field: all if the document's rows share it, or else those whose own rows do. */
export function listsWith(sharing: readonly Shared[], rows: readonly OpenRow[]): Set<List> {
  const lists = Map.groupBy(sharing, ({ row }) => row.list);
  if (isField(sharing, rows.length, false)) return new Set(lists.keys());
  return new Set([...lists].flatMap(([list, own]) => (isField(own, list.rows.length, true) ? [list] : [])));
}

/** A list that differs from the others of its document needs one row more. */
function isField(some: readonly Shared[], total: number, isException: boolean): boolean {
  const { kind, shape } = some[0]?.field ?? {};
  const needs = Math.max(1, Math.min(...some.map(({ field }) => field.needs)));
  const values = some.map(({ field }) => field.value);
  const differ = (texts: readonly string[]): boolean => new Set(texts).size > some.length / 2;
  const isMost = some.length >= t.sharedRows * total;
  // "Local plan 12-3" and "Local plan 12-4" would have one title.
  if (needs > 1 && !differ(some.map(({ rest }) => rest))) return false;
  if (kind === 'number') {
    // "10 Year Plan" and "5 Year Budget" do not count upwards.
    const counts = needs === 1 || values.some((value, i) => Number(value) + 1 === Number(values[i + 1]));
    return counts && some.length >= Math.min(total, 2) && (isMost || isException);
  }
  if (some.length < needs + Number(isException)) return false;
  if (shape === 'access') {
    // A template has one word for open and one for closed. Where all words have capitals, a few titles may begin with "Public".
    const [words, kinds] = [new Set(values).size, new Set(some.map(({ field }) => field.kind)).size];
    const isShown = needs < 3 || (words === kinds && (kinds > 1 || total >= t.openRows));
    return some.length === total && words <= 2 && isShown;
  }
  return isMost && (kind !== 'reference' || differ(values));
}
