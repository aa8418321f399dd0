// Measures what each constraint does to one meeting, by resolving its candidates again without that constraint.
import { compareRecord } from '#evaluation/comparison.ts';
import { pooled } from '#evaluation/tally.ts';
import { annotateFound } from '#extractors/annotators/annotators.ts';
import { resolveWithoutHistory } from '#extractors/annotators/without-history.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { prepareText } from '#extractors/outline/prepared-text.ts';
import { segment } from '#extractors/outline/segment.ts';
import { applyRules } from '#extractors/rules/rules.ts';
import type { Candidate } from '#extractors/tagger/decode/candidates.ts';
import { rescored } from '#extractors/tagger/rescore/rescore.ts';
import type { Minutes } from '#extractors/validation/record-build.ts';
import { score } from '#pipeline/stages/tag.ts';
import type { Network } from '#pipeline/stages/tagger/network.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import { recordOf } from '#training/cross-validation.ts';
import { factsOf } from './facts.ts';
import type { Switches } from './switches.ts';

export interface Effect {
  readonly constraint: string;
  /** The facts that the record has only with the constraint, and only without it. */
  readonly added: readonly string[];
  readonly removed: readonly string[];
  /** How many fewer facts are wrong or missed with the constraint. Null without gold. */
  readonly gain: number | null;
}

/** Stands for all measured constraints at once, because one may do the work of another that is switched off. */
export const together = '(together)';

type Extract = () => Promise<Minutes>;

/** Runs the rules and the tagger once. Each call of the result resolves and assembles their candidates again. */
export async function extractorOf(layout: Layout, network: Network): Promise<Extract> {
  const tag = async (rules: Annotated): Promise<readonly Candidate[]> =>
    rescored({ rules, candidates: (await score(rules, { network })).plain });
  const rules = applyRules(segment(prepareText(layout)));
  const candidates = await tag(rules);
  return async () => {
    // A new object each time, because some steps cache their results by the identity of their input.
    const found = await resolveWithoutHistory({ rules, candidates }, tag);
    return { record: recordOf(assemble(annotateFound(found))), text: layout.text };
  };
}

/** One effect for each measured constraint that acts on the meeting. If none changes a fact, also one for all `together`. */
export async function effectsOn(extract: Extract, gold: GoldRecord | undefined, switches: Switches): Promise<Effect[]> {
  switches.acted.clear();
  const minutes = await extract();
  const acting = [...switches.acted.intersection(switches.measured)];
  if (acting.length === 0) return [];
  const facts = factsOf(minutes);
  const effectOf = async (constraint: string, names: Iterable<string>): Promise<Effect> => {
    for (const name of names) switches.off.add(name);
    const without = await extract().finally(() => switches.off.clear());
    const others = factsOf(without);
    return {
      constraint,
      added: [...facts.difference(others)],
      removed: [...others.difference(facts)],
      gain: gold ? errorsIn(without, gold) - errorsIn(minutes, gold) : null,
    };
  };
  const effects: Effect[] = [];
  for (const constraint of acting) effects.push(await effectOf(constraint, [constraint]));
  return effects.some(changesFacts) ? effects : [...effects, await effectOf(together, switches.measured)];
}

export function changesFacts({ added, removed }: Effect): boolean {
  return added.length + removed.length > 0;
}

function errorsIn({ record }: Minutes, gold: GoldRecord): number {
  const { wrong, missed } = pooled(Object.values(compareRecord(gold, record).tallies));
  return wrong + missed;
}
