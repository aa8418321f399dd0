// Chooses the minutes that a model should read for each template, and learns profiles from its answers.
import { worthReviewing } from '../../extractors/sources/profile/template/review.ts';
import { addProfiles, currentProfiles } from '../../pipeline/profiles/repository.ts';
import { groupMembers, type Member, reviewSample } from '../../pipeline/profiles/templates.ts';
import { currentRecords } from '../../pipeline/records/repository.ts';
import type { Store } from '../../pipeline/store/store.ts';
import { isAffected } from './learner.ts';
import { reviewedIn } from './queue.ts';
import { learnFromStore } from './stored-examples.ts';

export interface Taught {
  readonly profiles: readonly { readonly name: string; readonly examples: number }[];
  /** Documents that match a profile and do not have it yet. */
  readonly outdated: readonly string[];
}

export interface ModelTeaching {
  /** Ids of the documents to send, largest template first. */
  examplesToRead(): Promise<string[]>;
  /** Adds a profile for each template that has enough answers. It replaces none, as a person may have made it. */
  learn(): Promise<Taught>;
}

/** With two examples, a profile can be checked by leaving one out. */
const examplesPerTemplate = { min: 2, max: 3 } as const;

/** `ids` limits the documents; null for all. The methods reject when the signal aborts. */
export function openModelTeaching(store: Store, ids: ReadonlySet<string> | null, signal: AbortSignal): ModelTeaching {
  let known: ReadonlyMap<string, Member> = new Map();
  const untaughtGroups = async (): Promise<(readonly Member[])[]> => {
    const records = (await Array.fromAsync(currentRecords(store))).filter(({ id }) => ids?.has(id) ?? true);
    const grouped = await groupMembers(store, records, { known, signal });
    known = grouped.known;
    return grouped.groups
      .filter((group) => group.length > examplesPerTemplate.min && group.every(({ covered }) => covered === 0))
      .sort((a, b) => b.length - a.length);
  };
  return {
    examplesToRead: async () => (await untaughtGroups()).flatMap(missingExamples).map(({ id }) => id),
    async learn() {
      const profiles: Taught['profiles'][number][] = [];
      for (const examples of (await untaughtGroups()).map(examplesIn)) {
        signal.throwIfAborted();
        if (examples.length < examplesPerTemplate.min) continue;
        const { profile } = await learnFromStore(
          store,
          examples.map(({ id }) => id),
        );
        if ((await currentProfiles(store)).profiles.some(({ name }) => name === profile.name)) continue;
        await addProfiles(store, [profile]);
        profiles.push({ name: profile.name, examples: profile.learned?.examples ?? 0 });
      }
      // Earlier profiles count too, so that an interrupted run resumes.
      const active = (await currentProfiles(store)).profiles.filter(({ template }) => template);
      const outdated = [...known.values()].filter(
        (member) => member.covered === 0 && active.some((profile) => isAffected(member, profile.name, profile)),
      );
      return { profiles, outdated: outdated.map(({ id }) => id) };
    },
  };
}

function examplesIn(group: readonly Member[]): Member[] {
  return [...new Set([...reviewedIn(group), ...group.filter(({ model }) => model === 'applied')])];
}

function missingExamples(group: readonly Member[]): Member[] {
  const examples = examplesIn(group);
  const rejected = group.filter(({ model }) => model === 'rejected');
  // Closed text is not sent, so it would teach the profile the mistakes of the rules.
  const candidates = group.filter((member) => member.model === null && member.status !== 'reviewed');
  const open = candidates.filter(({ hasClosedText }) => !hasClosedText);
  const missing = Math.min(examplesPerTemplate.max, group.length - 1) - examples.length;
  const fresh = worthReviewing((open.length >= missing ? open : candidates).slice(0, reviewSample), missing);
  // Bounds the cost of repeated runs with a model that cannot read the template. Another model gets the same documents.
  return rejected.length >= examplesPerTemplate.max ? rejected.slice(0, Math.max(0, missing)) : fresh;
}
