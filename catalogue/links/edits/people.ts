// Replays users' edits on the automatically linked people of one body.
import { mostFrequent } from '../frequency.ts';
import { fullness, mayStandFor, nameForm } from '../name-forms.ts';
import { slug } from '../names.ts';
import type { LinkedPeople, LinkedPerson } from '../people/linking.ts';
import { digestOf, documentAnchor, type LinkEdit, type NameEdit, type Numbered, type Reference } from './repository.ts';

type Entries = LinkedPerson['entries'];

export interface Person {
  readonly id: string;
  readonly entries: Entries;
  /** False for the ambiguous entries of one name, until an edit makes them a person. */
  readonly isLinked: boolean;
  readonly name?: string | undefined;
  readonly across?: string;
  /** A user has merged, split or renamed it, and thereby confirmed that it is a person. */
  readonly isEdited?: boolean;
}

/** Marks the `across` keys that come from an edit. No slug contains a colon. */
export const mergedPrefix = 'merged:';

/** Ends the id of an ambiguous name if a person has the plain one. Commands accept it for any ambiguous name. */
export const ambiguousSuffix = '.unlinked';

/** `formerIds` are those that the body may have had when an edit was made. */
export function editPeople(
  body: string,
  linked: LinkedPeople,
  edits: readonly LinkEdit[],
  formerIds: readonly string[],
): Person[] {
  let people: Person[] = linked.people.map(({ key, name, entries }) => ({
    id: `${body}/${slug(key)}`,
    name,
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
    if (edit.action !== 'split' && !agreesWithLinks(people, edit))
      for (const target of targets) people = withShortNameApart(body, people, target);
    const found = [...new Set(targets.flatMap((target) => peopleOf(people, target, formerIds)))];
    const edited = edit.action === 'split' ? split(body, found, edit) : merge(found, edit);
    people = [...people.filter((person) => !found.includes(person)), ...edited];
  }
  return people;
}

/** A name that a user has removed is nobody's in any body, also in later imports. */
export function removalTest(edits: readonly LinkEdit[]): (entry: { readonly name: string }) => boolean {
  const targets = edits.flatMap((edit) => (edit.subject === 'roster' && edit.action === 'remove' ? edit.targets : []));
  const removed = new Set(targets.flatMap(({ spellings }) => spellings));
  return ({ name }) => removed.size > 0 && removed.has(digestOf(name));
}

function anchorTest(reference: Reference): (linked: Entries[number]) => boolean {
  const [documents, spellings] = [new Set(reference.documents), new Set(reference.spellings)];
  return ({ entry }) => spellings.has(digestOf(entry.name)) && documents.has(documentAnchor(entry.meeting));
}

/** A person's entries by spelling. Every edit looks at every person, so this is computed once. */
const placesOf = new WeakMap<Entries, Map<string, Entries>>();

function holdersOf(people: readonly Person[], reference: Reference): Person[] {
  const isAnchor = anchorTest(reference);
  return people.filter(({ entries }) => {
    const places = placesOf.getOrInsertComputed(entries, () =>
      Map.groupBy(entries, ({ entry }) => digestOf(entry.name)),
    );
    return reference.spellings.some((spelling) => places.get(spelling)?.some(isAnchor));
  });
}

/** True if the linking has by now made one person of all targets, and the user's name for them fits that person. */
function agreesWithLinks(people: readonly Person[], { targets, name }: Numbered<NameEdit>): boolean {
  const [only, second] = new Set(targets.flatMap((target) => holdersOf(people, target)));
  if (only === undefined || second !== undefined) return only === undefined;
  return name === undefined || only.entries.every(({ entry }) => mayStandFor(entry.name, name));
}

/**
 * A user who says who "Holm" is overrules the linking, which may by now take "Holm" for somebody else. Those entries are
 * made a person again, so that the edit does not also apply to that other person.
 */
function withShortNameApart(body: string, people: readonly Person[], reference: Reference): Person[] {
  const isAnchor = anchorTest(reference);
  const spellings = new Set(reference.spellings);
  const isSpelled = ({ entry }: Entries[number]): boolean => spellings.has(digestOf(entry.name));
  const holders = holdersOf(people, reference);
  const anchors = holders.flatMap(({ entries }) => entries.filter(isAnchor));
  const rankOf = ({ entry }: Entries[number]): number => {
    const form = nameForm(entry.name);
    return form === null ? 0 : fullness(form);
  };
  const rank = anchors.reduce((highest, anchor) => Math.max(highest, rankOf(anchor)), 0);
  const fuller = holders.filter(({ entries, isEdited }) => !isEdited && entries.some((one) => rankOf(one) > rank));
  if (fuller.length === 0) return [...people];
  const leaving = new Set(
    holders.flatMap((person) =>
      person.isEdited ? [] : person.entries.filter(fuller.includes(person) ? isAnchor : isSpelled),
    ),
  );
  const rest = people
    .map((person) =>
      holders.includes(person) ? { ...person, entries: person.entries.filter((one) => !leaving.has(one)) } : person,
    )
    .filter(({ entries }) => entries.length > 0);
  let id = `${body}/${slug(printedName([...leaving]))}`;
  while (rest.some((person) => person.id === id)) id += ambiguousSuffix;
  return [{ id, entries: [...leaving], isLinked: false }, ...rest];
}

/** By spelling within the reference's documents. The id decides between namesakes, and when the documents are gone. */
function peopleOf(people: readonly Person[], reference: Reference, formerIds: readonly string[]): Person[] {
  const anchored = holdersOf(people, reference);
  // Without an anchor, a former id may be that of another body, whose edit this is.
  const bodies = anchored.length > 1 ? formerIds : [];
  const byId = (anchored.length > 0 ? anchored : people).filter(({ id, isLinked }) =>
    [id, ...bodies.map((body) => body + id.slice(id.lastIndexOf('/')))].some(
      (each) => digestOf(each) === reference.id || (!isLinked && digestOf(each + ambiguousSuffix) === reference.id),
    ),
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
function merge(found: readonly Person[], edit: Numbered<NameEdit>): Person[] {
  const [first] = found;
  if (first === undefined) return [];
  const entries = found.flatMap((person) =>
    person === first && person.isLinked ? person.entries : because('merged by a user', person.entries),
  );
  const name = edit.name ?? first.name ?? printedName(first.entries);
  return [
    {
      ...first,
      name,
      entries,
      isLinked: true,
      isEdited: true,
      ...(edit.acrossBodies && { across: `${mergedPrefix}${edit.number}` }),
    },
  ];
}

function split(body: string, found: readonly Person[], edit: Numbered<NameEdit>): Person[] {
  const [documents, spellings] = [new Set(edit.targets[1]?.documents), new Set(edit.targets[1]?.spellings)];
  return found.flatMap((person) => {
    const { leaving = [], staying = [] } = Object.groupBy(person.entries, ({ entry }) =>
      documents.has(documentAnchor(entry.meeting)) || spellings.has(digestOf(entry.name)) ? 'leaving' : 'staying',
    );
    const name = edit.name ?? printedName(leaving);
    const id = `${body}/${slug(name)}.split-${edit.number}`;
    const losesName = !person.isEdited && !staying.some(({ entry }) => entry.name === person.name);
    const parts = [
      { ...person, name: losesName ? printedName(staying) : person.name, entries: staying, isEdited: true },
      { id, name, isLinked: true, isEdited: true, entries: because('split by a user', leaving) },
    ];
    return parts.filter(({ entries }) => entries.length > 0);
  });
}
