// Finds the files of a folder, a body or some documents.
import { existsSync } from 'node:fs';
import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { currentBodyId } from '#catalogue/current-ids.ts';
import { paperKinds } from '#catalogue/links/papers/documents.ts';
import { bodiesMatching } from '#exports/selection/filter.ts';
import { readSources } from '#operations/updates/places.ts';
import { filesOfSources, isFrom } from '#operations/updates/sources.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { findDocument, listDocuments } from '#pipeline/store/records/repository.ts';
import { runEvents } from '#pipeline/store/records/run-log.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Place } from '#schemas/updates.ts';
import { earlierDownloads, keyOf } from '#sources/earlier-downloads.ts';

export async function allFiles(store: Store): Promise<Set<string>> {
  return new Set(await Array.fromAsync(listDocuments(store), ({ fileId }) => fileId));
}

/** By ids, or the starts of ids. */
export async function filesOfDocuments(store: Store, ids: readonly string[]): Promise<Set<string>> {
  const files = new Set<string>();
  for (const id of ids) {
    const document = await findDocument(store, id);
    if (document === null) throw new MinutebookError('bad_args', `No document has an id that starts with ${id}.`);
    files.add(document.fileId);
  }
  return files;
}

/** Several sources may list pages of one site, so a host tells its source only if it has no other. */
export async function filesOfSource(store: Store, source: Place): Promise<Set<string>> {
  const found = await filesOfSources(store, [source]);
  const stored = await allFiles(store);
  if (source.kind !== 'address') return stored.intersection(new Set(found.map(({ id }) => id)));
  const { sources } = await readSources(store);
  const isOnly = sources.filter((each) => isFrom(each, source.place)).length === 1;
  const downloads = [...(await earlierDownloads(store)).values()].filter(({ starts }) =>
    starts.has(keyOf(source.place)),
  );
  const own = [
    ...downloads.flatMap(({ history }) => history.flat()),
    ...found.filter((file) => isOnly && isFrom(source, file.path)),
  ];
  return stored.intersection(new Set(own.map(({ id }) => id)));
}

export function filesAnswered(db: DatabaseSync, answer: string): Set<string> {
  const sql = `SELECT file_id AS file FROM documents
    WHERE status IN ('read', 'partly-read') AND coalesce(publication_answer, 'none') = ?`;
  return new Set(rowsOf<{ file: string }>(db, sql, answer).map(({ file }) => file));
}

const asFolder = (place: string): string => path.join(path.resolve(place), path.sep).normalize();

/** Each path is in the form of `asFolder`. */
interface Imported {
  readonly id: string;
  /** Where it lay. */
  absolute: string;
  /** False for an upload, an address, and a relative path in an old log. */
  isLocated: boolean;
  /** As it was named at import, perhaps in another working folder. */
  readonly named: string;
  /** Within its delivery. */
  readonly relative: string;
}

export interface FilesOfPlace {
  readonly files: Set<string>;
  readonly isFile: boolean;
}

/** By place, which is a folder, ZIP file or file. */
export async function filesFrom(store: Store, places: readonly string[]): Promise<Map<string, FilesOfPlace>> {
  const imported: Imported[] = [];
  for await (const event of runEvents(store)) {
    const last = imported.at(-1);
    if (event.event === 'located' && last?.id === event.id)
      Object.assign(last, { absolute: asFolder(event.path), isLocated: true });
    if (event.event !== 'taken') continue;
    const named = asFolder(event.path);
    const isLocated = path.isAbsolute(event.path);
    imported.push({
      id: event.id,
      absolute: named,
      isLocated,
      named,
      relative: asFolder(event.relative ?? event.name),
    });
  }
  const stored = await allFiles(store);
  return new Map(
    places.map((place) => {
      const found = importedFrom(imported, place);
      const isFile = found.every(({ named }) =>
        named.endsWith(`${path.sep}${path.basename(place)}${path.sep}`.normalize()),
      );
      return [place, { files: new Set(found.map(({ id }) => id)).intersection(stored), isFile }];
    }),
  );
}

/** Only if nothing was imported from there, the name is looked for in the deliveries. It must mean one folder. */
function importedFrom(imported: readonly Imported[], place: string): Imported[] {
  const folder = asFolder(place);
  // Every relative path lies below "." and "..", so it counts there only if its first folder or file does.
  const isAbove = asFolder('.').startsWith(folder);
  const isHere = ({ isLocated, named }: Imported): boolean =>
    isLocated || existsSync(path.relative('.', named).split(path.sep)[0] ?? '');
  const fields = isAbove ? (['absolute'] as const) : (['absolute', 'named', 'relative'] as const);
  for (const field of fields) {
    const files = imported.filter((file) => file[field].startsWith(folder) && (!isAbove || isHere(file)));
    if (files.length === 0) continue;
    const origins = new Set(
      files.flatMap(({ absolute, [field]: own }) => {
        const rest = own.slice(folder.length);
        return absolute.endsWith(rest) ? absolute.slice(0, absolute.length - rest.length - 1) : [];
      }),
    );
    if (origins.size <= 1) return files;
    const names = [...origins].sort().join(', ');
    throw new MinutebookError('bad_args', `Several deliveries have ${place}. Give one of these paths: ${names}`);
  }
  throw new MinutebookError('bad_args', `Nothing was imported from ${place}. Name it as it was named at import.`);
}

export interface FilesOfBody {
  readonly files: readonly string[];
  /** Those of them that also have meetings of other bodies. */
  readonly shared: readonly string[];
}

/** By its id or its whole name, or else by words of its name. They must mean one body. */
export function filesOfBody(db: DatabaseSync, name: string): FilesOfBody {
  const id = currentBodyId(db, name);
  const all = rowsOf<{ id: string; name: string }>(db, 'SELECT id, name FROM bodies ORDER BY id');
  const exact = all.filter(
    (body) => body.id === id || body.name.toLowerCase() === name.trim().normalize().toLowerCase(),
  );
  const matching = exact.length > 0 || name.trim() === '' ? new Set() : bodiesMatching(db, name);
  const bodies = [...exact, ...all.filter((body) => matching.has(body.id))];
  const [body, other] = bodies;
  if (!body) throw new MinutebookError('bad_args', `No body is called ${name}. \`minutebook bodies\` lists them.`);
  if (other) {
    const ids = bodies.map((each) => each.id).join(', ');
    throw new MinutebookError('bad_args', `Several bodies are called ${name}. Give one of their ids: ${ids}.`);
  }
  const rows = rowsOf<{ file: string; isWhole: number }>(
    db,
    `SELECT file_id AS file, min(own) AS isWhole
      FROM (SELECT file_id, id IN (SELECT meeting FROM meeting_bodies WHERE body_id = ?) AS own FROM documents)
      GROUP BY file_id HAVING max(own)`,
    body.id,
  );
  return { files: rows.map(({ file }) => file), shared: rows.flatMap(({ file, isWhole }) => (isWhole ? [] : file)) };
}

/** The other files that are linked as papers to the meetings in these files, with all their versions. */
export function papersOfFiles(db: DatabaseSync, files: ReadonlySet<string>): Set<string> {
  const rows = rowsOf<{ file: string }>(
    db,
    `WITH own AS (
        SELECT meeting_key FROM meetings JOIN documents USING (id) WHERE file_id IN (SELECT value FROM json_each(?))
      ), linked AS (
        SELECT p.meeting_key FROM paper_links l JOIN meetings p ON p.id = l.paper JOIN meetings m ON m.id = l.meeting
        WHERE m.meeting_key IN own
      )
      SELECT DISTINCT file_id AS file FROM meetings JOIN documents USING (id)
      WHERE kind IN ${paperKinds} AND (meeting_key IN own OR meeting_key IN linked) ORDER BY file`,
    JSON.stringify([...files]),
  );
  return new Set(rows.map(({ file }) => file)).difference(files);
}
