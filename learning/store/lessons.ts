// Describes what a learned profile adds: its new names and phrases, and the facts that it changes.

import { samePerson } from '#evaluation/person.ts';
import { isVisitor } from '#extractors/annotators/profile/roles.ts';
import type { FactSummary } from '#schemas/edits/correction.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import type { Effect, Lesson, Preview, PreviewedDocument } from '#schemas/learning/teaching.ts';

const plainLists = ['organizations', 'bodies', 'locations', 'roster', 'attachmentNames', 'notHeadings'] as const;

/** The entries that `previous`, the version that is replaced, does not have. */
export function lessonsOf(profile: Profile, previous?: Profile): Lesson[] {
  const known = listsOf(previous ?? {});
  return listsOf(profile).flatMap(({ list, meaning, phrases }) => {
    const old = new Set(known.find((other) => other.list === list && other.meaning === meaning)?.phrases);
    const added = phrases.filter((phrase) => !old.has(phrase));
    return added.length > 0 ? [{ list, meaning, phrases: added }] : [];
  });
}

function listsOf(profile: Partial<Profile>): Lesson[] {
  return [
    ...(['labels', 'outcomes'] as const).flatMap((list) =>
      Object.entries(profile[list] ?? {}).map(([meaning, phrases]) => ({ list, meaning, phrases })),
    ),
    ...plainLists.map((list) => ({ list, meaning: null, phrases: profile[list] ?? [] })),
  ];
}

/** By role. A fact that goes while another of its role comes in the same document counts as one change. */
export function effectsIn(documents: readonly PreviewedDocument[]): Effect[] {
  const roles = new Set(documents.flatMap(({ removed, added }) => [...added, ...removed].map(({ role }) => role)));
  return [...roles].map((role) => {
    const effect = { role, added: 0, changed: 0, removed: 0 };
    for (const document of documents) {
      const count = (side: 'added' | 'removed'): number => document[side].filter((fact) => fact.role === role).length;
      const changed = Math.min(count('added'), count('removed'));
      effect.changed += changed;
      effect.added += count('added') - changed;
      effect.removed += count('removed') - changed;
    }
    return effect;
  });
}

/** The changes that alter who sat on which body. A score over the examples cannot show them. */
export function identityChanges(documents: readonly PreviewedDocument[]): Pick<Preview, 'newMembers' | 'renamed'> {
  const membersIn = (facts: readonly FactSummary[]): string[] =>
    facts.flatMap(({ values: { name, role } }) => (name && role && !isVisitor(role) ? name : []));
  const newMembers = documents.flatMap(({ added, removed }) =>
    membersIn(added).filter((name) => !membersIn(removed).some((other) => samePerson(name, other))),
  );
  const renamed = documents.flatMap(({ added, removed }) =>
    removed
      .filter(({ role }) => role === 'organization' || role === 'body')
      .map(({ role, values }) => ({
        from: values.value ?? '',
        to: added.find((fact) => fact.role === role)?.values.value ?? null,
      })),
  );
  return {
    newMembers: [...new Set(newMembers)],
    renamed: [...new Map(renamed.map((each) => [`${each.from} ${each.to}`, each])).values()],
  };
}
