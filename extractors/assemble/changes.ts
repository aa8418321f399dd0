// Links arrivals, departures, recusals and participants to the assembled people and items.
import type { AttendanceChange } from '../../schemas/record.ts';
import { factSpan, itemIndexAt, itemSpan, offsetIn, overlap } from '../annotations/spans.ts';
import { changeOf, itemsNamed } from '../parse/people/changes.ts';
import { participationOf } from '../parse/people/participants.ts';
import type { Segmented } from '../segment/model.ts';
import { spanKey } from '../text/span.ts';
import type { People } from './attendance.ts';
import type { RuleReading } from './draft.ts';
import type { MinutesFacts } from './facts.ts';

export function buildChanges(
  reading: RuleReading,
  people: People,
  segmented: Segmented,
): Pick<MinutesFacts, 'changes' | 'participants'> {
  const changes = people.isUnchanged ? reading.changes : ofPeople(reading, people);
  if (segmented === reading.segmented) return { changes, participants: reading.participants };
  const groups = Map.groupBy(changes, (each) => `${each.person} ${each.change} ${spanKey(factSpan(each))}`);
  return {
    changes: [...groups.values()].flatMap(([first]) => (first ? underItems(first, reading.segmented, segmented) : [])),
    participants: participationOf(segmented, reading.mentions, 0).participants,
  };
}

/** Adds the changes of people whom the rules did not know. */
function ofPeople({ changes, movements, attendance, context, segmented }: RuleReading, people: People) {
  const linked = changes.map((change) => {
    const name = attendance.find(({ id }) => id === change.person)?.name;
    return { ...change, person: people.newId(change.person) ?? (name ? people.personId(name) : null) };
  });
  for (const movement of movements.filter(({ person }) => context.personId(person.name) === null)) {
    const added = changeOf(movement, people.personId(movement.person.name), segmented);
    const isKnown = linked.some(
      ({ person, change, item }) => person === added.person && change === added.change && item === added.item,
    );
    if (added.person !== null && !isKnown) linked.push(added);
  }
  return linked;
}

/** A change belongs to the items that it names, or else to the one in which it is printed. */
function underItems(change: AttendanceChange, before: Segmented, outline: Segmented): AttendanceChange[] {
  const { start, end } = factSpan(change);
  const named = itemsNamed(outline.folded.slice(start, end), outline).map(({ id }) => id);
  if (named.length > 0)
    return (change.change === 'recusal' ? named : named.slice(0, 1)).map((item) => ({ ...change, item }));
  const old = before.items.findIndex(({ id }) => id === change.item);
  const offset = old < 0 || old === itemIndexAt(before, start) ? start : offsetIn(before, old);
  const around = outline.items.findLast((item) => overlap(itemSpan(item), { start: offset, end: offset + 1 }) > 0);
  return [{ ...change, item: around?.id ?? null }];
}
