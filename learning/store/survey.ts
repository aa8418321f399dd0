// Finds the state of each template of a store: its examples, trials and profiles, and what a model should read next.
import { worthReviewing } from '#extractors/annotators/profile/template/review.ts';
import { profileHash } from '#pipeline/stages/profiles/offer.ts';
import { currentProfiles } from '#pipeline/stages/profiles/repository.ts';
import { groupMembers, type Member, reviewSample } from '#pipeline/stages/profiles/templates.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { currentRecords } from '#pipeline/store/records/repository.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { templateLimits } from '#schemas/learning/template.ts';
import { isAffected } from './learner.ts';
import { coveredBy, reviewedIn } from './queue.ts';
import { readTrials, type Trial } from './trials.ts';

export interface TemplateState {
  readonly members: readonly Member[];
  readonly examples: readonly Member[];
  /** Those on exactly these examples. */
  readonly trials: readonly Trial[];
  /** Its agreement has stopped rising. Later reviews and answers do not change that. */
  readonly isSettled: boolean;
  /** Its active profiles from answers. There are several after two templates have merged. */
  readonly taught: readonly Profile[];
  /** A person's profile for it. */
  readonly manual: Profile | undefined;
}

/** The most documents of a template that are read as a sample. */
export const sampleSize = 10;
/** After so many unusable answers, and fewer usable ones, the model cannot read the template. */
const maxRejected = 3;

const grouped = new WeakMap<Store, Awaited<ReturnType<typeof groupMembers>>>();

/** The templates that have one of `ids`, largest first. Reads only the records that changed since the last call. */
export async function surveyTemplates(
  store: Store,
  ids: ReadonlySet<string> | null,
  signal: AbortSignal,
): Promise<TemplateState[]> {
  signal.throwIfAborted();
  // In this order, every profile has its trial, and none was learned from newer records than these.
  const { profiles } = await currentProfiles(store);
  const trials = await readTrials(store);
  const records = await Array.fromAsync(currentRecords(store));
  const last = grouped.get(store);
  const isSame = last?.known.size === records.length && records.every(({ key }) => last.known.has(key));
  const current = isSame ? last : await groupMembers(store, records, { known: last?.known ?? new Map(), signal });
  grouped.set(store, current);
  const manual = profiles.filter((profile) => profile.template && !isFrom(trials, profile));
  return current.groups
    .filter((members) => ids === null || members.some(({ id }) => ids.has(id)))
    .sort((a, b) => b.length - a.length)
    .map((members) => ({
      ...stateOf(members, trials, profiles),
      manual: manual.find((profile) => members.some((member) => isAffected(member, profile.name, profile))),
    }));
}

/** Whether the profile was learned from a model's answers. */
export const isFrom = (trials: readonly Trial[], profile: Profile): boolean =>
  trials.some((trial) => trial.profile === profileHash(profile));

const idsIn = ({ examples }: Trial): string[] => Object.keys(examples);

function stateOf(
  members: readonly Member[],
  allTrials: readonly Trial[],
  profiles: readonly Profile[],
): Omit<TemplateState, 'manual'> {
  const ids = new Set(members.map(({ id }) => id));
  const trials = allTrials.filter((trial) => idsIn(trial).some((id) => ids.has(id)));
  // Earlier examples keep their place, so that a template with enough of them is not learned again for each answer.
  const used = new Set(trials.flatMap(idsIn));
  const answered = members
    .filter(({ model }) => model === 'applied')
    .sort(
      (a, b) => Number(used.has(b.id)) - Number(used.has(a.id)) || Number(a.hasClosedText) - Number(b.hasClosedText),
    );
  const usable = new Map([...reviewedIn(members), ...answered].map((member) => [member.id, member]));
  const examples = [...usable.values()].slice(0, templateLimits.examples);
  return {
    members,
    examples,
    trials: trials.filter(
      (trial) =>
        idsIn(trial).length === examples.length && examples.every(({ id, inputs }) => trial.examples[id] === inputs),
    ),
    isSettled: trials.some((trial) => !trial.isRising && idsIn(trial).every((id) => usable.has(id))),
    taught: profiles.filter((profile) => isFrom(trials, profile)),
  };
}

/** The rest of a template's sample, best first. Only `ids` may be sent, and those in `asked` were tried already. */
export function restOfSample(
  { members, examples, isSettled, manual }: TemplateState,
  ids: ReadonlySet<string> | null,
  asked: ReadonlySet<string>,
): Member[] {
  if (isSettled || manual || examples.length >= sampleSize) return [];
  const maySend = ({ id }: Member): boolean => (ids?.has(id) ?? true) && !asked.has(id);
  const rest = members.filter((member) => !examples.includes(member));
  const rejected = rest.filter(({ model }) => model === 'rejected');
  // Their answers are stored, so only another model costs anything.
  if (rejected.length >= maxRejected && rejected.length > examples.length)
    return rejected.slice(0, maxRejected).filter(maySend);
  const tried = [...examples, ...rest.filter(({ id, model }) => model === 'rejected' || asked.has(id))];
  const sample: Member[] = [];
  // Closed text is not sent, so a document that has some teaches less.
  for (const isClosed of [false, true]) {
    const missing = sampleSize - tried.length - sample.length;
    if (missing <= 0) break;
    const candidates = rest.filter((each) => each.model === null && each.hasClosedText === isClosed && maySend(each));
    sample.push(...worthReviewing(coveredBy(tried, candidates.slice(0, reviewSample)), missing));
  }
  return sample;
}
