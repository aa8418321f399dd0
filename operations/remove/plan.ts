// Works out what removing a document erases, without changing the store.
import * as z from 'zod';
import { fingerprintOf } from '#extractors/annotators/profile/template/fingerprint.ts';
import { templateOf } from '#extractors/annotators/profile/template/template.ts';
import { listProfiles, type ProfileRef, readStoredProfile } from '#pipeline/stages/profiles/repository.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { parseStored } from '#pipeline/store/objects/json.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store, StoredObject } from '#pipeline/store/objects/store.ts';
import { newNameIn } from '#pipeline/store/originals/new-name.ts';
import { readStoredPath } from '#pipeline/store/originals/stored-path.ts';
import { nameInResult } from '#pipeline/store/records/backlog.ts';
import { objectsOfFile } from '#pipeline/store/records/removal.ts';
import { documentState, findDocument, meetingsOf } from '#pipeline/store/records/repository.ts';
import { baseVersion } from '#pipeline/store/records/versions.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';

const sha256 = z.string().regex(/^[0-9a-f]{64}$/);

export const removalPlan = z.object({
  file: sha256.describe('SHA-256 of the PDF'),
  name: z.string().nullable().describe('its path within the imported folder, or its file name'),
  documents: z.array(sha256).describe('the ids of its meetings'),
  objects: z.int().describe('number of stored objects'),
  bytes: z.int(),
  profiles: z.array(z.object({ name: z.string(), hash: sha256 })).describe('those that were learned from it'),
});
export type RemovalPlan = z.infer<typeof removalPlan>;

/** By id or id prefix; also finds a removal that was interrupted. Null if there is no such document. */
export async function planRemoval(store: Store, prefix: string): Promise<RemovalPlan | null> {
  const document = await findDocument(store, prefix);
  const unfinished = (await unfinishedRemovals(store)).find(({ file, documents }) =>
    document ? file === document.fileId : documents.some((id) => id.startsWith(prefix)),
  );
  if (unfinished !== undefined || document === null) return unfinished ?? null;
  const file = await documentState(store, document.fileId);
  const meetings = await meetingsOf(store, file, baseVersion(file.record?.version ?? ''));
  const renamed = await orCorruption(readInputs(store, file.id).then(newNameIn));
  const objects = await objectsOfFile(store, file.id);
  return {
    file: file.id,
    name:
      (renamed instanceof Error ? null : renamed) ??
      (await readStoredPath(store, file.id)) ??
      (await nameInResult(store, file)),
    documents: meetings.map(({ id }) => id),
    objects: objects.length,
    bytes: objects.reduce((sum, { size }) => sum + size, 0),
    profiles: await profilesLearnedFrom(store, objects),
  };
}

export async function unfinishedRemovals(store: Store): Promise<RemovalPlan[]> {
  const plans: RemovalPlan[] = [];
  for await (const { key } of store.list('removals/pending/')) {
    const bytes = /\/[0-9a-f]{64}\.json$/.test(key) ? await store.get(key) : null;
    if (bytes !== null) plans.push(parseStored(removalPlan, bytes, key));
  }
  return plans;
}

/** True if the document has been removed at some time. */
export async function wasRemoved(store: Store, prefix: string): Promise<boolean> {
  return (await Array.fromAsync(store.list(keys.removed(prefix)))).length > 0;
}

/** A profile holds names and words of its examples, and identifies them by their fingerprints. */
async function profilesLearnedFrom(store: Store, objects: readonly StoredObject[]): Promise<ProfileRef[]> {
  const listed = await listProfiles(store);
  if (listed.length === 0) return [];
  const examples = new Set<string>();
  for (const { key } of objects.filter((object) => object.key.startsWith('text/'))) {
    const bytes = await orCorruption(store.get(key));
    if (!(bytes instanceof Uint8Array)) continue;
    const [example] = templateOf([fingerprintOf({ text: Buffer.from(bytes).toString() })]).examples;
    examples.add(`${example?.wording} ${example?.names}`);
  }
  const learned: ProfileRef[] = [];
  for (const { name, hash } of listed) {
    const profile = await orCorruption(readStoredProfile(store, { name, hash }));
    const own = profile instanceof Error ? [] : (profile.template?.examples ?? []);
    if (own.some(({ wording, names }) => examples.has(`${wording} ${names}`))) learned.push({ name, hash });
  }
  return learned;
}
