// Links arrivals, departures and recusals to the assembled people and items.

import type { AttendanceChange } from '../../schemas/meeting.ts';
import { barredBy } from '../annotations/regions.ts';
import { itemIndexAt, itemSpan, offsetIn, overlap } from '../annotations/spans.ts';
import type { Segmented } from '../outline/model.ts';
import { attendeeKey, type Scope } from '../parse/context.ts';
import type { Movement } from '../parse/people/changes.ts';
import { changeOf, itemsNamed } from '../parse/people/changes.ts';
import type { Annotated } from './draft.ts';

/** A change of someone whom no source lists as an attendee is left out. */
export function buildChanges(
  { reading, notes, segmented: ruled }: Annotated,
  { segmented, context }: Scope,
): AttendanceChange[] {
  const changes = reading.movements.flatMap((movement) => {
    if (barredBy(notes.regions ?? [], 'attendee', movement.span)) return [];
    const { name } = movement.person;
    const person = context.personId(name);
    if (attendeeKey(context, name) === null && reading.context.personId(name) === null) return [];
    const items = segmented === ruled ? [movement.item] : itemsOf(movement, ruled, segmented);
    return items.map((item) => ({ name, ...changeOf({ ...movement, item }, person, segmented) }));
  });
  const kept: typeof changes = [];
  for (const change of changes)
    if (!kept.some((other) => (other.person ?? other.name) === (change.person ?? change.name) && isSame(other, change)))
      kept.push(change);
  return kept.map(({ name: _name, ...change }) => change);
}

/** Duplicates have the same time or item. */
function isSame(one: AttendanceChange, other: AttendanceChange): boolean {
  const isAnywhere = one.time !== null && (one.item === null || other.item === null);
  return one.change === other.change && one.time === other.time && (one.item === other.item || isAnywhere);
}

/** A change belongs to the items that it names, or else to the one in which it is printed. */
function itemsOf(
  { span: { start, end }, change, item }: Movement,
  before: Segmented,
  outline: Segmented,
): (string | null)[] {
  const named = itemsNamed(outline.folded.slice(start, end), outline).map(({ id }) => id);
  if (named.length > 0) return change === 'recusal' || change === 'missed' ? named : named.slice(0, 1);
  const old = before.items.findIndex(({ id }) => id === item);
  const offset = old < 0 || old === itemIndexAt(before, start) ? start : offsetIn(before, old);
  return [
    outline.items.findLast((each) => overlap(itemSpan(each), { start: offset, end: offset + 1 }) > 0)?.id ?? null,
  ];
}
