// Learns a profile, checks it by leaving examples out, and turns it off for every group of facts that it makes clearly worse.

import { compareRecord } from '../../evaluation/comparison.ts';
import { f1, type Group, mean, overall, sum, type Tallies } from '../../evaluation/tally.ts';
import { assemble } from '../../extractors/assemble/assemble.ts';
import { fingerprintOf } from '../../extractors/sources/profile/template/fingerprint.ts';
import { templateOf } from '../../extractors/sources/profile/template/template.ts';
import { annotateFound } from '../../extractors/sources/sources.ts';
import { type Profile, type ProfileGroup, profileGroup } from '../../schemas/profile.ts';
import { type Example, factsOutside, foundIn } from './example.ts';
import { type Trained, train } from './train.ts';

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
  const plain = sum(examples.map((example) => talliesOf(example)));
  const trained = train(examples);
  const crossValidate = crossValidation(examples, trained);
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
    leaveOneOut:
      examples.length > 1
        ? { ...Object.fromEntries(groups), overall: { rules: overall(plain), profile: score } }
        : null,
  };
}

export function isStillRising(_examples: readonly Example[], profile: Profile): boolean {
  return (profile.learned?.score ?? 0) < 0.97;
}

/** A single example can only be tested on itself, which still shows a group that fails outright. */
function crossValidation(examples: readonly Example[], whole: Trained): (base: Profile) => Tallies {
  const folds = [...Map.groupBy(examples, (_, i) => i % maxFolds).values()].map((heldOut) => ({
    heldOut,
    trained: examples.length > 1 ? train(examples.filter((each) => !heldOut.includes(each))) : whole,
  }));
  return (base) =>
    sum(
      folds.flatMap(({ heldOut, trained }) => {
        const profile = trained(base);
        return heldOut.map((example) => talliesOf(example, profile));
      }),
    );
}

function talliesOf(example: Example, profile?: Profile): Tallies {
  const facts = assemble(annotateFound(foundIn(example, profile), profile));
  return compareRecord(example.gold, factsOutside(example.unlabelled ?? [], facts)).tallies;
}

function scoreOf(tallies: Tallies, group: ProfileGroup): number | null {
  return mean(scoredAs[group].map((name) => f1(tallies[name])));
}
