// Brings the cache of a site up to date. Only the entries whose digests differ are read, and only the site's own are linked.
import type { DatabaseSync } from 'node:sqlite';
import { deflateRawSync } from 'node:zlib';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { inTransaction } from '#catalogue/database.ts';
import { insertInto } from '#catalogue/inserts.ts';
import { digestOfFilings } from '#catalogue/links/bodies/public.ts';
import type { Placement } from '#catalogue/links/bodies/writing.ts';
import type { LinkEdit } from '#catalogue/links/edits/repository.ts';
import { relink } from '#catalogue/links/relinking.ts';
import { signatureWriter } from '#catalogue/links/signature.ts';
import { recordRows } from '#catalogue/rows/record-rows.ts';
import { openSearchIndex } from '#catalogue/search/search-index.ts';
import { recordTables } from '#catalogue/tables/tables.ts';
import { differences, digestsOf } from '#exports/entries/digests.ts';
import type { Entries, Entry, Content as Shown } from '#exports/entries/entries.ts';
import { withDate } from '#exports/selection/dates.ts';
import { garbledPages } from '#extractors/privacy/closures/unchecked.ts';
import { publicMatches } from '#pipeline/public/undecided.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Run } from '../run.ts';
import { withoutGuesses } from '../statements.ts';
import { keyOf } from '../version.ts';
import { isPublished } from './archive.ts';
import { type Content, contentOf } from './content.ts';
import { addressFilter } from './source-address.ts';

/** An entry that proves to be damaged, or to repeat a meeting of the site, becomes absent. */
export async function updateCache(
  db: DatabaseSync,
  run: Run,
  entries: Entries,
  edits: readonly LinkEdit[],
): Promise<void> {
  const { checked } = run.store;
  const publicAddress = await addressFilter(run.store);
  // The address of a volume also leads to its other meetings, which may be withheld.
  const addressOf = ({ id, sourceUrl, isInVolume }: Entry): string | null =>
    isInVolume && checked[id]?.answer !== 'already-public' ? null : publicAddress(sourceUrl ?? '');
  const now = digestsOf(entries.shown(), (entry) => {
    // Another process may have written the public catalogue, after another check.
    const { answer, hold, isTakenDown } = checked[entry.id] ?? {};
    return [entry.version, answer, hold, isTakenDown, addressOf(entry)];
  });
  const held = rowsOf<{ id: string; digest: string }>(db, 'SELECT id, entry AS digest FROM site_documents');
  const due = differences(new Map(held.map((row) => [row.id, row])), now);
  const editsKey = keyOf(edits, digestOfFilings(checked));
  if (due.length > 0 || db.prepare("SELECT value FROM catalogue_info WHERE key = 'edits'").get()?.value !== editsKey)
    await inTransaction(db, async () => {
      const [stale, write] = [deleteDocuments(db, due), documentWriter(db)];
      const incoming = due.flatMap((id) => (now.has(id) && entries.all.get(id)) || []);
      const advance = run.startStep('read', incoming.length);
      for (const entry of incoming) {
        run.signal.throwIfAborted();
        const reading = await orCorruption(entries.read(entry));
        if (reading instanceof Error) entries.leaveOut(entry.id, 'damaged');
        else if (reading.content) {
          const content = await contentOf(reading.content, reading.withheld, addressOf(entry));
          write({ ...entry, digest: now.get(entry.id)?.digest ?? '' }, reading.content, content);
        }
        advance();
      }
      run.announce?.('links', incoming.length);
      relink(db, edits, stale, { checked });
      db.prepare("INSERT OR REPLACE INTO catalogue_info VALUES ('edits', ?)").run(editsKey);
    });
  for (const { id } of rowsOf<{ id: string }>(db, `SELECT id FROM meetings m WHERE NOT ${isPublished}`))
    entries.leaveOut(id, 'superseded');
}

/** Returns the places whose links must be recomputed. */
function deleteDocuments(db: DatabaseSync, ids: readonly string[]): Placement[] {
  const [json, where] = [JSON.stringify(ids), 'WHERE id IN (SELECT value FROM json_each(?))'];
  const stale = db.prepare(`SELECT scope, body_id, date FROM meetings ${where}`).all(json);
  if (db.prepare('SELECT 1 FROM search_items').get()) {
    const index = openSearchIndex(db);
    for (const id of ids) index.removeDocument(id);
    index.finish();
  }
  db.prepare(`DELETE FROM documents ${where}`).run(json);
  return stale;
}

function documentWriter(db: DatabaseSync): (entry: Entry, shown: Shown, content: Content) => void {
  const addDocument = db.prepare('INSERT INTO site_documents VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)');
  const addContent = db.prepare('INSERT INTO site_contents VALUES (?, ?)');
  const inserts = recordTables.map((table) => [table.name, insertInto(db, table)] as const);
  const writeSignature = signatureWriter(db);
  return ({ id, digest, date, uncheckedPages = [] }, { stored, source = stored, version }, content) => {
    const { withheldItems, withheldAttachments, text } = content;
    const record = withDate(content.record, date ?? undefined);
    const rows = recordRows(withoutGuesses(record), version, '', {
      withheldItems: withheldItems.length,
      hasFacets: false,
    });
    // The versions of a document without items are compared by its text.
    const passages = text.map((paragraph, at) => ({
      ...{ id: `${id}.s${at + 1}`, meeting: id, position: at + 1, text: paragraph },
      ...{ page_start: 1, page_end: 1, text_start: 0 },
    }));
    for (const [table, insert] of inserts) insert(table === 'passages' ? passages : rows[table]);
    writeSignature(record);
    const [json, reviewed] = [JSON.stringify(content), stored.review?.status === 'reviewed'];
    addDocument.run(
      id,
      digest,
      version,
      Number(reviewed),
      withheldItems.length + withheldAttachments,
      keyOf(json, date, reviewed),
      [...text, ...rows.sections.map((row) => row.text), ...rows.items.map((row) => row.title)].join().length,
      JSON.stringify(publicMatches(source)),
      JSON.stringify(garbledPages(stored).filter((page) => !uncheckedPages.includes(page))),
    );
    addContent.run(id, deflateRawSync(json, { level: 1 }));
  };
}
