// The indexer process: keeps one catalogue file up to date for a server, which restarts it after an error.
import PQueue from 'p-queue';
import { faultOf } from '../../pipeline/run/result.ts';
import { openStore } from '../../pipeline/store/address.ts';
import { keys } from '../../pipeline/store/keys.ts';
import { updateCatalogue } from '../update.ts';
import { followRunLogs, scanStore } from './detection.ts';
import type { IndexerCommand, IndexerEvent, IndexerSettings } from './messages.ts';

/** Above this many documents, listing the store is cheaper than looking each one up. */
const maxLookups = 2_000;
/** After a search for changes, wait this many times its duration. That keeps each at 5% of the time. */
const pauseFactor = 19;
/** Minimum pauses in milliseconds. S3 providers charge for each listing. */
const minPauses = { folder: { logs: 1_000, scan: 2_000 }, s3: { logs: 3_000, scan: 15_000 } } as const;
/** Documents between progress reports. */
const progressStep = 20;

process.on('disconnect', () => process.exit());
process.on('uncaughtException', (error) => {
  const { code, message } = faultOf(error, 'catalogue');
  send({ kind: 'failed', code, message });
});

const { address, file, isPublic }: IndexerSettings = JSON.parse(process.argv[2] ?? '');
const store = await openStore(address, { create: false });
const pauses = store.filePath(keys.run('any')) === null ? minPauses.s3 : minPauses.folder;
const pollLogs = throttled(await followRunLogs(store), pauses.logs);
const pollStore = throttled(() => scanStore(store, file, isPublic), pauses.scan);
const updates = new PQueue({ concurrency: 1 });
/** Null stands for all documents. */
let pending: Set<string> | null = null;
let latestSequence = 0;

await update();
// Node.js holds back messages until there is a listener.
process.on('message', (command: IndexerCommand) => {
  if (command.kind === 'poll') return void Promise.all([pollLogs(), pollStore()]);
  latestSequence = command.sequence;
  schedule(command.ids);
});

function send(event: IndexerEvent): void {
  if (process.connected) process.send?.(event);
}

/** Changes that arrive during an update are batched into the next one. */
function schedule(ids: readonly string[] | null): void {
  if (ids === null) pending = null;
  else for (const id of ids) pending?.add(id);
  if (updates.size === 0) void updates.add(update);
}

async function update(): Promise<void> {
  const sequence = latestSequence;
  const only = pending === null || pending.size > maxLookups ? undefined : [...pending];
  pending = new Set();
  const onProgress = (done: number, total: number): void => {
    if (done % progressStep === 0) send({ kind: 'progress', done, total });
  };
  await updateCatalogue({ store, file, public: isPublic, only, onProgress });
  send({ kind: 'updated', sequence });
}

function throttled(detect: () => Promise<readonly string[] | null>, minPause: number): () => Promise<void> {
  let due = 0;
  return async () => {
    const started = performance.now();
    if (started < due) return;
    due = Number.POSITIVE_INFINITY;
    const ids = await detect();
    due = performance.now() + Math.max(minPause, pauseFactor * (performance.now() - started));
    if (ids?.length !== 0) schedule(ids);
  };
}
