// Extracts the record of one file without a store, on workers that stay warm between calls.
import os from 'node:os';
import PQueue from 'p-queue';
import * as z from 'zod';
import { planOf, wantsModel } from '#assist/endpoint/settings.ts';
import type { AssistReport } from '#assist/runs/report.ts';
import { importTemporarily } from '#assist/runs/temporary-store.ts';
import { outdatedOffer } from '#operations/earlier/profiles.ts';
import { runModel } from '#operations/runs/model.ts';
import { modelOptions, profileOptions, readingOptions, resolveOffer } from '#operations/runs/options.ts';
import { type Source, sourcesOfFile } from '#pipeline/jobs/intake/files/listing.ts';
import { openSource } from '#pipeline/jobs/intake/files/open.ts';
import { eachFile, eachNewContent } from '#pipeline/jobs/intake/local/entries.ts';
import { runDocuments } from '#pipeline/jobs/intake/local/run.ts';
import { openWorkerPool, type WorkerPool } from '#pipeline/jobs/workers/pool.ts';
import type { Result } from '#pipeline/jobs/workers/result.ts';
import { inlineInputs } from '#pipeline/readers/formats/transcriptions/repository.ts';
import { type ProfileOffer, profileHash } from '#pipeline/stages/profiles/offer.ts';
import { parseResult } from '#pipeline/store/earlier/migrations.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { readLimits } from '#pipeline/system/limits.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { defineTask } from '../task.ts';

const cores = os.availableParallelism();

/** Bounds open files and busy workers, however many calls are made at once. */
const queue = new PQueue({ concurrency: cores });

interface SharedPool {
  readonly pool: WorkerPool;
  users: number;
}

/** A worker serves one configuration and one set of profiles. */
const pools = new Map<string, SharedPool>();

const input = readingOptions.omit({ split: true }).extend({
  ...modelOptions.shape,
  ...profileOptions.shape,
  file: z.string(),
  /** The record's `file.name`. */
  name: z.string().optional(),
});

interface Extracted {
  readonly record: MinutesRecord;
  readonly report?: AssistReport;
}

export const extractFile = defineTask({ input, run: (_, options, { signal }) => extractOne(options, signal) });

async function extractOne({ file, ...options }: z.output<typeof input>, signal: AbortSignal): Promise<Extracted> {
  const configuration = resolveConfiguration(options);
  const plan = wantsModel(options) && planOf(options, 'all');
  const extract = async (offer: ProfileOffer | undefined, prepared?: string): Promise<MinutesRecord> => {
    const maxBytes = configuration.limits.fileBytes ?? readLimits.fileBytes;
    const opened = await openSource(await onlySource(file), { maxBytes });
    const original = { ...opened.original, name: options.name ?? opened.original.name };
    const [text] = inlineInputs(opened.transcription, opened.companions);
    const shared = poolFor(configuration, offer, prepared);
    shared.users += 1;
    const { delivered, fault } = await shared.pool
      .run({ original, attemptsBefore: 0, deliver: true, ...(text && { inputs: [{ ...text, number: 1 }] }) }, signal)
      .finally(opened.release);
    shared.users -= 1;
    if (delivered !== null) return JSON.parse(delivered.json);
    throw fault === null ? signal.reason : new MinutebookError(fault.code, fault.message);
  };
  const run = async (): Promise<Extracted> => {
    const offer = await resolveOffer(options);
    if (!plan) return { record: await extract(offer) };
    const sources = [await onlySource(file)];
    await using temporary = await importTemporarily({
      configuration,
      offer,
      signal,
      jobs: 1,
      total: 1,
      entries: (intake) => eachNewContent(sources, intake),
      onOutcome: () => undefined,
    });
    const report = await runModel(null, plan, { ...temporary, jobs: cores, signal });
    return { record: await extract(offer, temporary.address), report };
  };
  return queue.add(run, { signal });
}

/** A ZIP file is accepted if it holds one document. */
async function onlySource(file: string): Promise<Source> {
  const [source, ...others] = await sourcesOfFile(file);
  const isInFile = source?.path === file || source?.file?.toString() === file;
  if (source && isInFile && others.length === 0) return source;
  throw new MinutebookError('bad_args', `${file} is not a single document. Use \`archive.import\` for several.`);
}

function poolFor(configuration: Configuration, offer: ProfileOffer | undefined, prepared?: string): SharedPool {
  const key = JSON.stringify([configuration, offer?.profiles.map(profileHash), offer?.force, prepared]);
  const existing = pools.get(key);
  if (existing !== undefined) return existing;
  for (const [other, { pool, users }] of pools) if (users === 0 && pools.delete(other)) void pool.close();
  // Two OCR processes speed up a single scan, and keep memory bounded when every worker has one.
  const settings = { store: null, configuration, offer, prepared, ocrProcesses: Math.min(2, cores) };
  const shared = { pool: openWorkerPool({ size: cores, settings, signal: new AbortController().signal }), users: 0 };
  pools.set(key, shared);
  return shared;
}

export async function closeWorkers(): Promise<void> {
  await Promise.all([...pools.values()].map(({ pool }) => pool.close()));
}

/** The record or the failure of one file, without a store. */
export const resultOfFile = defineTask({
  input: readingOptions.extend({ ...profileOptions.shape, file: z.string() }),
  async run(_, { file, ...options }, { signal }) {
    const offer = await resolveOffer(options);
    const configuration = resolveConfiguration(options);
    const sources = await sourcesOfFile(file);
    if (sources.length > 1)
      throw new MinutebookError(
        'bad_args',
        `${file} holds ${sources.length} documents. Use \`extract\` or \`import\`.`,
      );
    const results: Result[] = [];
    const { outcomes, stop } = await runDocuments({
      command: 'show',
      store: null,
      configuration,
      offer,
      jobs: 1,
      signal,
      total: 1,
      entries: (intake) => eachFile(sources, intake),
      onOutcome: (_, result) => void (result && results.push(result)),
    });
    const [result] = results;
    const found =
      result?.failure ?? (result?.delivered && parseResult(Buffer.from(result.delivered.json), file).result);
    if (found) return { found, outcomes, warnings: outdatedOffer(offer) };
    const fault = stop ?? outcomes[0]?.fault;
    throw new MinutebookError(fault?.code ?? 'internal', fault?.message ?? `${file} produced no result.`);
  },
});
