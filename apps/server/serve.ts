// Starts the HTTP server on a store and an optional queue, and shuts it down gracefully.

import path from 'node:path';
import type { ModelSettings } from '#assist/endpoint/settings.ts';
import { openLiveResources } from '#operations/archive/live.ts';
import type { ServiceOptions } from '#operations/services/resources.ts';
import { dueText, isUpgradeDue } from '#operations/upgrade/due.ts';
import { type ImportBucket, openImportBucket } from '#pipeline/jobs/intake/import-bucket.ts';
import { openIntake } from '#pipeline/jobs/intake/intake.ts';
import { queuePlaceOf } from '#pipeline/jobs/queue/jobs.ts';
import { keptOptions } from '#pipeline/stages/edits/kept-options.ts';
import { checkModelFiles } from '#pipeline/stages/tagger/model-files.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import { withoutUnusedPath } from '#pipeline/store/objects/s3/endpoint.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { demandS3 } from '#pipeline/system/config/services.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import { clearTemporaryFolders } from '#pipeline/system/temporary-folders.ts';
import type { ModelChoice } from '#schemas/assist/model-choice.ts';
import type { AccessKey } from './access-keys.ts';
import type { App } from './app.ts';
import { type ServerLimits, serverLimits } from './limits.ts';
import { openModelsOffer } from './models-offer.ts';
import { addLacking } from './publishing/lacking.ts';
import { buildServer } from './server.ts';

export interface ServeOptions
  extends Pick<ServiceOptions, 'dataset' | 'updateEvery' | 'allowPrivateAddresses' | 'convertUploads'> {
  /** Address of the store. */
  readonly store: string;
  /** Null: no queue; this process reads the documents itself. */
  readonly redis: URL | null;
  /** Concurrent documents when there is no queue. */
  readonly jobs: number;
  readonly configuration: Configuration;
  readonly keys: readonly AccessKey[];
  readonly model?: ModelSettings | undefined;
  /** With `modelReads` or `transcribe`, uploads go to the model. */
  readonly modelChoice?: ModelChoice | undefined;
  readonly host: string;
  /** 0 picks a free port. */
  readonly port: number;
  /** Pick a free port if `port` is in use. */
  readonly portFallback?: boolean;
  /** Reject requests whose Host header is not a loopback name. */
  readonly loopbackOnly?: boolean;
  /** The catalogue file, if not the default. */
  readonly catalogue?: string | undefined;
  /** Update the catalogue at once, and not at its first use. */
  readonly startsCatalogue?: boolean;
  /** The folder in which the app builds the website. Default: a temporary one. */
  readonly site?: string | undefined;
  /** `s3://bucket/prefix` for S3 event notifications and presigned uploads. */
  readonly takeFrom: string | null;
  readonly publicEndpoint: URL | null;
  readonly logLevel: 'info' | 'warn' | 'silent';
  /** Limits that differ from `serverLimits`. */
  readonly limits?: Partial<ServerLimits>;
}

export interface RunningServer {
  /** Where it listens, such as `http://127.0.0.1:8080`. */
  readonly address: string;
  /** Stops accepting requests and gives running ones a grace period. */
  close(): Promise<void>;
}

/** Starts to serve. Rejects as `openStore` and `openIntake` do, and with `bad_args` when it cannot listen there. */
export async function serve(options: ServeOptions): Promise<RunningServer> {
  const limits = { ...serverLimits, ...options.limits };
  const { redis, modelChoice = {} } = options;
  const { price: _, ...needsModel } = modelChoice;
  if (Object.keys(needsModel).length > 0 && !options.model && redis === null)
    throw new MinutebookError('bad_args', 'Name the model with --model NAME.');
  checkModelFiles();
  await clearTemporaryFolders();
  const store = await openStore(options.store, { create: true });
  const bucket = await importBucketOf(options, store.place, limits);
  const queue = redis ?? { address: options.store, jobs: options.jobs, graceSeconds: limits.graceSeconds };
  const intake = await openIntake({
    store,
    queue,
    configuration: options.configuration,
    kept: {
      optionsOf: keptOptions(store, {}),
      rebuilder: { rebuild: (id, own) => resources.rebuilder.rebuild(id, own) },
    },
    command: 'serve',
    mayConvert: options.convertUploads === true,
  });
  const { version } = intake.build;
  const closing = new AbortController();
  const resources = openLiveResources({
    store,
    address: options.store,
    catalogue: options.catalogue,
    jobs: options.jobs,
  });
  const { catalogue } = resources;
  const unsubscribe = intake.subscribe((event) =>
    catalogue.changed(event.kind === 'failed' ? event.id : event.result.id, { background: true }),
  );
  const context = {
    ...resources,
    intake,
    configuration: options.configuration,
    keys: options.keys,
    model: options.model,
    modelChoice,
    isLocal: options.loopbackOnly,
    redis,
    site: options.site && path.resolve(options.site),
    dataset: options.dataset,
    updateEvery: options.updateEvery,
    allowPrivateAddresses: options.allowPrivateAddresses,
    convertUploads: options.convertUploads,
    bucket,
    limits,
    closing: closing.signal,
    modelsOffer: openModelsOffer(closing.signal),
  };
  const board = redis === null ? null : { redis, place: await queuePlaceOf(store), version };
  const app: App = await buildServer({
    context,
    board,
    logLevel: options.logLevel,
    loopbackOnly: options.loopbackOnly,
  });
  addLacking(app, catalogue.lacking);
  const close = async (): Promise<void> => {
    closing.abort();
    await closeApp(app, limits.graceSeconds);
    unsubscribe();
    await resources.close();
    await intake.close();
  };
  try {
    const address = await listen(app, options);
    if (options.startsCatalogue) catalogue.start();
    app.log.info({ store: store.place, queue: redis?.host ?? null, version }, 'serving');
    // `minutebook review` says it in words.
    if (!options.loopbackOnly && (await isUpgradeDue(store))) app.log.warn(dueText);
    return { address, close };
  } catch (error) {
    await close();
    throw error;
  }
}

async function importBucketOf(
  { takeFrom, publicEndpoint }: ServeOptions,
  storePlace: string,
  limits: ServerLimits,
): Promise<ImportBucket | null> {
  if (takeFrom === null) return null;
  const service = await withoutUnusedPath(await demandS3(), isS3Address(storePlace) ? storePlace : takeFrom);
  return openImportBucket({ address: takeFrom, service, publicEndpoint, storePlace }, limits.presignedSeconds);
}

async function listen(
  app: App,
  { host, port, portFallback }: Pick<ServeOptions, 'host' | 'port' | 'portFallback'>,
): Promise<string> {
  try {
    return await app.listen({ host, port });
  } catch (error) {
    const errno = errnoOf(error);
    if (errno === null) throw error;
    if (portFallback) return listen(app, { host, port: 0 });
    throw new MinutebookError('bad_args', `The server cannot listen on ${host}:${port} (${errno}).`, { cause: error });
  }
}

/** Milliseconds between checks for idle connections. */
const idleCheckInterval = 200;

/** Uploads that outlast the grace period are cut off, and their clients must retry. */
async function closeApp(app: App, graceSeconds: number): Promise<void> {
  const idle = setInterval(() => app.server.closeIdleConnections(), idleCheckInterval);
  const late = setTimeout(() => app.server.closeAllConnections(), graceSeconds * 1000);
  try {
    await app.close();
  } finally {
    clearInterval(idle);
    clearTimeout(late);
  }
}
