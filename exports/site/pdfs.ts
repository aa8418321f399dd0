// Adds the rebuilt PDF of each meeting, unless the site has it already.
import type { DatabaseSync } from 'node:sqlite';
import { readAhead } from '#catalogue/read-ahead.ts';
import { openPublicPdfs, type PublicPdf, type PublicPdfs, publicPdfVersion } from '#pipeline/public/pdf/public-pdf.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { readVersion } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Meeting } from './documents/archive.ts';
import type { SiteFolder } from './folder/site-folder.ts';
import { paths } from './paths.ts';
import type { Run } from './run.ts';
import { keyOf } from './version.ts';

export interface Pdfs {
  /** By document: the original's number of each page. */
  readonly pages: ReadonlyMap<string, readonly number[]>;
  /** By document: why it has no PDF. */
  readonly errors: ReadonlyMap<string, string>;
}

/** Rebuilding can take hours, so new PDFs also wait in the cache, for the next run if this one ends early. */
export async function addPdfs(
  folder: SiteFolder,
  db: DatabaseSync,
  run: Run,
  meetings: readonly Meeting[],
): Promise<Pdfs> {
  const [pages, errors] = [new Map<string, readonly number[]>(), new Map<string, string>()];
  const pdfKey = ({ id, version, digest }: Meeting): string =>
    keyOf('pdf', publicPdfVersion, id, version, digest, run.store.checked[id]?.answer);
  const waiting = db.prepare('SELECT pages, bytes FROM site_pdfs WHERE key = ?');
  const save = db.prepare('INSERT INTO site_pdfs VALUES (?, ?, ?)');
  const add = (meeting: Meeting, pdf: PublicPdf): void => {
    folder.add(pdfKey(meeting), [[paths.meeting(meeting.id, 'pdf'), pdf.bytes]], pdf.pages);
    pages.set(meeting.id, pdf.pages);
  };
  const missing: Meeting[] = [];
  for (const meeting of meetings) {
    const kept = folder.keep(pdfKey(meeting));
    const row = kept ? undefined : waiting.get(pdfKey(meeting));
    if (kept) pages.set(meeting.id, kept.pages ?? []);
    else if (row) add(meeting, { bytes: row.bytes as Uint8Array, pages: JSON.parse(String(row.pages)) });
    else missing.push(meeting);
  }
  const advance = run.startStep('pdf', missing.length);
  if (missing.length > 0) {
    const { store } = run;
    const builder = await openPublicPdfs(store, { jobs: run.jobs, signal: run.signal });
    try {
      for await (const [meeting, pdf] of readAhead(missing, run.jobs, (one) => buildOne(store, builder, one))) {
        run.signal.throwIfAborted();
        if (pdf instanceof Error) errors.set(meeting.id, pdf.message);
        else {
          save.run(pdfKey(meeting), JSON.stringify(pdf.pages), pdf.bytes);
          add(meeting, pdf);
        }
        advance();
      }
    } finally {
      await builder.close();
    }
  }
  return { pages, errors };
}

/** For when the site has them. */
export const dropWaitingPdfs = (db: DatabaseSync): void => db.exec('DELETE FROM site_pdfs');

/** Returns an error of the document. A transient one, such as a full disk, is thrown and ends the run. */
async function buildOne(
  store: ProtectedStore,
  builder: PublicPdfs,
  { id, version }: Meeting,
): Promise<PublicPdf | Error> {
  try {
    const loaded = await readVersion(store, id, version);
    return loaded === null ? new Error('Its record was just deleted.') : await builder.build(loaded.record, version);
  } catch (error) {
    if (error instanceof MinutebookError && error.row.retry !== 'backoff') return error;
    throw error;
  }
}
