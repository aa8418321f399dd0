// The append-only history of a document: requested versions, assigned profiles and the checksums of its records.
//
//   history/<id>/000001.request.<version>      an import, upload, retry or re-extraction asked for this version
//   history/<id>/000002.refresh.<version>      a server or worker asked for it after an upgrade
//   history/<id>/sha256.<version>.<digest>     the checksum of that version's record
//   history/<id>/pin.000001.force.<digest>     an import forced or preferred the profile whose name has this digest
//   history/<id>/assign.<rank>.<version>       profile selection gave this version, with or without a profile
//   history/<id>/meeting.<id>                  the file has, or once had, this later meeting
//   history/<id>/file.<id>                     this meeting is part of that file
//   history/<id>/input.000001.json             see ../edits/repository.ts
//   history/<id>/manifest.<revision>.<meetings>.<version>   see manifest.ts
//
// All but the last two are empty objects. The keys say what is current, so a listing reads the history without one GET.

import { keys } from '../objects/keys.ts';
import type { Store, StoredObject } from '../objects/store.ts';
import { historyObjects } from './history-listing.ts';
import { baseVersion, inputsOfVersion } from './versions.ts';

/** Concurrent writers may pick the same number. Key order then decides, so a `request` beats a `refresh`. */
export type RequestKind = 'refresh' | 'request';

export interface Pin {
  readonly number: number;
  /** `prefer` only breaks ties. */
  readonly kind: 'force' | 'prefer';
  /** A digest of the profile's name, or `none`. */
  readonly profile: string;
}

interface Assignment {
  /** See `assignmentRank`. */
  readonly rank: string;
  readonly version: string;
}

interface ManifestRef {
  readonly key: string;
  readonly revision: number;
  /** The number of meetings. */
  readonly count: number;
  /** That of the first meeting. */
  readonly digest: string | null;
}

export interface History {
  /** Requested versions, most recent first, each once. */
  readonly requested: readonly string[];
  readonly lastNumber: number;
  /** By version. There are several when copies of a PDF with different file names were processed at the same time. */
  readonly checksums: ReadonlyMap<string, readonly string[]>;
  /** The most recent one. */
  readonly pin: Pin | null;
  /** Highest rank first. */
  readonly assignments: readonly Assignment[];
  /** The number of the last input, or 0. */
  readonly revision: number;
  /** By base version, the one with the highest revision. */
  readonly manifests: ReadonlyMap<string, ManifestRef>;
  /** Set for the second and later meetings of a file. */
  readonly fileId: string | null;
  /** Every later meeting that a split of this file has produced, current or not. */
  readonly meetingIds: readonly string[];
}

/** Fixed width, so that key order is numeric order. Only a change of version uses up a number. */
export const padded = (number: number): string => String(number).padStart(6, '0');
const requestName = /^(\d{6})\.(?:refresh|request)\.(.{1,120})$/;
const pinName = /^pin\.(\d{6})\.(force|prefer)\.(\w{1,64})$/;
const assignmentName = /^assign\.(\d{6}-\d{6})\.(.{1,120})$/;
const manifestName = /\/manifest\.(\d{6})\.(\d{1,6})\.(.{1,120})$/;
const checksumName = /^sha256\.(.{1,120})\.([0-9a-f]{64})$/;

/** The number of the input that a history key names, or 0. */
export const inputNumber = (key: string): number => Number(/\/input\.(\d{6})\.json$/.exec(key)?.[1] ?? 0);

/** Parses one document's history keys, given in key order. */
export function parseHistory(objects: readonly { readonly key: string }[]): History {
  const requested: string[] = [];
  const checksums = new Map<string, string[]>();
  let lastNumber = 0;
  const names = objects.map(({ key }) => key.slice(key.lastIndexOf('/') + 1));
  for (const name of names) {
    const [, number, version] = requestName.exec(name) ?? [];
    if (version !== undefined) {
      requested.push(version);
      lastNumber = Number(number);
    }
    const [, recorded, digest] = checksumName.exec(name) ?? [];
    if (recorded !== undefined && digest !== undefined)
      checksums.set(recorded, [...(checksums.get(recorded) ?? []), digest]);
  }
  return {
    requested: [...new Set(requested.reverse())],
    lastNumber,
    checksums,
    pin: names.flatMap(parsePin).at(-1) ?? null,
    assignments: names.flatMap(parseAssignment).reverse(),
    revision: objects.reduce((last, { key }) => Math.max(last, inputNumber(key)), 0),
    manifests: new Map(objects.flatMap(parseManifest)),
    fileId: names.flatMap((name) => /^file\.([0-9a-f]{64})$/.exec(name)?.[1] ?? [])[0] ?? null,
    meetingIds: names.flatMap((name) => /^meeting\.([0-9a-f]{64})$/.exec(name)?.[1] ?? []),
  };
}

export function parseManifest({ key }: { readonly key: string }): [string, ManifestRef][] {
  const [, revision, count, version] = manifestName.exec(key) ?? [];
  if (version === undefined) return [];
  const digest = inputsOfVersion(version);
  return [[baseVersion(version), { key, revision: Number(revision), count: Number(count), digest }]];
}

function parsePin(name: string): Pin[] {
  const [, number, kind, profile] = pinName.exec(name) ?? [];
  return profile === undefined ? [] : [{ number: Number(number), kind: kind === 'force' ? kind : 'prefer', profile }];
}

function parseAssignment(name: string): Assignment[] {
  const [, rank, version] = assignmentName.exec(name) ?? [];
  return rank === undefined || version === undefined ? [] : [{ rank, version }];
}

export async function readHistory(store: Store, id: string): Promise<History> {
  return parseHistory(await Array.fromAsync(store.list(keys.history(id, ''))));
}

/** True if the file has no inputs, profile or later meetings, and no other version was ever asked for. */
export async function hasPlainHistory(
  store: Store,
  id: string,
  version: string,
  { isRead }: { isRead: boolean },
): Promise<boolean> {
  const [first, ...others] = await historyObjects(store, id, { strays: true });
  const isChecksum = ({ key }: StoredObject): boolean =>
    isRead && key.startsWith(keys.history(id, `sha256.${version}.`));
  return first?.key === keys.history(id, `${padded(1)}.request.${version}`) && others.every(isChecksum);
}

/** With their base versions, lowest revision first. */
export async function allManifests(store: Store, id: string): Promise<[string, ManifestRef][]> {
  return (await Array.fromAsync(store.list(keys.history(id, '')))).flatMap(parseManifest);
}

/** Appends a request to the history that the caller has read, unless `version` is already the most recent one. */
export async function appendRequest(
  store: Store,
  { id, history }: { readonly id: string; readonly history: History },
  version: string,
  kind: RequestKind = 'request',
): Promise<void> {
  if (history.requested[0] === version) return;
  const number = padded(history.lastNumber + 1);
  await store.putIfAbsent(keys.history(id, `${number}.${kind}.${version}`), new Uint8Array());
}

/** Appends a pin to the history that the caller has read, unless it is already the most recent one. */
export async function appendPin(
  store: Store,
  { id, history }: { readonly id: string; readonly history: History },
  kind: Pin['kind'],
  profile: string,
): Promise<void> {
  const last = history.pin ?? { number: 0, kind: 'prefer', profile: 'none' };
  if (last.kind === kind && last.profile === profile) return;
  await store.putIfAbsent(keys.history(id, `pin.${padded(last.number + 1)}.${kind}.${profile}`), new Uint8Array());
}

/** Ranks an assignment by the profile revision and the pin it was made from, so a late job cannot override a newer one. */
export function assignmentRank(revision: number, pin: Pin | null): string {
  return `${padded(revision)}-${padded(pin?.number ?? 0)}`;
}

export async function appendAssignment(store: Store, id: string, rank: string, version: string): Promise<void> {
  await store.putIfAbsent(keys.history(id, `assign.${rank}.${version}`), new Uint8Array());
}

export async function appendChecksum(store: Store, id: string, version: string, sha256: string): Promise<void> {
  await store.putIfAbsent(keys.history(id, `sha256.${version}.${sha256}`), new Uint8Array());
}

/** Call before anything else is stored for a meeting, so that removing the file finds all of it. */
export async function linkMeeting(store: Store, fileId: string, id: string): Promise<void> {
  await store.putIfAbsent(keys.history(fileId, `meeting.${id}`), new Uint8Array());
  await store.putIfAbsent(keys.history(id, `file.${fileId}`), new Uint8Array());
}
