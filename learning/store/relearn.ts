// Learns the weights of older profiles again, from the reviews and answers that the store holds. It calls no model.

import { checkProfile } from '#pipeline/stages/profiles/file.ts';
import { profileHash } from '#pipeline/stages/profiles/offer.ts';
import { replaceProfile } from '#pipeline/stages/profiles/repository.ts';
import type { Member } from '#pipeline/stages/profiles/templates.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isTransient } from '#pipeline/system/faults.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { type Example, maxExamples } from '../profile/example.ts';
import { learnProfile } from '../profile/learn.ts';
import { isAffected } from './learner.ts';
import { reviewedIn } from './queue.ts';
import { readExamples } from './stored-examples.ts';
import { surveyTemplates } from './survey.ts';
import { readTrials, storeTrial } from './trials.ts';

/**
 * The result has the name, lists and template of `old`, and replaces it if `apply` is set. It has no weights if they would
 * lower the agreement with the examples. Null if the store has no examples. Takes seconds of CPU time without yielding.
 */
export async function relearnProfile(
  store: Store,
  old: Profile,
  apply: boolean,
  signal: AbortSignal,
): Promise<Profile | null> {
  const trial = (await readTrials(store)).find(({ profile }) => profile === profileHash(old));
  const members = await examplesFor(store, old, trial?.examples ?? {}, signal);
  const ids = members.map(({ id }) => id).sort();
  const examples = ids.length === 0 ? [] : await readExamples(store, ids, signal).catch(noExamples);
  if (examples.length === 0) return null;
  const { profile: learned, agreement } = learnProfile(examples, old);
  const isHarmful = agreement.profile !== null && agreement.profile < (agreement.rules ?? 0);
  const { learned: _learned, template: _template, ...lists } = isHarmful ? old : learned;
  const profile = checkProfile(
    { ...lists, ...(old.template && { template: old.template }), ...(!isHarmful && { learned: learned.learned }) },
    'The result',
  );
  if (!apply) return profile;
  // A trial marks the profile as learned from answers, so that later answers may improve it.
  if (trial)
    await storeTrial(store, {
      examples: Object.fromEntries(members.map(({ id, inputs }) => [id, inputs] as const).sort()),
      agreementBefore: agreement.rules,
      agreement: agreement.profile,
      isRising: trial.isRising,
      profile: profileHash(profile),
    });
  await replaceProfile(store, profile, profileHash(old));
  return profile;
}

/** The reviewed documents, and the answered ones that it was learned from, or else all answered ones. */
async function examplesFor(store: Store, profile: Profile, earlier: object, signal: AbortSignal): Promise<Member[]> {
  const members = (await surveyTemplates(store, null, signal))
    .flatMap((template) => template.members)
    .filter((member) => member.id in earlier || isAffected(member, profile.name, profile.template && profile))
    .filter(({ id }) => !profile.leftOut?.includes(id));
  const answered = members.filter(({ model }) => model === 'applied');
  const used = answered.filter(({ id }) => id in earlier);
  return [...new Set([...reviewedIn(members), ...(used.length > 0 ? used : answered)])].slice(0, maxExamples);
}

/** A damaged document must not stop the upgrade of the others. */
function noExamples(error: unknown): Example[] {
  if (!(error instanceof MinutebookError) || isTransient(error.code)) throw error;
  return [];
}
