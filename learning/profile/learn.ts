// Learns a profile, checks it by leaving examples out, and turns it off for every group of facts that it makes clearly worse.

import { compareRecord } from '#evaluation/comparison.ts';
import { compareAmounts } from '#evaluation/details.ts';
import { f1, type Group, mean, overall, overallGroups, pooled, sum, type Tally } from '#evaluation/tally.ts';
import { annotateFound } from '#extractors/annotators/annotators.ts';
import { settledDisputes, settledModel } from '#extractors/annotators/model/held-out.ts';
import { fingerprintOf } from '#extractors/annotators/profile/template/fingerprint.ts';
import { templateOf } from '#extractors/annotators/profile/template/template.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { type Profile, type ProfileGroup, profileGroup } from '#schemas/learning/profile.ts';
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
  /** Held-out F1 over all facts and details. In a mean of groups, a template's only vote would count as much as all its items. */
  readonly agreement: ScorePair;
  /** The same with the profile, but without ballots and amounts, which are parsed and cannot be learned. */
  readonly learnable: number | null;
}

type Measure = Group | 'amounts';

/** How the examples were read. */
interface Trial {
  readonly facts: ReadonlyMap<Example, Draft>;
  readonly tallies: Readonly<Record<Measure, Tally>>;
}

/** With more examples than this, several are left out at a time. */
const maxFolds = 5;
/** F1. A trial learns from fewer examples than the profile and scores few facts, so a smaller loss is mostly chance. */
const tolerance = 0.15;
/** Details are few, so a loss must also be so many further errors. */
const minDetailErrors = 3;

const scoredAs: Record<ProfileGroup, readonly Group[]> = {
  meeting: ['meeting'],
  attendance: ['attendance.status'],
  items: ['items'],
  decisions: ['decisions', 'decisions.outcome'],
  votes: ['votes'],
  attachments: ['attachments'],
};

/** Each is judged alone, so that a gain in its group does not hide its loss. */
const details: Partial<Record<ProfileGroup, readonly Measure[]>> = {
  decisions: ['amounts'],
  votes: ['votes.movers', 'ballots'],
};

/** Needs at least one example. `start` gives the name, and editable lists to keep. */
export function learnProfile(examples: readonly Example[], start: Profile): Learned {
  const { learned: _learned, template: previous, useRules: _useRules, ...base } = start;
  const plain = trialOf([[examples]]);
  const isCrossValidated = examples.length > 1;
  const crossValidate = crossValidation(examples, maxFolds);
  const validate = (useRules: ProfileGroup[], hasMovers = true): Trial =>
    crossValidate({ ...base, useRules }, hasMovers);
  const trial = validate([]);
  // Wrong headings cost the facts under them, so the other groups are judged under the outline that will be used.
  const outline: ProfileGroup[] = isWorse(trial, plain, 'items') ? ['items'] : [];
  const complete = outline.length > 0 ? validate(outline) : trial;
  // Without its weights for movers and seconders, a profile still finds the votes.
  const moverless = errorsIn(complete, 'votes.movers') > errorsIn(plain, 'votes.movers') && validate(outline, false);
  const hasMovers = !moverless || errorsIn(moverless, 'votes.movers') > errorsIn(complete, 'votes.movers');
  const outlined = hasMovers ? complete : moverless;
  const useRules = profileGroup.options.filter((group) => outline.includes(group) || isWorse(outlined, plain, group));
  const final = useRules.length > outline.length ? validate(useRules, hasMovers) : outlined;

  const { learned, ...editable } = withMovers(train(examples)({ ...base, useRules }), hasMovers);
  const template = templateOf(examples.map((example) => fingerprintOf(example.rules.segmented.layout)));
  const score = isCrossValidated ? overall(final.tallies) : null;
  const settled = examples.flatMap((example) => {
    const [tagged, heldOut] = [plain.facts.get(example), final.facts.get(example)];
    return isCrossValidated && example.record && tagged && heldOut
      ? settledDisputes(example.record, tagged, heldOut)
      : [];
  });
  const groups = profileGroup.options.map((group) => [
    group,
    { rules: scoreOf(plain, group), profile: scoreOf(group === 'items' ? trial : outlined, group) },
  ]);
  return {
    profile: {
      ...editable,
      template: { ...template, minSimilarity: (previous ?? template).minSimilarity },
      learned: learned && {
        ...learned,
        score: score && Number(score.toFixed(3)),
        models: { ...learned.models, ...settledModel(settled) },
      },
    },
    agreement: { rules: agreementIn(plain), profile: isCrossValidated ? agreementIn(final) : null },
    learnable: isCrossValidated ? agreementIn(final, ['votes.movers']) : null,
    leaveOneOut: isCrossValidated
      ? { ...Object.fromEntries(groups), overall: { rules: overall(plain.tallies), profile: score } }
      : null,
  };
}

/** Whether the held-out agreement is higher than that of profiles learned from half of the examples. */
export function gainsFromExamples(
  examples: readonly Example[],
  start: Profile,
  { profile, agreement }: Learned,
): boolean {
  const hasMovers = moverModels.some((name) => profile.learned?.models[name]);
  const halved = crossValidation(examples, 2)({ ...start, useRules: profile.useRules ?? [] }, hasMovers);
  return (agreement.profile ?? 0) > (agreementIn(halved) ?? 0);
}

/** Reads each example with the profile of the others. A single one is read with its own, which still shows an outright failure. */
function crossValidation(examples: readonly Example[], count: number): (base: Profile, hasMovers: boolean) => Trial {
  const folds = [...Map.groupBy(examples, (_, i) => i % count).values()].map((heldOut) => ({
    heldOut,
    trained: train(examples.filter((each) => examples.length === 1 || !heldOut.includes(each))),
  }));
  return (base, hasMovers) =>
    trialOf(folds.map(({ heldOut, trained }) => [heldOut, withMovers(trained(base), hasMovers)]));
}

const moverModels = ['tagger.mover', 'tagger.seconder'];

function withMovers(profile: Profile, hasMovers: boolean): Profile {
  if (hasMovers || !profile.learned) return profile;
  const models = Object.entries(profile.learned.models).filter(([name]) => !moverModels.includes(name));
  return { ...profile, learned: { ...profile.learned, models: Object.fromEntries(models) } };
}

function trialOf(folds: readonly (readonly [readonly Example[], Profile?])[]): Trial {
  const facts = new Map<Example, Draft>();
  const read = folds.flatMap(([examples, profile]) => examples.map((example) => ({ example, profile })));
  const compared = read.flatMap(({ example, profile }) => {
    const { gold, record, unlabelled = [] } = example;
    const draft = profile ? assemble(annotateFound(foundIn(example, profile), profile)) : example.untaught;
    facts.set(example, draft);
    const scored = factsOutside(unlabelled, draft);
    const amounts = record ? [compareAmounts(factsOutside(unlabelled, record), scored)] : [];
    return weighted(example, { tallies: compareRecord(gold, scored).tallies, amounts });
  });
  const amounts = pooled(compared.flatMap((each) => each.amounts));
  return { facts, tallies: { ...sum(compared.map(({ tallies }) => tallies)), amounts } };
}

function isWorse(trial: Trial, plain: Trial, group: ProfileGroup): boolean {
  const loses = (score: (each: Trial) => number | null): boolean =>
    (score(trial) ?? 1) + tolerance < (score(plain) ?? 1);
  const losesDetail = (name: Measure): boolean =>
    loses(({ tallies }) => f1(tallies[name])) && errorsIn(trial, name) >= errorsIn(plain, name) + minDetailErrors;
  const checked = group === 'attendance' ? (['attendance.role'] as const) : (details[group] ?? []);
  return loses((each) => scoreOf(each, group)) || checked.some(losesDetail);
}

function errorsIn({ tallies }: Trial, name: Measure): number {
  return tallies[name].wrong + tallies[name].missed;
}

function agreementIn({ tallies }: Trial, counted: readonly Measure[] = Object.values(details).flat()): number | null {
  return f1(pooled([...overallGroups, ...counted].map((name) => tallies[name])));
}

function scoreOf({ tallies }: Trial, group: ProfileGroup): number | null {
  return mean(scoredAs[group].map((name) => f1(tallies[name])));
}
