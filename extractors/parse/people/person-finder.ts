// Resolves a printed name, possibly abbreviated, to an attendee.

import { normaliseName } from '#extractors/text/normalisation.ts';
import type { Attendance } from '#schemas/record.ts';
import { bestFit, type NameKey, nameKey } from './person-match.ts';

type Named = Pick<Attendance, 'id' | 'name' | 'verbatim' | 'title'>;

/** Given attendance, returns a finder: a printed name to the id of the only person it fits, else null. */
export function personFinder(attendance: readonly Named[]): (name: string) => string | null {
  const keys = attendance.map((person) => nameKey(person.name, printedInitials(person.verbatim)));
  const titles = new Set(attendance.flatMap((person) => titleWords(person)));
  const known = new Map<string, string | null>();
  return (name) => {
    const before = known.get(name);
    if (before !== undefined) return before;
    const index = find(keys, name, titles);
    const id = index === null ? null : (attendance[index]?.id ?? null);
    known.set(name, id);
    return id;
  };
}

/** First the name as given, then without the words that are printed as titles in this document. */
function find(keys: readonly NameKey[], name: string, titles: ReadonlySet<string>): number | null {
  const direct = bestFit(keys, nameKey(name));
  if (direct !== null) return direct;
  const bare = name.split(/\s+/u).filter((word) => !titles.has(normaliseName(word.replace(/[.,]$/u, ''))));
  return bare.length > 0 && bare.join(' ') !== name ? bestFit(keys, nameKey(bare.join(' '))) : null;
}

/** Words of a person's entry that are not part of the name: "Trustee", "Chairman". */
function titleWords({ name, verbatim, title }: Named): string[] {
  const names = new Set(normaliseName(name).split(/[\s.]+/u));
  return normaliseName(`${verbatim} ${title ?? ''}`)
    .split(/[^\p{L}]/u)
    .filter((word) => word.length > 1 && !names.has(word));
}

/** `Anna Holm (AH)` → `AH`. */
export function printedInitials(verbatim: string): string | null {
  return /[([–-]\s?(\p{Lu}{2,4})\s?(?:[)\]]|$)/u.exec(verbatim)?.[1] ?? null;
}
