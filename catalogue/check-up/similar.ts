// Asks once about what recurs: many doubts about dates for one reason are listed as the first, with the others under it.
import type { Doubt } from './schema.ts';

const recurringKinds: ReadonlySet<Doubt['kind']> = new Set([
  'missing-date',
  'overruled-date',
  'doubtful-date',
  'same-day',
  'gap',
]);

/** Fewer are listed one by one. */
const minSimilar = 5;

/** Equal for the doubts that ask the same about different meetings. */
export const questionOf = ({ id, kind, reason }: Doubt): string =>
  recurringKinds.has(kind) ? `${kind} ${reason}` : id;

/** Keeps the order of the doubts. */
export function withSimilarFolded(doubts: readonly Doubt[]): Doubt[] {
  const keyOf = (doubt: Doubt): string => `${doubt.dismissed} ${questionOf(doubt)}`;
  const groups = Map.groupBy(doubts, keyOf);
  return doubts.flatMap((doubt) => {
    const [first, ...others] = groups.get(keyOf(doubt)) ?? [];
    if (others.length + 1 < minSimilar) return doubt;
    if (doubt !== first) return [];
    return { ...doubt, similar: others.map(({ id, body, dates, documents }) => ({ id, body, dates, documents })) };
  });
}
