// Re-extracts stored documents and reports how their facts change, as a preview or permanently.

import type { OptionsOf } from '#pipeline/stages/edits/kept-options.ts';
import { hasCurrentProfile } from '#pipeline/stages/profiles/assignment.ts';
import { addProfiles, currentProfiles } from '#pipeline/stages/profiles/repository.ts';
import { parseResult } from '#pipeline/store/earlier/migrations.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentDescriber, nameInResult, type StoredDocument } from '#pipeline/store/records/backlog.ts';
import {
  documentState,
  listDocuments,
  meetingsOf,
  type RecordRef,
  readRecord,
} from '#pipeline/store/records/repository.ts';
import { requestRetry } from '#pipeline/store/records/requests.ts';
import { baseVersion } from '#pipeline/store/records/versions.ts';
import type { Build } from '#pipeline/system/config/build.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { storedSource } from '../intake/local/entries.ts';
import { type RunResult, runDocuments } from '../intake/local/run.ts';
import type { IntakeContext } from '../intake/register.ts';
import type { Entry, Outcome } from '../workers/outcome.ts';
import { deliveredMeetings, type Result } from '../workers/result.ts';
import { buildOf } from '../workers/scheduler.ts';
import { type Difference, differencesInFile } from './differences.ts';
import { openPreview, type Preview } from './preview.ts';

export interface Chosen extends StoredDocument {
  /** Version of its current record, null if it has none. */
  readonly version: string | null;
  /** The current records of all its meetings. */
  readonly records: readonly RecordRef[];
  /** The options to read it with, if they may differ from those of the run. */
  readonly configuration?: Configuration | undefined;
}

export interface Selected {
  readonly chosen: readonly Chosen[];
  /** Documents whose record is of this version and profile already: extracting them again gives the same bytes. */
  readonly upToDate: number;
}

export interface Reextracted {
  readonly outcome: Outcome;
  readonly document: Chosen;
  /** Null unless there is both a readable old record and a new one. */
  readonly differences: readonly Difference[] | null;
}

/** The stored files of those documents whose current record has another build, profile or inputs. */
export async function selectOutdated(
  store: Store,
  ids: readonly string[],
  build: Build,
  optionsOf?: OptionsOf,
): Promise<Selected> {
  const wanted = new Set(ids);
  const describe = documentDescriber(store);
  const profiles = await currentProfiles(store);
  const chosen = new Map<string, Chosen>();
  let upToDate = 0;
  for await (const document of listDocuments(store)) {
    const { id, fileId, record, originalSize: size } = document;
    if (!wanted.has(id)) continue;
    const configuration = await optionsOf?.(document);
    const hasBuild =
      record === document.records.get(buildOf({ configuration }, { build }).version) && document.pending === null;
    if (hasBuild && (await hasCurrentProfile(store, document, profiles))) upToDate += 1;
    else if (size !== null && !chosen.has(fileId)) {
      const file = fileId === id ? document : await documentState(store, fileId);
      const name = (await nameInResult(store, file)) ?? (await describe(file)).name;
      const version = file.record?.version ?? null;
      const meetings = version === null ? [] : await meetingsOf(store, file, baseVersion(version));
      const records = meetings.flatMap((one) => one.record ?? []);
      chosen.set(fileId, { id: fileId, name, size, version, records, configuration });
    }
  }
  return { chosen: [...chosen.values()], upToDate };
}

export interface ReextractOptions {
  /** Address of the store. */
  readonly store: string;
  readonly documents: readonly Chosen[];
  readonly configuration: Configuration;
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** True stores the new records. False only adds to the page and OCR caches. */
  readonly apply: boolean;
  /** Without `apply`: profiles that replace the stored ones of their names. */
  readonly profiles?: readonly Profile[];
  /** Called once for each document, as soon as it is done. */
  onDocument(done: Reextracted): void;
  /** Without `apply`: called while the document's new records are in the temporary store. */
  onPreview?(store: Store, outcome: Outcome): Promise<void>;
}

/** Reuses cached pages and OCR where they are still valid. With `apply`, the new records become current. */
export async function reextract(options: ReextractOptions): Promise<RunResult> {
  const store = await openStore(options.store, { create: false });
  const preview = options.apply ? null : await openPreview(store);
  const byId = new Map(options.documents.map((document) => [document.id, document]));
  try {
    if (preview && options.profiles?.length) await addProfiles(preview.store, options.profiles);
    return await runDocuments({
      command: 'reextract',
      store: preview?.place ?? options.store,
      configuration: options.configuration,
      jobs: options.jobs,
      signal: options.signal,
      total: options.documents.length,
      entries: (intake) => entriesOf(options.documents, preview, intake),
      async onOutcome(outcome, result) {
        const document = byId.get(outcome.id ?? '');
        if (document === undefined) return;
        const differences = await differencesOf(store, document, result);
        if (preview !== null) await options.onPreview?.(preview.store, outcome);
        await preview?.release(document.id);
        options.onDocument({ outcome, document, differences });
      },
    });
  } finally {
    await preview?.close();
  }
}

async function* entriesOf(
  documents: readonly Chosen[],
  preview: Preview | null,
  intake: IntakeContext,
): AsyncIterable<Entry> {
  const { store } = intake;
  for (const document of documents) {
    await preview?.fetch(document.id);
    const requested = await requestRetry(store, document.id, buildOf(document, intake).version);
    const attemptsBefore = requested.status === 'needed' ? requested.attemptsBefore : 0;
    const { source, original } = storedSource(store, document);
    yield { source, task: { original, attemptsBefore, deliver: true, configuration: document.configuration } };
  }
}

async function differencesOf(store: Store, document: Chosen, result: Result | null): Promise<Difference[] | null> {
  if (!result?.delivered || document.version === null) return null;
  const loaded = await orCorruption(Array.fromAsync(document.records, (ref) => readRecord(store, ref)));
  if (loaded instanceof Error || loaded.includes(null)) return null;
  const after = deliveredMeetings(result).map(({ json }) => parseResult(Buffer.from(json), 'The new record').result);
  return differencesInFile(
    loaded.flatMap((one) => one?.record ?? []),
    after.filter((one) => one.type === 'minutes'),
  );
}
