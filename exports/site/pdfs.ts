// Adds the rebuilt PDF of each meeting, unless the site has it already.
import { MinutebookError } from '../../pipeline/errors.ts';
import { openPublicPdfs, publicPdfVersion } from '../../pipeline/public/pdf/public-pdf.ts';
import { readVersion } from '../../pipeline/records/repository.ts';
import type { Store } from '../../pipeline/store/store.ts';
import type { Meeting } from './documents/archive.ts';
import { type Run, type StoredFile, visitReextracted } from './documents/sources.ts';
import type { SiteFolder } from './folder/site-folder.ts';
import { paths } from './paths.ts';
import { keyOf } from './version.ts';

export interface Pdfs {
  /** By document: the original's number of each page. */
  readonly pages: ReadonlyMap<string, readonly number[]>;
  /** By document: why it has no PDF. */
  readonly errors: ReadonlyMap<string, string>;
}

const pdfKey = ({ id, version, digest }: Meeting): string => keyOf('pdf', publicPdfVersion, id, version, digest);

export async function addPdfs(
  folder: SiteFolder,
  run: Run,
  meetings: readonly Meeting[],
  files: ReadonlyMap<string, StoredFile>,
): Promise<Pdfs> {
  const [pages, errors] = [new Map<string, readonly number[]>(), new Map<string, string>()];
  const missing: Meeting[] = [];
  for (const meeting of meetings) {
    const kept = folder.keep(pdfKey(meeting));
    if (kept === null) missing.push(meeting);
    else pages.set(meeting.id, kept.pages ?? []);
  }
  const advance = run.startStep('pdf', missing.length);
  const build = async (store: Store, some: readonly Meeting[]): Promise<void> => {
    if (some.length === 0) return;
    const builder = await openPublicPdfs(store, { signal: run.signal });
    try {
      for (const meeting of some) {
        const pdf = await buildOne(store, builder, meeting);
        run.signal.throwIfAborted();
        if (pdf instanceof Error) errors.set(meeting.id, pdf.message);
        else {
          folder.add(pdfKey(meeting), [[paths.meeting(meeting.id, 'pdf'), pdf.bytes]], pdf.pages);
          pages.set(meeting.id, pdf.pages);
        }
        advance();
      }
    } finally {
      await builder.close();
    }
  };
  const isOutdated = ({ file }: Meeting): boolean => files.get(file)?.isOutdated === true;
  await build(
    run.store,
    missing.filter((meeting) => !isOutdated(meeting)),
  );
  const outdated = Map.groupBy(missing.filter(isOutdated), ({ file }) => file);
  const outdatedFiles = [...outdated.keys()].flatMap((id) => files.get(id) ?? []);
  await visitReextracted(run, outdatedFiles, async (file, result) => {
    const some = outdated.get(file.id) ?? [];
    if ('store' in result) await build(result.store, some);
    else for (const { id } of some) errors.set(id, result.error);
  });
  return { pages, errors };
}

type Builder = Awaited<ReturnType<typeof openPublicPdfs>>;

/** Returns an error of the document. A transient one, such as a full disk, is thrown and ends the run. */
async function buildOne(
  store: Store,
  builder: Builder,
  { id, version }: Meeting,
): Promise<Awaited<ReturnType<Builder['build']>> | Error> {
  try {
    const loaded = await readVersion(store, id, version);
    return loaded === null ? new Error('Its record was just deleted.') : await builder.build(loaded.record, version);
  } catch (error) {
    if (error instanceof MinutebookError && error.row.retry !== 'backoff') return error;
    throw error;
  }
}
