// Asks once about what recurs: many doubts about dates for one reason, or about rare names, are listed as the first, with the others under it.
import { rules } from '../links/rules.ts';
import type { Doubt } from './schema.ts';

const recurringKinds: ReadonlySet<Doubt['kind']> = new Set([
  'missing-date',
  'overruled-date',
  'doubtful-date',
  'same-day',
  'gap',
  'missing-meeting',
  'doubtful-minutes',
  'doubtful-paper',
  'enclosed-minutes',
]);

/** These recur too, but one that affects a series of meetings is asked about by itself. */
const nameKinds: ReadonlySet<Doubt['kind']> = new Set([
  'unknown-voter',
  'ambiguous-name',
  'duplicate-person',
  'conflicting-office',
]);

/** Fewer are listed one by one. */
const minSimilar = 5;

/** Equal for the doubts that ask the same about different meetings of one organization. */
export function questionOf({ id, kind, organization, reason, meetings, suggestions }: Doubt): string {
  if (recurringKinds.has(kind)) return `${kind} ${organization} ${reason}`;
  // A name that may be a member's is not dismissed together with those that fit nobody.
  return nameKinds.has(kind) && meetings < rules.series ? `${kind} ${organization} ${suggestions.length > 0}` : id;
}

/** Keeps the order of the doubts. */
export function withSimilarFolded(doubts: readonly Doubt[]): Doubt[] {
  const keyOf = (doubt: Doubt): string => `${doubt.dismissed} ${questionOf(doubt)}`;
  const groups = Map.groupBy(doubts, keyOf);
  return doubts.flatMap((doubt) => {
    const [first, ...others] = groups.get(keyOf(doubt)) ?? [];
    if (others.length + 1 < minSimilar) return doubt;
    if (doubt !== first) return [];
    return {
      ...doubt,
      similar: others.map(({ id, body, names, dates, documents }) => ({ id, body, names, dates, documents })),
    };
  });
}
