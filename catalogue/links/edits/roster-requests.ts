// Checks a user's word on an office, or on a name that is no person, and turns it into a durable edit.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { nameWords, slug } from '../names.ts';
import { keyOfOffice } from '../people/office-keys.ts';
import { digestOf, type RosterEdit } from './repository.ts';
import { checkedName, referenceTo } from './requests.ts';
import { findSubject, inBody, listSubjects } from './subjects.ts';

export interface RosterRequest {
  readonly action: Exclude<RosterEdit['action'], 'undo'>;
  /** An id or a name. */
  readonly person: string;
  /** Look for the person in this body only. */
  readonly body?: string | undefined;
  readonly office?: string | undefined;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
}

function refuse(message: string): never {
  throw new MinutebookError('bad_args', message);
}

/** Throws `bad_args` if the request is ambiguous or would change nothing. */
export function rosterEditFor(db: DatabaseSync, request: RosterRequest): RosterEdit {
  const { action, person, from, to } = request;
  const all = inBody(db, listSubjects(db, 'person'), request.body);
  // A removal applies to every body, so it does not matter in which of them the name is found.
  const namesake = action === 'remove' ? all.find(({ name }) => slug(name) === slug(person)) : undefined;
  const { id, name, ambiguous, appearances } = namesake ?? findSubject(db, all, 'person', person);
  if (action === 'remove') {
    // A shorter spelling, such as "Holm" for "Holm Estates", may be a real person's elsewhere.
    const lengthOf = (text: string | null): number => nameWords(text ?? '').length;
    const whole = appearances.filter((each) => lengthOf(each.name) >= lengthOf(name));
    return { subject: 'roster', action, targets: [referenceTo('person', id, whole.length > 0 ? whole : appearances)] };
  }
  for (const date of [from, to])
    if (date !== undefined && !z.iso.date().safeParse(date).success) refuse('Give each date like 2024-03-12.');
  if (from !== undefined && to !== undefined && to < from) refuse('The last day is before the first.');
  const office = checkedName(request.office) ?? refuse('Give the name of the office.');
  const edit = { subject: 'roster' as const, action, targets: [referenceTo('person', id, appearances)], to };
  if (action === 'set-office')
    return ambiguous
      ? refuse(`${name} may be several people. Merge or rename this name first.`)
      : { ...edit, office, from };
  const terms = db
    .prepare('SELECT office_key, office, first_date FROM office_terms WHERE person = ? ORDER BY first_date')
    .all(id);
  const keys = terms.map((term) => String(term.office_key));
  const key = keys.includes(office) ? office : keyOfOffice(office, keys);
  const term =
    terms.find((each) => each.office_key === key) ??
    terms.find((each) => slug(String(each.office ?? '')) === slug(office)) ??
    refuse(`${name} is not shown as ${office}. \`minutebook person\` lists the offices.`);
  if (to !== undefined && to < String(term.first_date ?? '')) refuse(`That term only begins on ${term.first_date}.`);
  return { ...edit, key: digestOf(String(term.office_key)) };
}
