// Replays users' edits on the automatically linked people of one body.
import { mostFrequent } from '../frequency.ts';
import { slug } from '../names.ts';
import type { LinkedPeople, LinkedPerson } from '../people.ts';
import { digestOf, documentAnchor, type LinkEdit, type Reference } from './repository.ts';

type Entries = LinkedPerson['entries'];

export interface Person {
  readonly id: string;
  readonly entries: Entries;
  /** False for the ambiguous entries of one name, until an edit makes them a person. */
  readonly isLinked: boolean;
  readonly name?: string;
  readonly across?: string;
}

/** Marks the `across` keys that come from an edit. No slug contains a colon. */
export const mergedPrefix = 'merged:';

/** Ends the id of an ambiguous name if a person has the plain one. Commands accept it for any ambiguous name. */
export const ambiguousSuffix = '.unlinked';

export function editPeople(body: string, linked: LinkedPeople, edits: readonly LinkEdit[]): Person[] {
  let people: Person[] = linked.people.map(({ key, entries }) => ({
    id: `${body}/${slug(key)}`,
    entries,
    isLinked: true,
  }));
  const taken = new Set(people.map(({ id }) => id));
  // A name keeps its id when another document makes it ambiguous.
  for (const [id, entries] of Map.groupBy(linked.unlinked, ({ entry }) => `${body}/${slug(entry.name)}`))
    people.push({ id: taken.has(id) ? id + ambiguousSuffix : id, entries, isLinked: false });
  for (const edit of edits) {
    if (edit.subject !== 'person') continue;
    const targets = edit.action === 'split' ? edit.targets.slice(0, 1) : edit.targets;
    const found = [...new Set(targets.flatMap((target) => peopleOf(people, target)))];
    const edited = edit.action === 'split' ? split(body, found, edit) : merge(found, edit);
    people = [...people.filter((person) => !found.includes(person)), ...edited];
  }
  return people;
}

/** By spelling within the reference's documents. The id decides between namesakes, and when the documents are gone. */
function peopleOf(people: readonly Person[], reference: Reference): Person[] {
  const documents = new Set(reference.documents);
  const anchored = people.filter(({ entries }) =>
    entries.some(
      ({ entry }) => reference.spellings.includes(digestOf(entry.name)) && documents.has(documentAnchor(entry.meeting)),
    ),
  );
  const byId = (anchored.length > 0 ? anchored : people).filter(
    ({ id, isLinked }) =>
      digestOf(id) === reference.id || (!isLinked && digestOf(id + ambiguousSuffix) === reference.id),
  );
  return [...byId, ...anchored].slice(0, 1);
}

const because = (reason: string, entries: Entries): Entries => entries.map(({ entry }) => ({ entry, reason }));

export const printedName = (entries: Entries): string =>
  mostFrequent(
    entries.map(({ entry }) => entry.name),
    '',
  );

/** A rename is a merge of one person. The targets of a merge in other bodies get the same `across` key there. */
function merge(found: readonly Person[], edit: LinkEdit): Person[] {
  const [first] = found;
  if (first === undefined) return [];
  const entries = found.flatMap((person) =>
    person === first && person.isLinked ? person.entries : because('merged by a user', person.entries),
  );
  const name = edit.name ?? first.name ?? printedName(first.entries);
  return [
    { ...first, name, entries, isLinked: true, ...(edit.acrossBodies && { across: `${mergedPrefix}${edit.number}` }) },
  ];
}

function split(body: string, found: readonly Person[], edit: LinkEdit): Person[] {
  const [documents, spellings] = [new Set(edit.targets[1]?.documents), new Set(edit.targets[1]?.spellings)];
  return found.flatMap((person) => {
    const { leaving = [], staying = [] } = Object.groupBy(person.entries, ({ entry }) =>
      documents.has(documentAnchor(entry.meeting)) || spellings.has(digestOf(entry.name)) ? 'leaving' : 'staying',
    );
    const name = edit.name ?? printedName(leaving);
    const id = `${body}/${slug(name)}.split-${edit.number}`;
    const parts = [
      { ...person, entries: staying },
      { id, name, isLinked: true, entries: because('split by a user', leaving) },
    ];
    return parts.filter(({ entries }) => entries.length > 0);
  });
}
