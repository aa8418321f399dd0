// For each kind of output: how an update asks it what it holds, and how it writes it.
import fs from 'node:fs';
import path from 'node:path';
import { hasSiteState, siteFiles } from '#exports/site/folder/site-folder.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { temporaryPrefix } from '#pipeline/system/temporary-folders.ts';
import type { OutputKind, Place } from '#schemas/updates.ts';
import type { TaskContext } from '../archive/context.ts';
import { parseInput } from '../tasks/task.ts';
import type { Attempt } from './results.ts';

export interface Written extends Pick<Attempt, 'count' | 'problems'> {
  /** False if the next update should try again, even though nothing has changed. */
  readonly isComplete: boolean;
  /** It was made again, and no file of it changed. */
  readonly isSame?: boolean | undefined;
}

interface Writing {
  readonly signal: AbortSignal;
  /** Neither the store nor the output is to be listed. */
  readonly followsLogs: boolean;
}

interface Kind {
  /** A value that differs if the output has lost something. */
  ask?(store: Store, output: Place, signal: AbortSignal): Promise<unknown>;
  /** The user has moved, deleted or replaced it. An emptied bucket or index is filled again instead. */
  isGone?(store: Store, output: Place): Promise<boolean>;
  write(context: TaskContext, output: Place, writing: Writing): Promise<Written>;
}

const problems = () => import('./output-problems.ts');

const lacksFolder = async (_: Store, { place }: Place): Promise<boolean> => !isS3Address(place) && !hasSiteState(place);

async function listFiles(store: Store, { place }: Place): Promise<unknown> {
  const { openDestination } = await import('#exports/dataset/dataset.ts');
  return [...(await (await openDestination(store, place)).list())].sort();
}

const site: Kind = {
  isGone: lacksFolder,
  ask: async (store, output) =>
    isS3Address(output.place)
      ? listFiles(store, output)
      : siteFiles(output.place).map(
          (name) => fs.statSync(path.join(output.place, name), { throwIfNoEntry: false })?.size,
        ),
  async write(context, { place, options, logo }, { signal, followsLogs }) {
    const { publish } = await import('../tasks/output/publish.ts');
    await using temporary = logo ? await fs.promises.mkdtempDisposable(temporaryPrefix('minutebook-logo-')) : undefined;
    const given = temporary && { logo: path.join(temporary.path, 'logo') };
    if (given && logo) fs.writeFileSync(given.logo, logo, 'base64');
    const input = parseInput(publish.input, { ...options, ...given, out: place, remember: false });
    const report = await publish.run(context, input, { signal, isRepeated: true, followsLogs });
    const isSame = report.files.written + report.files.deleted === 0;
    const isComplete = report.withoutPdf.length === 0;
    return { count: report.published, problems: (await problems()).problemsOfSite(report), isSame, isComplete };
  },
};

const writeExport: Kind['write'] = async (context, { place, options }, { signal, followsLogs }) => {
  const { exportRecords } = await import('../tasks/output/export.ts');
  const input = parseInput(exportRecords.input, { ...options, out: place, remember: false });
  const summary = await exportRecords.run(context, input, { signal, isRepeated: true, trustsNotes: followsLogs });
  const { dataset, documents } = summary;
  const skipped = {
    code: 'partial',
    message: 'Some documents could not be written. problems.ndjson gives the reasons.',
  };
  return {
    count: dataset?.meetings ?? documents,
    problems: [
      ...(await problems()).problemsOfEntries(summary),
      ...(summary.skipped ? [skipped] : []),
      ...summary.warnings.filter(({ code }) => code === 'edited'),
    ],
    isSame: dataset && dataset.written + dataset.deleted === 0,
    isComplete: !summary.outdated,
  };
};

const dataset: Kind = {
  isGone: lacksFolder,
  ask: listFiles,
  write: writeExport,
};

const exported: Kind = {
  async isGone(store, { place, options }) {
    const { holdsPublicExport } = await import('#exports/output/presence.ts');
    return !(await holdsPublicExport(store, place, String(options.to)));
  },
  write: writeExport,
};

const index: Kind = {
  async ask(_, { options }, signal) {
    const { askIndex, push } = await import('../tasks/output/push.ts');
    return askIndex(parseInput(push.input, options), signal);
  },
  async write(context, { options }, { signal }) {
    const { push } = await import('../tasks/output/push.ts');
    const summary = await push.run(context, parseInput(push.input, { ...options, remember: false }), {
      signal,
      isRepeated: true,
    });
    const found = (await problems()).problemsOfEntries(summary);
    return { count: summary.documents, problems: found, isComplete: !summary.outdated };
  },
};

export const outputKinds: Readonly<Record<OutputKind, Kind>> = { dataset, index, site, export: exported };
