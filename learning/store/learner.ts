// The read-only, CPU-bound part of teaching a store: grouping by template, learning and previewing.

import { changesAccess } from '#extractors/annotators/corrections/log.ts';
import { templateSimilarity } from '#extractors/annotators/profile/template/template.ts';
import { readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { profilesFor } from '#pipeline/stages/profiles/assignment.ts';
import { profileHash } from '#pipeline/stages/profiles/offer.ts';
import { currentProfiles } from '#pipeline/stages/profiles/repository.ts';
import { groupMembers, type Member } from '#pipeline/stages/profiles/templates.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { currentRecords } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Profile, profileLimits } from '#schemas/learning/profile.ts';
import type { Preview, Progress, ReviewQueue } from '#schemas/learning/teaching.ts';
import { maxExamples } from '../profile/example.ts';
import { effectsIn, identityChanges, lessonsOf } from './lessons.ts';
import { previewDocument } from './preview.ts';
import { rankTemplates, reviewedIn } from './queue.ts';
import { learnFromStore } from './stored-examples.ts';

export interface Proposal {
  readonly profile: Profile;
  readonly preview: Preview;
}

export interface LearningRequest {
  /** Any document of the template. */
  readonly document: string;
  /** Ids of documents that the profile neither learns from nor applies to. Default: those that are left out now. */
  readonly leaveOut?: readonly string[] | undefined;
}

export type OnProgress = (progress: Progress) => void;

export interface Learner {
  queue(limit: number, onProgress?: OnProgress): Promise<Pick<ReviewQueue, 'templates' | 'total'>>;
  /** Learns from the reviewed documents of this document's template. Throws `bad_args` if there are none. */
  propose(request: LearningRequest, onProgress?: OnProgress): Promise<Proposal>;
  /** Ids of the documents that have the profile of this name, or match its current version. */
  affected(name: string): Promise<string[]>;
}

/** A preview ends at either number of documents. Ids are hashes, so the first ones are a random sample. */
const previewSize = { changed: 10, read: 30 } as const;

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
    propose: async (request, onProgress) => propose(store, await currentGroups(), request, onProgress),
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
  { document: id, leaveOut }: LearningRequest,
  onProgress?: OnProgress,
): Promise<Proposal> {
  const group = new Set(groups.find((members) => members.some((member) => member.id === id)));
  if (group.size === 0) throw new MinutebookError('bad_args', `Document ${id} has no text to learn from.`);
  const { profiles } = await currentProfiles(store);
  const members = groups.flat();
  // A profile can span two groups. Learning from one must not make it forget the examples of the other.
  const used = new Set(reviewedIn([...group]).flatMap(({ profile, covered }) => (covered > 0 ? [profile] : [])));
  const related = new Set(members.filter((member) => group.has(member) || used.has(member.profile)));
  const excluded = new Set(leaveOut ?? profiles.flatMap(({ leftOut = [] }) => leftOut));
  const reviewed = reviewedIn([...related]).sort((a, b) => Number(b.id === id) - Number(a.id === id));
  const examples = reviewed.filter((member) => !excluded.has(member.id)).slice(0, maxExamples);
  if (reviewed.length > 0 && examples.length === 0)
    throw new MinutebookError('bad_args', 'All reviewed documents are left out. Keep at least one to learn from.');
  if (examples.length > 0) {
    const others = [...related].filter((member) => !excluded.has(member.id));
    examples.push(...(await withLookAlikes(store, others, maxExamples - examples.length)));
  }
  const learned = await learnFromStore(store, idsOf(examples));
  const { leftOut: _, ...open } = learned.profile;
  const { name } = open;
  const matching = members.filter((member) => related.has(member) || isAffected(member, name, open));
  const leftOut = matching.filter((member) => excluded.has(member.id));
  if (leftOut.length > profileLimits.leftOut)
    throw new MinutebookError('bad_args', `At most ${profileLimits.leftOut} documents can be left out.`);
  const profile = leftOut.length > 0 ? { ...open, leftOut: idsOf(leftOut).sort() } : open;
  const replaced = profiles.find((each) => each.name === name);
  const offered = [...profiles.filter((each) => each !== replaced), profile];
  const affected = members.filter((member) => member.status !== 'reviewed' && isAffected(member, name, profile));
  const preview: Preview = {
    name,
    hash: profileHash(profile),
    replaces: replaced ? profileHash(replaced) : null,
    examples: profile.learned?.examples ?? 0,
    score: learned.leaveOneOut?.overall ?? null,
    affected: affected.length,
    ...(await previewSample(store, affected, offered, onProgress)),
    lessons: lessonsOf(profile, replaced),
    turnedOff: profile.useRules ?? [],
    learnedFrom: examples.map(listed),
    leftOut: leftOut.map(listed),
  };
  return { profile, preview };
}

/** So many meetings of each batch of look-alikes are learned from. More would only repeat the same wording. */
const examplesPerBatch = 2;

/** Unreviewed meetings with corrected look-alikes, which teach only by those places. */
async function withLookAlikes(store: Store, members: readonly Member[], limit: number): Promise<Member[]> {
  const chosen: Member[] = [];
  const counts = new Map<string, number>();
  for (const member of members) {
    if (chosen.length >= limit || member.status !== 'corrected') continue;
    const { corrections } = (await readCorrections(store, member.id)).state;
    const batches = corrections.flatMap(({ batch, state, changes }) =>
      batch && state === 'applied' && !changes.some(changesAccess) ? batch : [],
    );
    if (batches.every((batch) => (counts.get(batch) ?? 0) >= examplesPerBatch)) continue;
    for (const batch of batches) counts.set(batch, (counts.get(batch) ?? 0) + 1);
    chosen.push(member);
  }
  return chosen;
}

const idsOf = (members: readonly Member[]): string[] => members.map(({ id }) => id);
const listed = ({ id, name, date }: Member): Preview['leftOut'][number] => ({ id, name, date });

async function previewSample(
  store: Store,
  affected: readonly Member[],
  profiles: readonly Profile[],
  onProgress?: OnProgress,
): Promise<Pick<Preview, 'documents' | 'unchanged' | 'effects' | 'newMembers' | 'renamed'>> {
  const sample = affected.slice(0, previewSize.read);
  const documents: Preview['documents'] = [];
  let unchanged = 0;
  for (const [done, member] of sample.entries()) {
    if (documents.length === previewSize.changed) break;
    onProgress?.({ done, total: sample.length });
    const document = await previewDocument(store, member, profilesFor(member.id, profiles));
    if (document.removed.length + document.added.length > 0) documents.push(document);
    else unchanged += 1;
  }
  return { documents, unchanged, effects: effectsIn(documents), ...identityChanges(documents) };
}

export function isAffected(member: Member, name: string, profile: Profile | undefined): boolean {
  if (member.profile === name || profile === undefined) return member.profile === name;
  const { template, leftOut } = profile;
  if (leftOut?.includes(member.id)) return false;
  return template === undefined || templateSimilarity(member.fingerprint, template) >= template.minSimilarity;
}
