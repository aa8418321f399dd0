// Learns a profile, checks it by leaving examples out, and turns it off for every group of facts that it makes worse.
import { assemble } from '../../extractors/assemble/assemble.ts';
import { withProfile } from '../../extractors/sources/profile/apply.ts';
import { fingerprintOf } from '../../extractors/sources/profile/template/fingerprint.ts';
import { templateOf } from '../../extractors/sources/profile/template/template.ts';
import { type Profile, type ProfileGroup, profileGroup } from '../../schemas/profile.ts';
import { compareRecord } from '../comparison.ts';
import { f1, type Group, mean, overall, sum, type Tallies } from '../tally.ts';
import type { Example } from './example.ts';
import { train } from './train.ts';

/** F1 without and with the profile, 0..1; null where there are no facts. */
export interface ScorePair {
  readonly rules: number | null;
  readonly profile: number | null;
}

export interface Learned {
  readonly profile: Profile;
  /** Null with one example. The groups are scored before the fallback to the rules, the overall figure after it. */
  readonly leaveOneOut: (Record<string, ScorePair> & { overall: ScorePair }) | null;
}

/** With more examples than this, several are left out at a time. */
const maxFolds = 5;

const scoredAs: Record<ProfileGroup, readonly Group[]> = {
  meeting: ['meeting'],
  attendance: ['attendance.status'],
  items: ['items'],
  decisions: ['decisions', 'decisions.outcome'],
  votes: ['votes'],
  attachments: ['attachments'],
};

/** Needs at least one example. `start` gives the name, and editable lists to keep. */
export function learnProfile(examples: readonly Example[], start: Profile): Learned {
  const { learned: _learned, template: previous, useRules: _useRules, ...base } = start;
  const rules = sum(examples.map(({ gold, rules: facts }) => compareRecord(gold, facts).tallies));
  const trial = crossValidate(examples, base);
  const isWorse = (tallies: Tallies, group: ProfileGroup): boolean =>
    (scoreOf(tallies, group) ?? 1) < (scoreOf(rules, group) ?? 1);
  // Wrong headings cost the facts under them, so the other groups are judged under the outline that will be used.
  const outline: ProfileGroup[] = isWorse(trial, 'items') ? ['items'] : [];
  const outlined = outline.length > 0 ? crossValidate(examples, { ...base, useRules: outline }) : trial;
  const useRules = profileGroup.options.filter((group) => outline.includes(group) || isWorse(outlined, group));
  const final = useRules.length > outline.length ? crossValidate(examples, { ...base, useRules }) : outlined;

  const { learned, ...editable } = train(examples, { ...base, useRules });
  const template = templateOf(examples.map((example) => fingerprintOf(example.rules.segmented.layout)));
  const score = examples.length > 1 ? overall(final) : null;
  const groups = profileGroup.options.map((group) => [
    group,
    { rules: scoreOf(rules, group), profile: scoreOf(group === 'items' ? trial : outlined, group) },
  ]);
  return {
    profile: {
      ...editable,
      template: { ...template, minSimilarity: (previous ?? template).minSimilarity },
      learned: learned && { ...learned, score: score && Number(score.toFixed(3)) },
    },
    leaveOneOut:
      examples.length > 1
        ? { ...Object.fromEntries(groups), overall: { rules: overall(rules), profile: score } }
        : null,
  };
}

/** A single example can only be tested on itself, which still shows a group that fails outright. */
function crossValidate(examples: readonly Example[], base: Profile): Tallies {
  const folds = [...Map.groupBy(examples, (_, i) => i % maxFolds).values()];
  return sum(
    folds.flatMap((heldOut) => {
      const profile = train(folds.length > 1 ? examples.filter((each) => !heldOut.includes(each)) : examples, base);
      return heldOut.map(
        ({ gold, rules }) => compareRecord(gold, assemble(withProfile({ rules, tagged: [] }, profile))).tallies,
      );
    }),
  );
}

function scoreOf(tallies: Tallies, group: ProfileGroup): number | null {
  return mean(scoredAs[group].map((name) => f1(tallies[name])));
}
