// Divides an attendance entry in which a missing comma has joined two members: "Ann Holm Bo Ek", "Holm Ek".
import { memoised } from '#catalogue/memoised.ts';
import { digestOf, type LinkEdit } from '../edits/repository.ts';
import { fullness, nameForm, wordsOf } from '../name-forms.ts';
import { rules } from '../rules.ts';
import { type Entry, isVisitor } from './drafts.ts';

/** An entry with the name of the first person, and one for the second. */
export type Halves = readonly [Entry, Entry];

/** Two full names must be printed apart in one meeting. Two surnames may be one, so they must be mostly printed apart. */
export function runTogether(
  attendance: readonly Entry[],
  mentions: readonly Entry[],
  edits: readonly LinkEdit[],
): Map<Entry, Halves> {
  // A visitor's title may be read as a name, and is then printed both beside and before theirs.
  const members = attendance.filter((entry) => !isVisitor(entry));
  const [listedAt, namedAt] = [meetingsByName(members), meetingsByName([...members, ...mentions])];
  const targets = edits.flatMap((edit) => (edit.subject === 'person' ? edit.targets : []));
  const divided = new Map<Entry, Halves>();
  for (const [name, entries] of Map.groupBy(attendance, (entry) => entry.name)) {
    const words = name.split(' ');
    const areTwo = (names: readonly string[]): boolean => {
      const areFull = names.every(isFull);
      const [first, last] = names.map((each) => (areFull ? namedAt : listedAt)(keyOf(each)));
      if (!first || !last || new Set(names.map(keyOf)).size < 2) return false;
      const together = first.intersection(last);
      const apart = together.difference(listedAt(keyOf(name)) ?? new Set()).size;
      return areFull ? together.size > 0 : apart >= Math.max(rules.series, 2 * entries.length);
    };
    const [first, last] =
      words.map((_, at) => [words.slice(0, at).join(' '), words.slice(at).join(' ')]).find(areTwo) ?? [];
    if (!first || !last) continue;
    // A user may have said who this is.
    if (targets.some(({ spellings }) => spellings.includes(digestOf(name)) && !spellings.includes(digestOf(first))))
      continue;
    for (const entry of entries)
      divided.set(entry, [
        { ...entry, name: first },
        {
          ...entry,
          id: `${entry.id}+`,
          name: last,
          title: null,
          role: entry.role === 'chair' ? 'member' : (entry.role ?? 'member'),
        },
      ]);
  }
  return divided;
}

function isFull(name: string): boolean {
  const form = nameForm(name);
  return form !== null && fullness(form) > 0;
}

const keyOf = memoised((name): string => {
  const form = nameForm(name);
  return form === null ? '' : fullness(form) < 2 ? form.family : wordsOf(form).join(' ');
});

function meetingsByName(entries: readonly Entry[]): (key: string) => Set<string> | null {
  const byKey = Map.groupBy(entries, ({ name }) => keyOf(name));
  byKey.delete('');
  return memoised((key) => (byKey.has(key) ? new Set(byKey.get(key)?.map(({ meeting }) => meeting)) : null));
}
