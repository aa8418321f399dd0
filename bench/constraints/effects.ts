// Measures what each constraint does to one meeting, by resolving its candidates again without that constraint.
import { compareRecord } from '../../evaluation/comparison.ts';
import { pooled } from '../../evaluation/tally.ts';
import { annotateFound, type Found } from '../../extractors/annotators/annotators.ts';
import { assemble } from '../../extractors/assemble/assemble.ts';
import { resolve } from '../../extractors/resolve/resolve.ts';
import { type Amount, isDoubtful } from '../../schemas/decision.ts';
import type { GoldRecord } from '../../schemas/learning/gold.ts';
import type { MinutesRecord } from '../../schemas/record.ts';
import { recordOf } from '../../training/cross-validation.ts';
import type { Switches } from './switches.ts';

export interface Effect {
  readonly constraint: string;
  /** The facts that the record has only with the constraint, and only without it. */
  readonly added: readonly string[];
  readonly removed: readonly string[];
  /** How many fewer facts are wrong or missed with the constraint. Null without gold. */
  readonly gain: number | null;
}

/** Fields that say where a fact comes from, and not what it is. */
const provenance = new Set(['id', 'evidence', 'confidence', 'rule']);

/** One effect for each constraint that acts on the meeting. */
export function effectsOn({ rules, candidates }: Found, gold: GoldRecord | undefined, switches: Switches): Effect[] {
  // New objects each time, because some steps cache their results by the identity of their input.
  const extract = (): MinutesRecord =>
    recordOf(assemble(annotateFound({ rules, candidates, tagged: resolve({ rules, candidates }) })));
  switches.acted.clear();
  const record = extract();
  const facts = factsOf(record);
  return [...switches.acted].map((constraint) => {
    switches.off.add(constraint);
    const without = extract();
    switches.off.delete(constraint);
    const others = factsOf(without);
    return {
      constraint,
      added: [...facts.difference(others)],
      removed: [...others.difference(facts)],
      gain: gold ? errorsIn(without, gold) - errorsIn(record, gold) : null,
    };
  });
}

function errorsIn(record: MinutesRecord, gold: GoldRecord): number {
  const { wrong, missed } = pooled(Object.values(compareRecord(gold, record).tallies));
  return wrong + missed;
}

/** With its offset, because a list may have equal payments. */
function amountFact(amount: Amount): object {
  const { verbatim, kind, evidence } = amount;
  return { verbatim, kind, isDoubtful: isDoubtful(amount), at: evidence?.[0]?.start };
}

function factsOf({ attendance, attachments, items }: MinutesRecord): Set<string> {
  const ofItems = items.flatMap(({ number, title, level, decisions, votes, attachments }) => [
    { number, title, level },
    ...decisions.map(({ outcome, text, operative }) => ({ outcome, text, operative })),
    ...decisions.flatMap(({ amounts }) => amounts.map(amountFact)),
    ...votes,
    ...attachments,
  ]);
  const isEmpty = (value: unknown): boolean => value === null || (Array.isArray(value) && value.length === 0);
  return new Set(
    [...attendance, ...attachments, ...ofItems].map((fact) =>
      JSON.stringify(fact, (key, value) => (provenance.has(key) || isEmpty(value) ? undefined : value)),
    ),
  );
}
