// Assigns one of a store's profiles to a document, or none.
import { hash } from 'node:crypto';
import { type Selection, selectProfile } from '#extractors/annotators/profile/template/selection.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { appendAssignment, appendPin, assignmentRank, type Pin, readHistory } from '#pipeline/store/records/history.ts';
import {
  type DocumentState,
  documentState,
  meetingsOf,
  type RecordRef,
  readRecord,
  readText,
} from '#pipeline/store/records/repository.ts';
import { baseVersion, versionWith, withoutInputs } from '#pipeline/store/records/versions.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { type ProfileOffer, profileHash } from './offer.ts';
import { currentProfiles, type StoredProfiles } from './repository.ts';

/** Selects a profile for the canonical text, and enters the choice in the history before the record is written. */
export async function assignProfile(
  store: Store,
  { id, fileId }: Pick<DocumentState, 'id' | 'fileId'>,
  version: string,
  text: string,
): Promise<Selection | null> {
  const { revision, profiles } = await currentProfiles(store);
  if (revision === 0) return null;
  const { pin } = await readHistory(store, fileId);
  const selection = selectPinned(id, text, profiles, pin);
  await appendAssignment(store, id, assignmentRank(revision, pin), versionFor(version, selection));
  return selection;
}

/**
 * For an import that names profiles, which must be in the store already. A document that has a record of `version` is
 * assigned again, which makes it pending if its profile changes. Returns the name of its profile then, or null for none.
 */
export async function offerToDocument(
  store: Store,
  id: string,
  version: string,
  { profiles, force }: ProfileOffer,
): Promise<string | null | undefined> {
  const document = await documentState(store, id);
  const pinned = profiles.length === 1 ? profiles[0] : profiles.find(({ template }) => template === undefined);
  await appendPin(store, document, force ? 'force' : 'prefer', pinned === undefined ? 'none' : nameDigest(pinned));
  const names = await Array.fromAsync(await meetingsOf(store, document, version), async (meeting) => {
    const record =
      meeting.records.get(version) ?? meeting.allRecords.find((ref) => baseVersion(ref.version) === version);
    const text = record === undefined ? null : await textOf(store, record);
    return text === null ? undefined : ((await assignProfile(store, meeting, version, text))?.profile.name ?? null);
  });
  return names.find(Boolean) ?? names[0];
}

/** True if extracting the document again would select the profile of its current record. Reads no PDF or page cache. */
export async function hasCurrentProfile(
  store: Store,
  { id, record, history }: DocumentState,
  { revision, profiles }: StoredProfiles,
): Promise<boolean> {
  if (record === null) return false;
  const base = baseVersion(record.version);
  const version = withoutInputs(record.version);
  if (profiles.length === 0) return version === base;
  const rank = assignmentRank(revision, history.pin);
  if (history.assignments.some((one) => one.rank === rank && one.version === version)) return true;
  const text = await textOf(store, record);
  return text !== null && versionFor(base, selectPinned(id, text, profiles, history.pin)) === version;
}

function selectPinned(id: string, text: string, stored: readonly Profile[], pin: Pin | null): Selection | null {
  const profiles = profilesFor(id, stored);
  const preferred = pin === null ? undefined : profiles.find((profile) => nameDigest(profile) === pin.profile);
  if (preferred !== undefined && pin?.kind === 'force') return selectProfile({ text }, [preferred], { force: true });
  return selectProfile({ text }, profiles, { preferred });
}

/** Without those that leave this document out. */
export function profilesFor(id: string, profiles: readonly Profile[]): Profile[] {
  return profiles.filter(({ leftOut }) => !leftOut?.includes(id));
}

/** A pin refers to the name, so it survives edits of the profile. Keys hold no user-supplied text. */
function nameDigest({ name }: Profile): string {
  return hash('sha256', name).slice(0, 16);
}

function versionFor(base: string, selection: Selection | null): string {
  return selection === null ? base : versionWith(base, { hash: profileHash(selection.profile) });
}

/** Null if the record or its text is damaged. */
async function textOf(store: Store, ref: RecordRef): Promise<string | null> {
  const reading = readRecord(store, ref).then((loaded) => loaded && readText(store, loaded.record, ref.version));
  const text = await orCorruption(reading);
  return text === null || text instanceof Error ? null : Buffer.from(text).toString();
}
