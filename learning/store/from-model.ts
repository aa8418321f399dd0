// Chooses the minutes that a model should read for each template, and learns profiles from its answers.

import { hasCurrentProfile } from '#pipeline/stages/profiles/assignment.ts';
import { checkProfile } from '#pipeline/stages/profiles/file.ts';
import { profileHash } from '#pipeline/stages/profiles/offer.ts';
import {
  currentProfiles,
  exchangeProfiles,
  listProfiles,
  readRevision,
  readStoredProfile,
} from '#pipeline/stages/profiles/repository.ts';
import type { Member } from '#pipeline/stages/profiles/templates.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isTransient } from '#pipeline/system/faults.ts';
import { hasOutdatedWeights, type Profile } from '#schemas/learning/profile.ts';
import { gainsFromExamples, learnProfile } from '../profile/learn.ts';
import { isAffected } from './learner.ts';
import { templateName } from './queue.ts';
import { newProfileFor, readExamples, unusedName } from './stored-examples.ts';
import { isFrom, restOfSample, sampleSize, surveyTemplates, type TemplateState } from './survey.ts';
import { readTrials, storeTrial, type Trial } from './trials.ts';

export interface TaughtTemplate {
  readonly name: string;
  readonly documents: number;
  /** Documents with a usable answer. */
  readonly read: number;
  /** Held-out F1 against the answers and reviews, 0..1, without and with the profile. Null if it was not measured. */
  readonly agreementBefore: number | null;
  readonly agreement: number | null;
  /** Whether a profile learned from answers is in use. */
  readonly applied: boolean;
  /** Why not, as a clause for people. */
  readonly reason?: string;
}

export interface Taught {
  /** Those that this call added or improved. */
  readonly profiles: readonly { readonly name: string; readonly examples: number }[];
  /** Documents to rebuild, because their profile has changed. */
  readonly outdated: readonly string[];
  /** Largest first. */
  readonly templates: readonly TaughtTemplate[];
}

export interface ModelTeaching {
  /** The next round of ids to send, largest template first. Never gives an id twice; empty when the sample is complete. */
  examplesToRead(): Promise<string[]>;
  /** All that later rounds could give. Learns and writes nothing. */
  plannedExamples(): Promise<string[]>;
  /** Adds, improves or withdraws the profile of each template. It never replaces one that a person made. */
  learn(): Promise<Taught>;
  /** Returns the profiles from answers to what they were at a revision, or with 0 removes them. Gives the ids to rebuild. */
  forget(revision: number): Promise<string[]>;
}

/** The number of examples after each round. */
const rounds = [3, 6, sampleSize] as const;
/** With two examples, a profile can be checked by leaving one out. */
const minExamples = 2;
/** More examples cannot be expected to raise it. */
const fullAgreement = 0.98;

/** `ids` limits what is sent, and to their templates what is learned; null for all. Rejects when the signal aborts. */
export function openModelTeaching(store: Store, ids: ReadonlySet<string> | null, signal: AbortSignal): ModelTeaching {
  const asked = new Set<string>();
  const planned = new Set<string>();
  const survey = (): Promise<TemplateState[]> => surveyTemplates(store, ids, signal);
  const run = openTrials(store, signal);
  const planFor = (template: TemplateState): string[] => {
    // The rounds keep to the plan for which a price was given.
    const isPlanned = template.members.some(({ id }) => planned.has(id) && !asked.has(id));
    const plan = restOfSample(template, isPlanned ? planned : ids, asked).map(({ id }) => id);
    for (const id of plan) planned.add(id);
    return plan;
  };
  return {
    plannedExamples: async () => (await survey()).flatMap(planFor),
    async examplesToRead() {
      const next: string[] = [];
      for (const template of await survey()) {
        const [plan, { length }] = [planFor(template), template.examples];
        if (plan.length > 0 && length >= rounds[0]) {
          const trial = template.trials[0] ?? (await run(template).then(({ trial }) => trial, documentFault));
          if (trial instanceof Error || !trial.isRising) continue;
        }
        const round = plan.slice(0, (rounds.find((total) => total > length) ?? length) - length);
        for (const id of round.filter((each) => !asked.has(each))) {
          asked.add(id);
          next.push(id);
        }
      }
      return next;
    },
    forget: (revision) => forgetSince(store, revision, signal),
    async learn() {
      for (;;) {
        const { revision } = await currentProfiles(store);
        const states = await survey();
        const plans = await Array.fromAsync(states, (template) => planProfile(store, template, run));
        const added = await nameProfiles(store, plans);
        const removed = plans.flatMap((plan) => plan.removed ?? []);
        // After losing a race, the other caller's result is usually found to be up to date.
        if (!(await exchangeProfiles(store, revision, removed, added))) continue;
        const profiles = added.map(({ name, learned }) => ({ name, examples: learned?.examples ?? 0 }));
        const members = states.flatMap((template) => template.members);
        return { profiles, outdated: await outdatedIn(store, members), templates: plans.map(reportOf) };
      }
    },
  };
}

async function forgetSince(store: Store, since: number, signal: AbortSignal): Promise<string[]> {
  const earlier = await Array.fromAsync(await readRevision(store, since), (ref) => readStoredProfile(store, ref));
  const isIn = (profiles: readonly Profile[], profile: Profile): boolean =>
    profiles.some((other) => profileHash(other) === profileHash(profile));
  for (;;) {
    const { revision, profiles } = await currentProfiles(store);
    if (revision === since) return [];
    const trials = await readTrials(store);
    const removed = profiles.filter((profile) => isFrom(trials, profile) && !isIn(earlier, profile));
    const names = profiles.filter((profile) => !removed.includes(profile)).map(({ name }) => name);
    const restored = earlier.filter((profile) => isFrom(trials, profile) && !names.includes(profile.name));
    if (await exchangeProfiles(store, revision, removed, restored)) break;
  }
  const members = (await surveyTemplates(store, null, signal)).flatMap((template) => template.members);
  return outdatedIn(store, members);
}

interface TrialResult {
  readonly trial: Trial;
  readonly profile: Profile;
}
type RunTrial = (template: TemplateState) => Promise<TrialResult>;

/** Learns once from each set of examples. */
function openTrials(store: Store, signal: AbortSignal): RunTrial {
  const results = new Map<string, TrialResult>();
  return async (template) => {
    const inputs = Object.fromEntries(template.examples.map(({ id, inputs }) => [id, inputs] as const).sort());
    const known = results.get(JSON.stringify(inputs));
    if (known) return known;
    const examples = await readExamples(store, Object.keys(inputs), signal);
    const start = newProfileFor(examples, (await currentProfiles(store)).profiles);
    const learned = learnProfile(examples, start);
    const profile = checkProfile(learned.profile, 'The result');
    const { rules, profile: agreement } = learned.agreement;
    const { length } = examples;
    const canRise = length < rounds[0] || (length < sampleSize && (learned.learnable ?? 0) < fullAgreement);
    // The first round is too small to show a trend.
    const isRising = canRise && (length < rounds[1] || gainsFromExamples(examples, start, learned));
    const trial = { examples: inputs, agreementBefore: rules, agreement, isRising, profile: null };
    await storeTrial(store, trial);
    results.set(JSON.stringify(inputs), { trial, profile });
    return { trial, profile };
  };
}

/** A document that was removed or damaged holds up only its own template. */
function documentFault(error: unknown): MinutebookError {
  if (!(error instanceof MinutebookError) || isTransient(error.code)) throw error;
  return error;
}

interface Plan {
  readonly template: TemplateState;
  readonly trial?: Trial;
  readonly added?: Profile;
  readonly removed?: readonly Profile[];
  readonly reason?: string;
}

async function planProfile(store: Store, template: TemplateState, run: RunTrial): Promise<Plan> {
  const { manual, examples, trials, taught } = template;
  if (manual) return { template, reason: `it already has the profile "${manual.name}"` };
  if (examples.length < minExamples) return { template, reason: 'fewer than two documents are read or reviewed' };
  const isHarmful = ({ agreement, agreementBefore }: Trial): boolean => (agreement ?? 0) < (agreementBefore ?? 0);
  const withdrawn = { template, removed: taught, reason: 'the profile lowers the agreement' };
  const current = trials.find((trial) => taught.some((profile) => profileHash(profile) === trial.profile));
  for (const trial of taught.some(hasOutdatedWeights) ? [] : current ? [current] : trials) {
    if (isHarmful(trial)) return { ...withdrawn, trial };
    if (trial === current) return { template, trial };
    if (trial.profile && (await listProfiles(store)).some(({ hash }) => hash === trial.profile))
      return { template, trial, reason: 'its profile was removed' };
  }
  const result = await run(template).catch(documentFault);
  if (result instanceof Error) return { template, reason: `learning failed: ${result.message}` };
  const { trial, profile } = result;
  return isHarmful(trial) ? { ...withdrawn, trial } : { template, trial, added: profile, removed: taught };
}

/** An improved profile keeps its name. Stores the trials that mark the results as learned from answers. */
async function nameProfiles(store: Store, plans: readonly Plan[]): Promise<Profile[]> {
  const { profiles } = await currentProfiles(store);
  const named: Profile[] = [];
  for (const { template, trial, added } of plans) {
    if (!added || !trial) continue;
    const others = [...profiles.filter((profile) => profile.name !== template.taught[0]?.name), ...named];
    const profile = { ...added, name: unusedName(template.taught[0]?.name ?? templateName(template.examples), others) };
    await storeTrial(store, { ...trial, profile: profileHash(profile) });
    named.push(profile);
  }
  return named;
}

function reportOf({ template: { members, examples, taught }, trial, added, removed, reason }: Plan): TaughtTemplate {
  const applied = added !== undefined || (taught.length > 0 && !removed);
  return {
    name: templateName(examples.length > 0 ? examples : members),
    documents: members.length,
    read: members.filter(({ model }) => model === 'applied').length,
    agreementBefore: trial?.agreementBefore ?? null,
    agreement: trial?.agreement ?? null,
    applied,
    ...(!applied && reason && { reason }),
  };
}

/** Earlier profiles count too, so that an interrupted run resumes. */
async function outdatedIn(store: Store, members: readonly Member[]): Promise<string[]> {
  const stored = await currentProfiles(store);
  const outdated: string[] = [];
  for (const member of members) {
    const own = stored.profiles.find((profile) => profileHash(profile) === member.profileHash);
    const mayChange =
      (member.profile !== null && !own) ||
      stored.profiles.some((other) => other !== own && other.template && isAffected(member, other.name, other));
    if (mayChange && !(await hasCurrentProfile(store, await documentState(store, member.id), stored)))
      outdated.push(member.id);
  }
  return outdated;
}
