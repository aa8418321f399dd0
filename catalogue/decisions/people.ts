// Treats the seats that one person has in several bodies as one, under the id that the list of people gives.
import type { DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { fullestName, readSeats } from '../browse/seats.ts';
import { currentPersonId } from '../current-ids.ts';
import { nameWords } from '../links/names.ts';
import type { Entry } from './entries.ts';

export interface Person {
  readonly id: string;
  readonly name: string;
  readonly organization: string | null;
  readonly spellings: readonly string[];
  readonly isAmbiguous: boolean;
}

/** By the id of each seat. */
export type People = ReadonlyMap<string, Person>;

const kept = new WeakMap<readonly Entry[], People>();

export function peopleOf(db: DatabaseSync, entries: readonly Entry[]): People {
  return kept.getOrInsertComputed(entries, () => readPeople(db));
}

function readPeople(db: DatabaseSync): People {
  const people = new Map<string, Person>();
  for (const seats of Map.groupBy(readSeats(db), ({ id, across }) => across ?? id).values()) {
    const [{ id = '', organization = null, ambiguous = 0 } = {}] = seats;
    const spellings = seats.flatMap(({ names }): string[] => JSON.parse(names));
    const person = { id, name: fullestName(seats), organization, spellings, isAmbiguous: ambiguous === 1 };
    for (const seat of seats) people.set(seat.id, person);
  }
  return people;
}

/** Names to suggest when several people fit. */
const shownNames = 8;

/** Takes an id, or words of a name. Throws `bad_args` unless exactly one person fits. */
export function personNamed(db: DatabaseSync, people: People, typed: string): Person {
  const byId = people.get(currentPersonId(db, typed) ?? '');
  if (byId) return byId;
  const wanted = new Set(nameWords(typed));
  const fitting = [...new Set(people.values())].filter(
    ({ spellings }) => wanted.size > 0 && spellings.some((name) => wanted.isSubsetOf(new Set(nameWords(name)))),
  );
  const certain = fitting.filter(({ isAmbiguous }) => !isAmbiguous);
  const [only, second] = certain.length > 0 ? certain : fitting;
  if (only && !second) return only;
  const ids = fitting.slice(0, shownNames).map(({ id }) => id);
  throw new MinutebookError(
    'bad_args',
    only
      ? `Several people match ${JSON.stringify(typed)}. Give more of the name, or one of these ids: ${ids.join(', ')}.`
      : `No person matches ${JSON.stringify(typed)}. Check the spelling in the list of people.`,
  );
}
