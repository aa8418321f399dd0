// Matches arrivals and departures to attendees and updates their status.
import type { Movement } from '../../../../parse/people/changes.ts';
import { nameKey } from '../../../../parse/people/person-match.ts';
import { findPerson, type Person } from './people.ts';

export interface Move {
  readonly movement: Movement;
  readonly person: Person;
}

/** Returns the deduplicated movements of attendees and marks their attendance as partial. */
export function takeMovements(people: readonly Person[], movements: readonly Movement[]): Move[] {
  const moves: Move[] = [];
  for (const movement of movements) {
    const { name, initials } = movement.person;
    const person = findPerson(people, nameKey(name, initials), () => true);
    if (!person || moves.some((move) => move.person === person && isSame(move.movement, movement))) continue;
    moves.push({ movement, person });
    person.status = statusAfter(person.status, movement);
  }
  return moves;
}

/** Duplicates have the same time or item. */
function isSame(one: Movement, other: Movement): boolean {
  if (one.change !== other.change) return false;
  if (one.time !== null && other.time !== null)
    return one.time === other.time && (one.item === other.item || one.item === null || other.item === null);
  return one.item === other.item && one.time === other.time;
}

function statusAfter(status: Person['status'], { change }: Movement): Person['status'] {
  if (change === 'recusal') return status;
  if (status === 'present' || status === 'remote' || status === 'unknown') return 'partial';
  return status === 'absent' && change === 'arrival' ? 'partial' : status;
}
