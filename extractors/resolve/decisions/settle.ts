// Sets the outcome of a decision and notes the reason. In each table, the first ground that applies decides.
import type { Decision, DecisionContext, Ground, Setting } from './context.ts';
import { lostElection, noAction, noSeconder } from './lapses.ts';
import { mainMotionPassed } from './main-motion.ts';
import { carriedAmendment, laterResult, lostVote, noResult, tiedVote, wonVote } from './results.ts';
import { settingFinder } from './setting.ts';
import { advice, chosenThing, ditto, mainVerb, negation, noGrounds, noObjection } from './wording.ts';

/** What became of the motion. This outranks its wording. */
const results: Readonly<Record<string, Ground>> = {
  lostElection,
  noSeconder,
  mainMotionPassed,
  lostVote,
  noAction,
  laterResult,
  tiedVote,
  noResult,
  carriedAmendment,
  wonVote,
};

/** What the decision's own words mean. If none applies, the reader's proposal stands, as far as it has grounds. */
const wordings: Readonly<Record<string, Ground>> = {
  ditto,
  mainVerb,
  negation,
  noObjection,
  advice,
  chosenThing,
};

/** `decisions` are in printed order. */
export function allSettled(decisions: readonly Decision[], context: Omit<DecisionContext, 'candidates'>): Decision[] {
  const settingAt = settingFinder(decisions, context);
  const all: Decision[] = [];
  for (const [i, each] of decisions.entries())
    all.push(settled(each, { ...settingAt(each, i), outcomeAbove: all.at(-1)?.outcome }));
  return all;
}

/** `proposed` has the outcome that its reader proposes: the network, the rules or a profile. */
export function settled(proposed: Decision, setting: Setting): Decision {
  const read = firstOf({ noGrounds }, proposed, setting) ?? { reason: 'reader', ...proposed };
  const worded = firstOf(wordings, read, setting) ?? read;
  return firstOf(results, worded, setting) ?? worded;
}

function firstOf(grounds: Readonly<Record<string, Ground>>, decision: Decision, setting: Setting): Decision | null {
  for (const [reason, ground] of Object.entries(grounds)) {
    const found = ground(decision, setting);
    if (!found) continue;
    const outcomeWords = found.outcome === decision.outcome ? decision.outcomeWords : undefined;
    return { ...decision, outcomeWords, ...found, reason };
  }
  return null;
}
