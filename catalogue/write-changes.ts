// Applies changed documents to the catalogue's rows, search index and links.

import type { DatabaseSync } from 'node:sqlite';
import type { Checked } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { DocumentKind } from '#schemas/record.ts';
import { poorPageWriter } from './browse/poor-pages.ts';
import { filterTextWriter } from './browse/text-filter.ts';
import type { Changes } from './changes.ts';
import { renewGeneration } from './database.ts';
import { damagedRows, rowsOf, type SourcedRows } from './document-source.ts';
import { type Insert, insertInto } from './inserts.ts';
import { type Inputs, inventoryOf } from './inventory.ts';
import { kindEvidenceWriter } from './kinds/evidence.ts';
import { ungradedWriter } from './kinds/ungraded.ts';
import { comparedWith, settleKinds } from './kinds/writing.ts';
import { limits } from './limits.ts';
import type { Placement } from './links/bodies/writing.ts';
import { claimWriter } from './links/claims.ts';
import { dateEvidenceWriter } from './links/dates/evidence.ts';
import { keepLinks, withoutPlaces } from './links/kept-links.ts';
import { paperEvidenceWriter } from './links/papers/evidence.ts';
import { presidingWriter } from './links/people/presiding.ts';
import { relink } from './links/relinking.ts';
import { signatureWriter } from './links/signature.ts';
import { writeDoubtfulFacts } from './look-alikes/doubts.ts';
import { promptWriter } from './prompts/rows.ts';
import { readAhead } from './read-ahead.ts';
import { deleteDocuments } from './rows/deletion.ts';
import { outsideSumWriter } from './rows/outside-sums.ts';
import { type DocumentRows, hasRepeatedIds } from './rows/record-rows.ts';
import { passagesEntry } from './search/indexed-item.ts';
import { languageOf, openSearchIndex, type SearchIndex } from './search/search-index.ts';
import { recordTables } from './tables/tables.ts';
import { writePrinted } from './versions/printed.ts';
import { placementsOf } from './versions/replacing.ts';
import { writeArrivals, writeStoredVersions } from './versions/tables.ts';
import { writeTextKeys } from './versions/text-keys.ts';

interface WriteOptions {
  readonly public?: Checked | undefined;
  readonly onlyCleared?: boolean;
  beforeLinks(): void;
  readonly onProgress?: (done: number, total: number) => void;
}

/** Writes the changes; the caller holds the transaction. `beforeLinks` is called when all rows are there. */
export async function writeChanges(
  db: DatabaseSync,
  store: Store,
  changes: Changes,
  { beforeLinks, onProgress, public: checked, onlyCleared }: WriteOptions,
): Promise<void> {
  const publicStore = checked && { ...store, checked };
  const outgoing = [...changes.removed, ...changes.changed.map(({ id }) => id)];
  const incoming = [...changes.added, ...changes.changed];
  const kept = keepLinks(db, outgoing, changes.added.length + changes.removed.length === 0 && !changes.editsChanged);
  const [ids, compared] = [incoming.map(({ id }) => id), comparedWith(db, outgoing)];
  const stale = await replaceDocuments(
    db,
    outgoing,
    incoming,
    (one) => rowsOf(store, one, publicStore, onlyCleared),
    onProgress,
  );
  if (changes.versions) {
    await writeArrivals(db, store, ids);
    await writePrinted(db, store, ids);
    stale.push(...placementsOf(db, writeStoredVersions(db, changes.versions)));
  }
  beforeLinks();
  const kinds = kept.restoreKinds()
    ? new Map<string, DocumentKind>()
    : settleKinds(db, [...compared, ...comparedWith(db, ids)], checked);
  if (kinds.size > 0) {
    const files = await inventoryOf(store, [...kinds.keys()], checked);
    const misjudged = [...files.values()].filter(({ id }) => kinds.has(id));
    const read = (one: Inputs): Promise<SourcedRows> => rowsOf(store, one, publicStore, onlyCleared, kinds.get(one.id));
    stale.push(...(await replaceDocuments(db, [...kinds.keys()], misjudged, read)));
    // Their doubts were deleted with their rows.
    settleKinds(db, [...kinds.keys()], checked);
  }
  if (!checked) writeTextKeys(db, [...ids, ...kinds.keys()]);
  relink(db, changes.edits, stale, {
    kept: [...kinds.keys()].every((id) => outgoing.includes(id)) ? kept : withoutPlaces(kept),
    checked,
  });
  db.prepare("INSERT OR REPLACE INTO catalogue_info VALUES ('edits', ?)").run(changes.editsDigest);
  renewGeneration(db);
  if (checked) return;
  writeDoubtfulFacts(db, [...new Set([...ids, ...kinds.keys()])]);
}

/** Returns where the outgoing meetings were, also in the series of file names. */
async function replaceDocuments(
  db: DatabaseSync,
  outgoing: readonly string[],
  incoming: readonly Inputs[],
  read: (inputs: Inputs) => Promise<SourcedRows>,
  onProgress?: WriteOptions['onProgress'],
): Promise<Placement[]> {
  const index = openSearchIndex(db);
  const stale = db
    .prepare(`SELECT scope, body_id, date, series FROM meetings LEFT JOIN link_dates ON meeting = id
        WHERE id IN (SELECT value FROM json_each(?))`)
    .all(JSON.stringify(outgoing));
  for (const id of outgoing) index.removeDocument(id);
  deleteDocuments(db, outgoing);
  const write = documentWriter(db, index);
  let done = 0;
  for await (const [inputs, rows] of readAhead(incoming, limits.concurrentReads, read)) {
    write(inputs, rows);
    done += 1;
    onProgress?.(done, incoming.length);
  }
  index.finish();
  return stale;
}

/** Writes all rows of one document. Duplicate ids fail that document only. */
function documentWriter(db: DatabaseSync, index: SearchIndex): (inputs: Inputs, rows: SourcedRows) => void {
  const inserts = new Map<string, Insert>(recordTables.map((table) => [table.name, insertInto(db, table)]));
  const fingerprint = db.prepare('INSERT INTO document_inputs VALUES (?, ?, ?)');
  const writeKindEvidence = kindEvidenceWriter(db);
  const writePoorPages = poorPageWriter(db);
  const writeUngraded = ungradedWriter(db);
  const writeSignature = signatureWriter(db);
  const writeDateEvidence = dateEvidenceWriter(db);
  const writePresiding = presidingWriter(db);
  const writeClaims = claimWriter(db);
  const writePaperEvidence = paperEvidenceWriter(db);
  const writeOutsideSums = outsideSumWriter(db);
  const writePrompts = promptWriter(db);
  const writeFilterText = filterTextWriter(db);
  return (inputs, { record, own, text, otherNames = [], isDateMasked, storedName, entry, ...found }) => {
    const rows = hasRepeatedIds(found) ? damagedRows(inputs, 'The stored record uses one id for two entries.') : found;
    for (const { name } of recordTables) inserts.get(name)?.(rows[name]);
    // A repair may leave key and size unchanged, so a damaged record is read again by every update.
    const isDamaged = found.failures.some(({ stage }) => stage === 'catalogue');
    fingerprint.run(
      inputs.id,
      isDamaged ? '' : inputs.fingerprint,
      JSON.stringify((rows === found && entry) || { absence: 'damaged' }),
    );
    if (record !== undefined && rows === found) {
      writeKindEvidence(own ?? record, text ?? null);
      writePoorPages(record);
      writeUngraded(record);
      writeSignature(record);
      const isReviewed = rows.documents[0]?.review === 'reviewed';
      writeDateEvidence(record, { passages: rows.passages, text, isReviewed, isDateMasked, storedName });
      writePresiding(record, rows);
      writeClaims(record, rows);
      // What closes an item may be a decision, which a paper no longer shows.
      writePaperEvidence(own ?? record, text ?? null, isPaperKind(record.documentKind), otherNames);
      if (text && !isPaperKind(record.documentKind)) writeOutsideSums(record, text);
      if (text && inputs.answer !== 'already-public') writePrompts(own ?? record, text);
    }
    writeFilterText(rows);
    indexItems(index, rows);
  };
}

function indexItems(
  index: SearchIndex,
  { documents, meetings, items, decisions, sections, passages }: DocumentRows,
): void {
  const language = languageOf(documents[0]?.language);
  const date = meetings[0]?.date ?? null;
  const decisionsOf = Map.groupBy(decisions, ({ item }) => item);
  const sectionsOf = Map.groupBy(sections, ({ item }) => item);
  for (const { id, title, meeting, closed } of items) {
    const texts = { decisions: decisionsOf.get(id) ?? [], sections: sectionsOf.get(id) ?? [] };
    index.add({ id, title, language, ...texts }, { meeting, date, closed });
  }
  for (const { id: meeting } of meetings)
    for (const entry of passagesEntry(meeting, language, passages)) index.add(entry, { meeting, date, closed: 0 });
}
