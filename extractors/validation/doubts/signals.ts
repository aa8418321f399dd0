// Describes how well the evidence agrees that a passage is a decision with its outcome. A higher value speaks for it.

import { factSpan, sharedLength } from '#extractors/annotations/spans.ts';
import type { MinutesFacts, Reading } from '#extractors/assemble/facts.ts';
import { type Features, logOdds } from '#extractors/confidence/features.ts';
import { memoised } from '#extractors/text/memoised.ts';
import type { Decision, Item, Outcome } from '#schemas/record.ts';

/** Items of one meeting that open a decision with the same word of outcome, from which it is the minutes' own formula. */
const minFormulaItems = 3;
/** The network need not know such a formula, so its probabilities count as at least this. */
const formulaProbability = 0.95;

/** Outcomes that an analyst counts together. */
export function groupOf(outcome: Outcome): Outcome {
  if (outcome === 'adopted-amended' || outcome === 'elected') return 'adopted';
  return outcome === 'returned' ? 'referred' : outcome;
}

export function signalsOf(decision: Decision, item: Item, facts: MinutesFacts): Features {
  const { evidence, outcome } = decision;
  const { start, end } = factSpan(decision);
  const own = (facts.readings ?? []).filter(
    (each) => each.start < end && start < each.end && sharedLength([each], evidence) > 0,
  );
  const least = formulasIn(facts).has(openingOf(decision)) ? formulaProbability : 0;
  const best = (of: (reading: Reading) => number): number => logOdds(Math.max(least, ...own.map(of)));
  const agreeing = ({ outcomes }: Reading): number =>
    outcomes.reduce((sum, [each, chance]) => sum + (groupOf(each) === groupOf(outcome) ? chance : 0), 0);
  const votes = item.votes.filter(({ id }) => decision.votes.includes(id));
  return {
    networkFinds: best(({ touched }) => touched),
    networkAgrees: best(agreeing),
    voteAgrees: Number(votes.some(({ result }) => result === (outcome === 'rejected' ? 'fail' : 'pass'))),
    alone: Number(item.decisions.length === 1),
    unrepeated: Number(!mayBeRepeated(decision, item)),
  };
}

/** Empty unless the decision opens with the words of its outcome: "Referred to the Finance Committee". */
function openingOf({ text, outcome, outcomeVerbatim }: Decision): string {
  const [word] = /^\p{L}+/u.exec(outcomeVerbatim ?? '') ?? [];
  return word && text.startsWith(word) ? `${outcome} ${word.toLowerCase()}` : '';
}

const formulasIn = memoised(({ items }: MinutesFacts): ReadonlySet<string> => {
  const openings = items.flatMap(({ decisions }) => [...new Set(decisions.map(openingOf))]).filter(Boolean);
  const recurring = [...Map.groupBy(openings, String)].filter(([, uses]) => uses.length >= minFormulaItems);
  return new Set(recurring.map(([opening]) => opening));
});

/** A neighbour has the same outcome. Two decisions that each have a vote are two. */
function mayBeRepeated(decision: Decision, { decisions }: Item): boolean {
  const at = decisions.indexOf(decision);
  return [decisions[at - 1], decisions[at + 1]].some(
    (other) =>
      other !== undefined &&
      groupOf(other.outcome) === groupOf(decision.outcome) &&
      (other.votes.length === 0 || decision.votes.length === 0),
  );
}
