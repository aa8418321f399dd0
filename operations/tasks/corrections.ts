// Corrections of documents, and the gold records that they give.

import path from 'node:path';
import * as z from 'zod';
import { recurrencesOf, recurrencesQuery } from '#catalogue/browse/disputes.ts';
import { mayBeMisjudged } from '#catalogue/kinds/file-name.ts';
import { lookAlikesOf } from '#catalogue/look-alikes/offers.ts';
import { uncheckedPages } from '#extractors/privacy/closures/unchecked.ts';
import { goldOf } from '#pipeline/jobs/review/corrections/gold.ts';
import { localAuthor } from '#pipeline/jobs/review/corrections/local.ts';
import { type Archive, saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { findCorrections, findMeeting, readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { setMetadata } from '#pipeline/jobs/review/metadata.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { standingOf } from '#pipeline/public/standing.ts';
import { uncheckedText } from '#pipeline/public/unchecked-text.ts';
import { readablePdf } from '#pipeline/readers/formats/office/conversion.ts';
import { hasSettledKind } from '#pipeline/stages/edits/kept-kind.ts';
import { readAnswer } from '#pipeline/store/edits/publication-answers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { currentRecords, readVersion } from '#pipeline/store/records/repository.ts';
import { runEvents } from '#pipeline/store/records/run-log.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { recurrenceOf, undecidedDisputes } from '#schemas/dispute.ts';
import { type CorrectionState, correctionRequest } from '#schemas/edits/correction.ts';
import { documentKind } from '#schemas/edits/supplied.ts';
import { isPaperKind } from '#schemas/papers.ts';
import { type DamagedDocument, meetingsWithInputs, unlessDamaged } from './documents/pages.ts';
import { byPrefix } from './documents/stored.ts';
import { correctLookAlikes, newBatchId } from './look-alikes/batches.ts';
import { type Call, defineQuery, defineTask } from './task.ts';

/** Gives the corrections of a document, with its record and revision. */
export const corrections = defineTask({
  input: byPrefix.extend({ warmUp: z.boolean().default(false).describe('prepare the workers for a correction') }),
  async run({ store, rebuilder }, { id, warmUp }) {
    const state = await findCorrections(store, id);
    if (warmUp) rebuilder.warmUp?.(state.id);
    return state;
  },
});

/** Saves edits as one correction, and resolves once the record is updated. */
export const correct = defineTask({
  // A server signs with the name of its key too, which makes an author longer.
  input: correctionRequest.partial({ revision: true }).extend({ id: z.string(), author: z.string().optional() }),
  /**
   * The document keeps the kind that the catalogue gave it. The catalogue overrules no corrected or approved document,
   * so a kind that differs from the record's is saved as metadata.
   */
  async run(context, { id: prefix, edits, revision, author }): Promise<CorrectionState> {
    const { store, catalogue, rebuilder } = context;
    const { id, record: before } = await findCorrections(store, prefix);
    const correction = { edits, revision, author: localAuthor(author) };
    // A person who adds a decision says that the document is minutes.
    const decides = edits.some((edit) => edit.op === 'add' && edit.role === 'decision');
    if (decides || !mayBeMisjudged(before)) return saveCorrection(context, id, correction);
    const shown = await catalogue.readAsShown(
      (db) => db.prepare('SELECT kind FROM documents WHERE id = ?').get(id)?.kind,
    );
    const kind = documentKind.safeParse(shown).data;
    const state = await saveCorrection(context, id, correction);
    const { record } = state;
    const wasOverruled = kind !== undefined && isPaperKind(kind) !== isPaperKind(record.documentKind);
    if (!wasOverruled || !hasSettledKind(record)) return state;
    await setMetadata(record.file.sha256, { documentKind: kind }, { store, rebuilder });
    return findCorrections(store, id);
  },
});

/** Lists the documents that have corrections. */
export const correctedDocuments = defineTask({
  input: z.strictObject({}),
  async run({ store }) {
    const damaged: DamagedDocument[] = [];
    const all = await Array.fromAsync(
      meetingsWithInputs(store, damaged),
      async ({ state: { record, status, corrections } }) => ({
        id: record.id,
        name: record.file.name,
        status,
        corrections: corrections.length,
        unanchored: record.review?.unanchored.length ?? 0,
        cleared:
          standingOf({ answer: await readAnswer(store, record.file.sha256) }, { isApproved: isCleared(record) })
            .state === 'public',
      }),
    );
    return { documents: all.filter(({ corrections }) => corrections > 0), damaged };
  },
});

/** Gives a reviewed document as a gold record. */
export const goldOfDocument = defineTask({
  input: byPrefix,
  async run({ store }, { id }) {
    const { state, range } = await findMeeting(store, id);
    if (state.status !== 'reviewed') throw new MinutebookError('conflict', 'Mark the document as reviewed first.');
    return goldOf(state.record, range);
  },
});

interface Hooks {
  readonly write?: (name: string, content: string | Uint8Array) => Promise<unknown>;
}

/** Files are named by the start of an id, because the names at import need not be unique. */
const nameDigits = 12;

/** Gives the gold records of all reviewed documents, with their PDFs. */
export const goldFiles = defineTask({
  input: z.strictObject({}),
  /** The meetings of a volume share its PDF. `files` are the names of the gold records. */
  async run({ store }, _, { write }: Call<Hooks>) {
    const damaged: DamagedDocument[] = [];
    const files: string[] = [];
    const pdfs = new Set<string>();
    for await (const { state, range, document } of meetingsWithInputs(store, damaged)) {
      if (state.corrections.length === 0 || state.status !== 'reviewed') continue;
      const file = `${document.fileId.slice(0, nameDigits)}.pdf`;
      const pdf = pdfs.has(file) ? null : await readablePdf(store, document.fileId);
      if (pdf !== null) await write?.(file, pdf);
      pdfs.add(file);
      const name = `${state.id.slice(0, nameDigits)}.gold.json`;
      await write?.(name, `${JSON.stringify({ ...goldOf(state.record, range), file }, null, 2)}\n`);
      files.push(name);
    }
    return { files, damaged };
  },
});

/** Lists the undecided disputes of all documents in groups: the most frequent first, each with one example. */
export const recurringDisputes = defineTask({
  input: z.strictObject({}),
  async run({ store }) {
    const damaged: DamagedDocument[] = [];
    const found = await Array.fromAsync(meetingsWithInputs(store, damaged), ({ state: { id, record } }) =>
      undecidedDisputes(record).map((dispute) => ({ id, dispute })),
    );
    const groups = [...Map.groupBy(found.flat(), ({ dispute }) => recurrenceOf(dispute)).values()]
      .flatMap((all) =>
        all.slice(0, 1).map((example) => ({ meetings: new Set(all.map(({ id }) => id)).size, ...example })),
      )
      .sort((a, b) => b.meetings - a.meetings);
    return { groups, damaged };
  },
});

/** Lists the documents in which a dispute recurs. */
export const disputeRecurrences = defineQuery(recurrencesQuery, recurrencesOf);

/**
 * Decides disputes of one document in every meeting that has them, as one batch of look-alikes. Repeating it resumes.
 */
export const decideEverywhere = defineTask({
  input: correct.input,
  async run(context, { id, edits, revision, author }) {
    const own = await findCorrections(context.store, id);
    if (revision !== undefined && revision !== own.revision)
      throw new MinutebookError('conflict', 'The document has changed since that revision.');
    const chosen = edits.flatMap((edit) => {
      if (edit.op !== 'decide') return [];
      const dispute = own.record.disputes?.find(({ id }) => id === edit.dispute);
      if (dispute) return { dispute, reading: edit.reading };
      throw new MinutebookError(
        'bad_args',
        `The record has no dispute ${JSON.stringify(edit.dispute)}. \`minutebook corrections disputes ID\` lists them.`,
      );
    });
    const lookAlikes = await context.catalogue.read(false, (db) => {
      const examples = chosen.map(({ dispute: { id, role }, reading }) => {
        const recurrence = String(
          db.prepare('SELECT recurrence FROM disputes WHERE id = ?').get(`${own.id}.${id}`)?.recurrence,
        );
        return { document: own.id, role, op: reading, recurrence, text: '', title: null, before: {}, values: {} };
      });
      return lookAlikesOf(db, new Map(), examples);
    });
    const batch = newBatchId();
    const result = await correctLookAlikes(context, { batch: { id: batch }, author: localAuthor(author), lookAlikes });
    const failed = result.failed.map((each) => each.document);
    const decided = [...new Set(lookAlikes.map((each) => each.document))]
      .filter((each) => !failed.includes(each))
      .sort();
    return { ...result, batch, decided };
  },
});

export interface UncheckedDocument {
  readonly id: string;
  readonly name: string;
  readonly pages: number;
  readonly items: number;
  readonly warning: string;
}

/** Lists the withheld web pages and Word files of a delivery, and releases them. */
export const releaseAll = defineTask({
  input: z.strictObject({
    delivery: z.string().optional().describe('the imported folder or ZIP file; default: all'),
    apply: z.boolean().default(false),
    author: z.string().optional(),
  }),
  async run(context, { delivery, apply, author }) {
    const { store } = context;
    const damaged: DamagedDocument[] = [];
    const files = delivery === undefined ? null : await filesFrom(store, delivery);
    const documents: UncheckedDocument[] = [];
    let scans = 0;
    for await (const { id, version } of currentRecords(store)) {
      const loaded = await unlessDamaged(id, readVersion(store, id, version), damaged);
      if (!loaded || files?.has(loaded.record.file.sha256) === false) continue;
      const { record } = loaded;
      const pages = uncheckedText(record).length;
      const warning = record.issues.find((issue) => issue.path.endsWith('/unchecked'))?.message ?? '';
      if (pages > 0)
        documents.push({ id, name: record.file.path ?? record.file.name, pages, items: record.items.length, warning });
      else if (uncheckedPages(record).length > 0) scans += 1;
    }
    documents.sort((a, b) => (a.name < b.name ? -1 : 1));
    if (apply) for (const { id } of documents) await release(context, id, localAuthor(author));
    return { documents, uncheckedScans: scans, damaged };
  },
});

/** The run logs have the paths as they were typed, and a ZIP file counts as a folder there. */
async function filesFrom(store: Store, delivery: string): Promise<Set<string>> {
  const asFolder = (file: string): string => path.join(path.resolve(file), path.sep).normalize();
  const ids = new Set<string>();
  for await (const event of runEvents(store))
    if (event.event === 'taken' && asFolder(event.path).startsWith(asFolder(delivery))) ids.add(event.id);
  if (ids.size > 0) return ids;
  throw new MinutebookError(
    'bad_args',
    `Nothing was imported from ${delivery}. Name the folder or ZIP file as it was imported, or none for the whole store.`,
  );
}

/** The first edit of a record from an older version only extracts it again. */
async function release(archive: Archive, id: string, author: string, isRetry = false): Promise<void> {
  const { record, revision } = (await readCorrections(archive.store, id)).state;
  const edits = uncheckedText(record).map((page) => ({ op: 'release', page }) as const);
  if (edits.length === 0) return;
  await saveCorrection(archive, id, { revision, author, edits }).catch((error: unknown) => {
    if (isRetry || !(error instanceof MinutebookError) || error.code !== 'conflict') throw error;
    return release(archive, id, author, true);
  });
}
