// Decides which paths of an import are sources, and which of its options a store keeps with them.
import { statSync } from 'node:fs';
import path from 'node:path';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { runEvents } from '#pipeline/store/records/run-log.ts';
import type { Place } from '#schemas/updates.ts';
import { isWebAddress, parseAddress, withoutSecrets } from '#sources/web/address.ts';
import { modelOptions } from '../runs/options.ts';
import type { CompletedRun } from '../runs/run.ts';
import type { NewPlace } from './places.ts';

export interface ImportOptions {
  readonly paths: readonly string[];
  readonly remember: boolean;
  readonly metadata?: string | undefined;
  readonly pathPattern?: string | undefined;
  readonly profiles: readonly unknown[];
  readonly forceProfile?: boolean | undefined;
  readonly model?: string | undefined;
  readonly modelParameters?: Readonly<Record<string, unknown>> | undefined;
  readonly dryRun?: boolean | undefined;
}

/** Secrets, what concerns one run, and the answer, which has a field of its own. */
const notKept = [
  ...['modelKey', 'paths', 'uploads', 'remember', 'report', 'jobs', 'checkUp'],
  ...['alreadyPublic', 'needsApproval', 'byWording'],
];
const secretName = /key$|secret|password|token$|authorization|headers/i;

export const isLocalPath = (given: string): boolean => !isWebAddress(given) && !isS3Address(given);

/** As the store names a path or an address of an import. */
export const placeOf = (given: string): string =>
  isWebAddress(given) ? withoutSecrets(given) : isS3Address(given) ? given : path.resolve(given);

/** Null for a single file, and for an address that works only with its password or signature. */
export function sourceAt(given: string): Pick<Place, 'kind' | 'place'> | null {
  if (isS3Address(given)) return { kind: 'bucket', place: given };
  if (!isWebAddress(given))
    return statSync(given, { throwIfNoEntry: false })?.isDirectory()
      ? { kind: 'folder', place: path.resolve(given) }
      : null;
  const place = withoutSecrets(given);
  return place === Object.assign(parseAddress(given), { hash: '' }).href ? { kind: 'address', place } : null;
}

export function isFrom({ kind, place }: Place, file: string): boolean {
  if (kind === 'address') return isWebAddress(file) && URL.parse(file)?.host === new URL(place).host;
  if (kind === 'bucket') return file.startsWith(place);
  return isLocalPath(file) && path.resolve(file).startsWith(path.join(place, path.sep));
}

/** A site may keep its documents on another host. */
const mayBeFrom = (source: Place, file: string): boolean =>
  source.kind === 'address' ? isWebAddress(file) : isFrom(source, file);

/** All that have been imported from there. */
export async function filesOfSources(store: Store, sources: readonly Place[]): Promise<{ id: string; path: string }[]> {
  const files = [];
  for await (const event of runEvents(store))
    if ((event.event === 'taken' || event.event === 'located') && sources.some((each) => mayBeFrom(each, event.path)))
      files.push(event);
  return files;
}

/** Without an address that has given nothing, which may be mistyped. A `known` one loses its permission all the same. */
export function sourcesIn(options: ImportOptions, run: CompletedRun, known: readonly Place[]): NewPlace[] {
  const { report, sources: found } = run;
  const { paths, metadata, profiles, forceProfile, modelParameters } = options;
  // A list with a gap still gives documents.
  const hasDownloads = found.some((each) => isWebAddress(each.path));
  const failed = new Set(
    report.failedDownloads?.flatMap(({ address, isGap }) => (hasDownloads && isGap ? [] : address)),
  ).difference(new Set(known.flatMap(({ place, options }) => (options.withPermission ? place : []))));
  const sendsNothing = options.model === undefined || options.dryRun;
  const omitted = [...notKept, ...(sendsNothing ? Object.keys(modelOptions.shape) : [])];
  const kept = Object.entries({
    ...options,
    metadata: metadata && path.resolve(metadata),
    // The store has the others, and applies them until they are removed.
    profiles: forceProfile ? profiles.map((each) => (typeof each === 'string' ? path.resolve(each) : each)) : undefined,
    modelParameters:
      modelParameters && Object.fromEntries(Object.entries(modelParameters).filter(([name]) => !secretName.test(name))),
    prefixed: paths.filter(isLocalPath).length > 1 || undefined,
  }).filter(([name]) => !omitted.includes(name));
  const sources = options.remember ? paths.flatMap((given) => sourceAt(given) ?? []) : [];
  return sources.flatMap((source) =>
    failed.has(source.place) ? [] : { ...source, options: Object.fromEntries(kept) },
  );
}
