// Learns a profile, checks it by leaving examples out, and turns it off for every group of facts that it makes clearly worse.

import { compareRecord } from '../../evaluation/comparison.ts';
import { f1, type Group, mean, overall, overallGroups, sum, type Tallies, type Tally } from '../../evaluation/tally.ts';
import { assemble } from '../../extractors/assemble/assemble.ts';
import { fingerprintOf } from '../../extractors/sources/profile/template/fingerprint.ts';
import { templateOf } from '../../extractors/sources/profile/template/template.ts';
import { annotateFound } from '../../extractors/sources/sources.ts';
import { type Profile, type ProfileGroup, profileGroup } from '../../schemas/profile.ts';
import { type Example, factsOutside, foundIn, weighted } from './example.ts';
import { train } from './train.ts';

/** F1 without and with the profile, 0..1; null where there are no facts. */
export interface ScorePair {
  /** Without the profile: the tagger and the rules. */
  readonly rules: number | null;
  readonly profile: number | null;
}

export interface Learned {
  readonly profile: Profile;
  /** Null with one example. The groups are scored before the fallback to the tagger, the overall figure after it. */
  readonly leaveOneOut: (Record<string, ScorePair> & { overall: ScorePair }) | null;
  /** Held-out F1 over all facts. In a mean of groups, the only vote of a template would count as much as all its items. */
  readonly agreement: ScorePair;
}

/** With more examples than this, several are left out at a time. */
const maxFolds = 5;
/** F1. A trial learns from fewer examples than the profile and scores few facts, so a smaller loss is mostly chance. */
const tolerance = 0.15;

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
  const plain = talliesOf(examples);
  const trained = train(examples);
  // A single example can only be tested on itself, which still shows a group that fails outright.
  const crossValidate =
    examples.length > 1 ? crossValidation(examples, maxFolds) : (own: Profile) => talliesOf(examples, trained(own));
  const trial = crossValidate(base);
  const isWorse = (tallies: Tallies, group: ProfileGroup): boolean =>
    (scoreOf(tallies, group) ?? 1) + tolerance < (scoreOf(plain, group) ?? 1);
  // Wrong headings cost the facts under them, so the other groups are judged under the outline that will be used.
  const outline: ProfileGroup[] = isWorse(trial, 'items') ? ['items'] : [];
  const outlined = outline.length > 0 ? crossValidate({ ...base, useRules: outline }) : trial;
  const useRules = profileGroup.options.filter((group) => outline.includes(group) || isWorse(outlined, group));
  const final = useRules.length > outline.length ? crossValidate({ ...base, useRules }) : outlined;

  const { learned, ...editable } = trained({ ...base, useRules });
  const template = templateOf(examples.map((example) => fingerprintOf(example.rules.segmented.layout)));
  const score = examples.length > 1 ? overall(final) : null;
  const groups = profileGroup.options.map((group) => [
    group,
    { rules: scoreOf(plain, group), profile: scoreOf(group === 'items' ? trial : outlined, group) },
  ]);
  return {
    profile: {
      ...editable,
      template: { ...template, minSimilarity: (previous ?? template).minSimilarity },
      learned: learned && { ...learned, score: score && Number(score.toFixed(3)) },
    },
    agreement: { rules: pooled(plain), profile: examples.length > 1 ? pooled(final) : null },
    leaveOneOut:
      examples.length > 1
        ? { ...Object.fromEntries(groups), overall: { rules: overall(plain), profile: score } }
        : null,
  };
}

/** Whether the held-out agreement is higher than that of profiles learned from half of the examples. */
export function gainsFromExamples(
  examples: readonly Example[],
  start: Profile,
  { profile, agreement }: Learned,
): boolean {
  const halved = crossValidation(examples, 2)({ ...start, useRules: profile.useRules ?? [] });
  return (agreement.profile ?? 0) > (pooled(halved) ?? 0);
}

function crossValidation(examples: readonly Example[], count: number): (base: Profile) => Tallies {
  const folds = [...Map.groupBy(examples, (_, i) => i % count).values()].map((heldOut) => ({
    heldOut,
    trained: train(examples.filter((each) => !heldOut.includes(each))),
  }));
  return (base) => sum(folds.map(({ heldOut, trained }) => talliesOf(heldOut, trained(base))));
}

function talliesOf(examples: readonly Example[], profile?: Profile): Tallies {
  return sum(
    examples.flatMap((example) => {
      const facts = assemble(annotateFound(foundIn(example, profile), profile));
      return weighted(example, compareRecord(example.gold, factsOutside(example.unlabelled ?? [], facts)).tallies);
    }),
  );
}

function pooled(tallies: Tallies): number | null {
  const total = (kind: keyof Tally): number => overallGroups.reduce((all, group) => all + tallies[group][kind], 0);
  return f1({ right: total('right'), wrong: total('wrong'), missed: total('missed') });
}

function scoreOf(tallies: Tallies, group: ProfileGroup): number | null {
  return mean(scoredAs[group].map((name) => f1(tallies[name])));
}
