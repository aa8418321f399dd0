// Reads one stored document: its record, name, text and original.

import { stat } from 'node:fs/promises';
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { documentsNamed } from '#catalogue/lookup.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { nameInResult } from '#pipeline/store/records/backlog.ts';
import {
  documentState,
  findDocument,
  findResult,
  listedMeetings,
  readRecord,
  readText,
} from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { readLimits } from '#pipeline/system/limits.ts';
import type { DocumentAnswer } from '#schemas/edits/publication-answer.ts';
import type { Failure } from '#schemas/failure.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { defineQuery, defineTask } from '../task.ts';

// How the input of a task names a document.

export const documentId = z
  .string()
  .regex(/^[0-9a-f]{64}$/)
  .describe('SHA-256 of the bytes');

export const byId = z.strictObject({ id: documentId });

/** The id, or a unique start of it. */
export const byPrefix = z.strictObject({ id: z.string() });

/** The current record of a document, by its id or a unique start of it. */
export const get = defineTask({
  input: z.strictObject({ id: z.string() }),
  async run({ store }, { id }): Promise<MinutesRecord | null> {
    const document = await findDocument(store, id);
    return (await readRecord(store, document?.record ?? null))?.record ?? null;
  },
});

// Between the ids of documents and the paths of their files.

const maxListed = 10;

const sql = `SELECT id, coalesce(path, name) AS path, date, superseded_by IS NULL AS isCurrent
  FROM documents JOIN meetings USING (id) WHERE id IN (SELECT value FROM json_each(?)) ORDER BY date, id`;
type Row = { id: string; path: string; date: string | null; isCurrent: number };

export const documentPaths = defineQuery(z.strictObject({ ids: z.array(z.string()) }), (db, { ids }) =>
  Object.fromEntries(rowsOf<Row>(db, sql, JSON.stringify(ids)).map(({ id, path }) => [id, path])),
);

/** A whole path wins over the end of one, and a meeting's current version over those that it has replaced. */
function rowsNamed(db: DatabaseSync, name: string): Row[] {
  const all = rowsOf<Row>(db, sql, JSON.stringify(documentsNamed(db, name).map(({ id }) => id)));
  const preferring = (rows: Row[], test: (row: Row) => unknown): Row[] => (rows.some(test) ? rows.filter(test) : rows);
  return preferring(
    preferring(all, ({ path }) => path === name),
    ({ isCurrent }) => isCurrent,
  );
}

function rowsOfFile(db: DatabaseSync, file: string): Row[] {
  const ids = rowsOf<{ id: string }>(db, 'SELECT id FROM documents WHERE file_id = ?', file).map(({ id }) => id);
  return rowsOf<Row>(db, sql, JSON.stringify(ids));
}

/** The id that an import gives the file. Null if it holds several. */
async function idOnDisk(file: string, store: Store): Promise<string | null> {
  const [{ sourcesOfFile }, { openSource }] = await Promise.all([
    import('#pipeline/jobs/intake/files/listing.ts'),
    import('#pipeline/jobs/intake/files/open.ts'),
  ]);
  const [source, other] = await sourcesOfFile(file);
  if (!source || other) return null;
  const { original, release } = await openSource(source, { store, maxBytes: readLimits.fileBytes, isProbe: true });
  await release();
  return original.sha256;
}

/** By its path in the delivery. If that does not settle it, a file on disk is found by its content. */
export const documentNamed = defineTask({
  input: z.strictObject({ name: z.string() }),
  async run({ catalogue, store }, { name }): Promise<string> {
    const named = await catalogue.read(false, (db) => rowsNamed(db, name));
    const isOnDisk = named.length !== 1 && (await stat(name).catch(() => null))?.isFile();
    const file = isOnDisk && (await idOnDisk(name, store));
    const rows = file ? await catalogue.read(false, (db) => rowsOfFile(db, file)) : named;
    const [first, second] = rows;
    if (first && !second) return first.id;
    const lines = rows
      .slice(0, maxListed)
      .map(({ id, date, path }) => `${id.slice(0, 12)}  ${date ?? 'no date'}  ${path}`);
    const missing = file
      ? `${name} has not been imported, or has changed since.`
      : `There is no file ${name}, and it is not the start of a document id.`;
    const several = [`${name} stands for ${rows.length} documents. Give the id of one:`, ...lines].join('\n  ');
    throw new MinutebookError('bad_args', first ? several : missing, {
      advice: '`minutebook search WORDS --ids` shows the id of each hit.',
    });
  },
});

/** Lists all meetings in the same file as a document. */
export const meetingsOfFile = defineTask({
  input: byId,
  async run({ store }, { id }) {
    const listed = await listedMeetings(store, await documentState(store, id));
    return { meetings: listed.map(({ id, range }) => ({ id, firstPage: range?.from.page ?? 1 })) };
  },
});

/** Opens the original PDF of a document, or a range of its bytes. Null if there is none. */
export const original = defineTask({
  input: byId.extend({ range: z.strictObject({ start: z.int(), end: z.int() }).optional() }),
  async run({ store }, { id, range }) {
    const document = await documentState(store, id);
    // A viewer asks for many ranges, which need no file name and so no record.
    const name = (range ? null : await nameInResult(store, document)) ?? `${id}.pdf`;
    const pieces = await store.open(keys.original(document.fileId), range);
    return pieces && { name, pieces };
  },
});

/** Says whether the store has a document's original, and a record of it. */
export const documentParts = defineTask({
  input: byId,
  async run({ store }, { id }) {
    const { originalSize, record } = await documentState(store, id);
    return { originalSize, hasRecord: record !== null };
  },
});

/** Gives the current record or failure of a document. */
export const documentResult = defineTask({
  input: byPrefix.extend({
    hold: z.boolean().default(false).describe('also say if its stored form keeps it from the public'),
  }),
  async run(
    { store },
    { id, hold },
  ): Promise<{
    found: MinutesRecord | Failure;
    hold?: 'damaged' | 'outdated' | undefined;
    publication?: DocumentAnswer;
  }> {
    const found = await findResult(store, id);
    if (!hold || found.type !== 'minutes') return { found };
    const version = (await documentState(store, found.id)).record?.version;
    if (!version) return { found };
    // It loads the word lists of all languages.
    const { readWithheldParts } = await import('#pipeline/public/view.ts');
    const { withheld, answer, withoutWording } = await readWithheldParts(store, found, version);
    const [first] = withheld;
    const { takenDownIds } = await import('#catalogue/protection/taken-down.ts');
    const isTakenDown =
      (await takenDownIds(store, { [found.id]: { file: found.file.sha256, version } })).length > 0 || undefined;
    const publication = { answer: answer ?? null, isTakenDown, withoutWording: withoutWording?.() };
    return { found, publication, hold: (['damaged', 'outdated'] as const).find((each) => first?.[each]) };
  },
});

/** Gives the text that the evidence in a record refers to. Null if there is no record. */
export const canonicalText = defineTask({
  input: byId,
  async run({ store }, { id }): Promise<Uint8Array | null> {
    const { record } = await documentState(store, id);
    const loaded = await readRecord(store, record);
    return record && loaded && readText(store, loaded.record, record.version);
  },
});
