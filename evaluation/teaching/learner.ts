// The read-only, CPU-bound part of teaching a store: grouping by template, learning and previewing.
import { templateSimilarity } from '../../extractors/sources/profile/template/template.ts';
import { MinutebookError } from '../../pipeline/errors.ts';
import { profileHash } from '../../pipeline/profiles/offer.ts';
import { currentProfiles } from '../../pipeline/profiles/repository.ts';
import { groupMembers, type Member } from '../../pipeline/profiles/templates.ts';
import { currentRecords } from '../../pipeline/records/repository.ts';
import type { Store } from '../../pipeline/store/store.ts';
import type { Profile } from '../../schemas/profile.ts';
import type { Preview, Progress, ReviewQueue } from '../../schemas/teaching.ts';
import { previewDocument } from './preview.ts';
import { rankTemplates, reviewedIn } from './queue.ts';
import { learnFromStore } from './stored-examples.ts';

export interface Proposal {
  readonly profile: Profile;
  readonly preview: Preview;
}

export type OnProgress = (progress: Progress) => void;

export interface Learner {
  queue(limit: number, onProgress?: OnProgress): Promise<Pick<ReviewQueue, 'templates' | 'total'>>;
  /** Learns from the reviewed documents of this document's template. Throws `bad_args` if there are none. */
  propose(id: string, onProgress?: OnProgress): Promise<Proposal>;
  /** Ids of the documents that have the profile of this name, or match its current version. */
  affected(name: string): Promise<string[]>;
}

/** Documents per preview. Ids are hashes, so the first ones are a random sample. */
const previewSize = 10;

/** After its first call, it reads only the records that have changed. */
export function openLearner(store: Store): Learner {
  let known: ReadonlyMap<string, Member> = new Map();
  let groups: readonly (readonly Member[])[] = [];
  const currentGroups = async (onProgress?: OnProgress): Promise<typeof groups> => {
    const records = await Array.fromAsync(currentRecords(store));
    if (records.length === known.size && records.every(({ key }) => known.has(key))) return groups;
    let done = 0;
    const onDocument = (): void => onProgress?.({ done: ++done, total: records.length });
    ({ groups, known } = await groupMembers(store, records, { known, onDocument }));
    return groups;
  };
  return {
    async queue(limit, onProgress) {
      const all = await currentGroups(onProgress);
      return { templates: rankTemplates(all, (await currentProfiles(store)).profiles, limit), total: all.length };
    },
    propose: async (id, onProgress) => propose(store, await currentGroups(), id, onProgress),
    async affected(name) {
      const profile = (await currentProfiles(store)).profiles.find((each) => each.name === name);
      return (await currentGroups())
        .flat()
        .filter((member) => isAffected(member, name, profile))
        .map(({ id }) => id);
    },
  };
}

async function propose(
  store: Store,
  groups: readonly (readonly Member[])[],
  id: string,
  onProgress?: OnProgress,
): Promise<Proposal> {
  const group = new Set(groups.find((members) => members.some((member) => member.id === id)));
  if (group.size === 0) throw new MinutebookError('bad_args', `Document ${id} has no text to learn from.`);
  const { profiles } = await currentProfiles(store);
  const members = groups.flat();
  // A profile can span two groups. Learning from one must not make it forget the examples of the other.
  const used = new Set(reviewedIn([...group]).flatMap(({ profile, covered }) => (covered > 0 ? [profile] : [])));
  const examples = reviewedIn(members.filter((member) => group.has(member) || used.has(member.profile)))
    .map((member) => member.id)
    .sort((a, b) => Number(b === id) - Number(a === id));
  const { profile, leaveOneOut } = await learnFromStore(store, examples);
  const { name } = profile;
  const replaced = profiles.find((each) => each.name === name);
  const offered = [...profiles.filter((each) => each !== replaced), profile];
  const affected = members.filter((member) => member.status !== 'reviewed' && isAffected(member, name, profile));
  const sample = affected.slice(0, previewSize);
  const documents = await Array.fromAsync(sample, (member, done) => {
    onProgress?.({ done, total: sample.length });
    return previewDocument(store, member, offered);
  });
  const preview: Preview = {
    name,
    hash: profileHash(profile),
    replaces: replaced ? profileHash(replaced) : null,
    examples: profile.learned?.examples ?? 0,
    score: leaveOneOut?.overall ?? null,
    affected: affected.length,
    documents,
  };
  return { profile, preview };
}

export function isAffected(member: Member, name: string, profile: Profile | undefined): boolean {
  if (member.profile === name || profile === undefined) return member.profile === name;
  const { template } = profile;
  return template === undefined || templateSimilarity(member.fingerprint, template) >= template.minSimilarity;
}
