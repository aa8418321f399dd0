// Writes or updates the dataset: each meeting as JSON, the tables, and the changes. See docs/exports.md#the-dataset.

import path from 'node:path';
import { agreesWithCheck } from '#catalogue/inventory.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { outputFault } from '#pipeline/system/system-errors.ts';
import { digestsOf } from '../entries/digests.ts';
import { readEntries } from '../entries/entries.ts';
import type { ExportOrder, ExportSummary } from '../export.ts';
import type { Destination } from '../output/destination.ts';
import { type OutputFile, type Progress, type SyncOrder, synchronise } from '../output/sync.ts';
import type { PushOrder } from '../push/push.ts';
import { HiddenMeanwhile } from '../site/documents/later-edits.ts';
import { digestOf, keyOf } from '../site/version.ts';
import { selectTables } from '../tabular/selected-tables.ts';
import { entryFiles } from './entries.ts';
import { factDigests } from './facts.ts';
import { openDatasetFolder } from './folder.ts';
import { lastingIds, readLineage, repeatedAttendance } from './lasting-ids.ts';
import { announce, changesSoFar, type DatasetState, dataPackage, incompletePackage, packageName } from './package.ts';
import { jsonSchemaOf } from './schema.ts';
import { tableFiles } from './tables.ts';

export interface DatasetOrder
  extends Omit<ExportOrder, 'format' | 'settings'>,
    Pick<SyncOrder, 'trustsNotes'>,
    Pick<PushOrder, 'listFromLogs'> {}

const ownPath = /^(?:datapackage\.json|(?:schemas|meetings|papers|tables(?:\/\w{1,40})?)\/\w[\w.-]{0,80})$/;

/** With `create`, a missing bucket is made. */
export async function openDestination(store: Store, out: string, create = false): Promise<Destination> {
  if (!isS3Address(out)) return openDatasetFolder(store, out);
  return (await import('../output/bucket.ts')).openBucket(store, out, { create });
}

/** Rejects with `HiddenMeanwhile` if the privacy check has become outdated. The next run completes an interrupted one. */
export async function writeDataset(order: DatasetOrder): Promise<ExportSummary> {
  try {
    return await write(order);
  } catch (error) {
    order.signal.throwIfAborted();
    throw outputFault(error, `Writing ${order.out}`);
  }
}

async function write(order: DatasetOrder): Promise<ExportSummary> {
  const { store, selection } = order;
  const { filter, onlyPublic, onlyCleared = false } = selection;
  const audience = { public: onlyPublic, onlyCleared };
  const destination = await openDestination(store, order.out);
  await destination.requireAudience(audience);
  const publicStore = onlyPublic ? await order.protect() : undefined;
  const isFollowed = !onlyPublic && (await order.listFromLogs?.()) !== undefined;
  const listed = await readEntries({ ...order, publicStore, onlyCleared, isFollowed, filter, leavesOut: 'copies' });
  await order.onListed?.(listed);
  const { versionsOf, firstItems } = await readLineage({ ...order, publicStore }, listed);
  const ids = listed.shown().map(({ id }) => id);
  using db = selectTables(listed.file, ids, { publicStore }, (catalogue) => {
    // Another process may have written the public catalogue, after another check.
    if (publicStore && !agreesWithCheck(catalogue, publicStore.checked)) throw new HiddenMeanwhile();
  });

  const earlier = await destination.readNotes();
  const repeated = repeatedAttendance(db);
  const lasting = lastingIds(firstItems, repeated);
  const facts = factDigests(db, lasting);
  const entries = entryFiles({
    db,
    earlier,
    lasting,
    versionsOf,
    digests: digestsOf(listed.shown(), ({ id, version }) => [version, facts.get(id)]),
    async readText(id) {
      const entry = listed.all.get(id);
      const { content } = entry ? await listed.read(entry) : {};
      if (!content) throw new HiddenMeanwhile();
      return content.text();
    },
  });
  const summary = listed.summary();
  const { missing } = summary;
  const papers = entries.filter(({ name }) => name.startsWith('papers/')).length;
  const meetingIds = new Map(
    entries.flatMap(({ name, documents = [] }) => documents.map((id) => [id, path.posix.basename(name, '.json')])),
  );
  const { files: tables, rows } = tableFiles({ db, meetingIds, lasting, repeated: repeated.keys() });
  const counts = { ...rows, meetings: entries.length - papers, papers };
  let [changes, state] = [changesSoFar(earlier), earlier?.state];
  async function describe(progress: Progress): Promise<Uint8Array> {
    changes = await announce(destination, earlier, progress);
    const now: DatasetState = { view: onlyCleared ? 'cleared' : onlyPublic ? 'public' : 'all', counts, missing };
    state = now;
    return dataPackage(now, changes, progress);
  }
  const files = await synchronise({
    ...order,
    destination,
    earlier,
    files: [...schemaFiles(), ...entries, ...tables, { name: packageName, rank: 2, content: describe }],
    interim: { name: packageName, content: () => incompletePackage(earlier) },
    describe: () => ({ holds: 'dataset', ...audience, ...changes, state, missing: keyOf(missing) }),
    isOwn: (name) => ownPath.test(name),
  });
  return {
    format: 'json',
    public: onlyPublic,
    filter,
    since: null,
    cursor: String(changes.lastChange),
    documents: rows.documents ?? 0,
    items: rows.items ?? 0,
    removed: 0,
    passed: [...listed.all.values()].filter(({ absence }) => absence === 'filtered').length,
    ...summary,
    dataset: { meetings: counts.meetings, papers, ...files },
  };
}

function schemaFiles(): OutputFile[] {
  return (['meeting', 'paper', 'change'] as const).map((name) => {
    const bytes = Buffer.from(`${JSON.stringify(jsonSchemaOf(name), null, 2)}\n`);
    return { name: `schemas/${name}.schema.json`, key: digestOf(bytes), content: () => bytes };
  });
}
