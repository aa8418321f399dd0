// Brings the cache of a site up to date. Only changed files are read, and only published documents are linked.
import type { DatabaseSync } from 'node:sqlite';
import { deflateRawSync } from 'node:zlib';
import { inTransaction } from '#catalogue/database.ts';
import { insertInto } from '#catalogue/inserts.ts';
import { digestOfFilings } from '#catalogue/links/bodies/public.ts';
import type { Placement } from '#catalogue/links/bodies/writing.ts';
import type { LinkEdit } from '#catalogue/links/edits/repository.ts';
import { relink } from '#catalogue/links/relinking.ts';
import { signatureWriter } from '#catalogue/links/signature.ts';
import { hasRepeatedIds, recordRows } from '#catalogue/rows/record-rows.ts';
import { openSearchIndex } from '#catalogue/search/search-index.ts';
import { recordTables } from '#catalogue/tables/tables.ts';
import { differences } from '#exports/entries/digests.ts';
import { withDate } from '#exports/selection/dates.ts';
import { holdOn } from '#pipeline/public/protected-store.ts';
import { documentDescriber } from '#pipeline/store/records/backlog.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { withoutGuesses } from '../statements.ts';
import { keyOf } from '../version.ts';
import { datingWriter, repairDates } from './dates.ts';
import { type Criteria, judge, type Verdict } from './selection.ts';
import { type AddressFilter, addressFilter, withAddress } from './source-address.ts';
import type { Run, StoredFile } from './sources.ts';

export async function updateCache(
  db: DatabaseSync,
  run: Run,
  files: ReadonlyMap<string, StoredFile>,
  criteria: Criteria,
  edits: readonly LinkEdit[],
): Promise<void> {
  const publicAddress = await addressFilter(run.store);
  const fingerprintOf = ({ records, revision, unapplied, damage, hasFailed }: StoredFile, address: unknown): string =>
    keyOf(
      address ? publicAddress(String(address)) : null,
      [criteria.filter, criteria.unreviewed, records.map(({ id }) => criteria.isOwn?.(id))],
      run.store.checked[records[0]?.id ?? '']?.answer,
      run.store.checked[records[0]?.id ?? '']?.sharedParts,
      damage ?? revision,
      unapplied,
      hasFailed,
      ...records.map(({ id, version, key, size }) => [key, size, holdOn(run.store, id, version)]),
      records.map(({ id }) => run.store.checked[id]?.isTakenDown ?? run.store.checked[id]?.isUnordered),
      records.map(({ id }) => run.store.checked[id]?.filing?.kind),
    );
  const rows = db.prepare('SELECT * FROM site_files').all();
  const addresses = new Map(rows.map(({ id, address }) => [id, address]));
  const outgoing = differences(
    new Map(rows.map(({ id, fingerprint }) => [String(id), { digest: String(fingerprint) }])),
    new Map(Array.from(files, ([id, file]) => [id, { digest: fingerprintOf(file, addresses.get(id)) }])),
  );
  const incoming = outgoing.flatMap((id) => files.get(id) ?? []);
  const editsKey = keyOf(edits, digestOfFilings(run.store.checked));
  const editsChanged = db.prepare("SELECT value FROM catalogue_info WHERE key = 'edits'").get()?.value !== editsKey;
  if (outgoing.length === 0 && !editsChanged) return;
  await inTransaction(db, async () => {
    const [judgeFile, write, writeDating] = [
      fileJudge(run, criteria),
      verdictWriter(db, publicAddress),
      datingWriter(db),
    ];
    const addFile = db.prepare('INSERT INTO site_files VALUES (?, ?, ?)');
    const add = async (file: StoredFile, dates?: ReadonlyMap<string, string>): Promise<void> => {
      const verdicts = await judgeFile(file, dates);
      const [address = null] = verdicts.flatMap(({ shown }) => shown?.content.record.supplied?.sourceUrl || []);
      // A repair need not change the fingerprint, so a file with an error is read again by every run.
      addFile.run(
        file.id,
        verdicts.some(({ message }) => message !== undefined) ? '' : fingerprintOf(file, address),
        address,
      );
      for (const verdict of verdicts) {
        write(file, verdict, dates?.get(verdict.id));
        writeDating(file.id, verdict, dates?.get(verdict.id));
      }
    };
    const stale = deleteFiles(db, outgoing);
    const advance = run.startStep('read', incoming.length);
    for (const file of incoming) await add(file).then(() => advance());
    // A date decides whether the filter admits a document, so it is judged again.
    const { dates, outdated } = repairDates(db, (id) => run.store.checked[id]?.filing?.date);
    stale.push(...deleteFiles(db, [...outdated]));
    for (const file of files.values()) if (outdated.has(file.id)) await add(file, dates);
    run.announce?.('links', incoming.length);
    relink(db, edits, stale, { checked: run.store.checked });
    db.prepare("INSERT OR REPLACE INTO catalogue_info VALUES ('edits', ?)").run(editsKey);
  });
}

/** Returns the places whose links must be recomputed. */
function deleteFiles(db: DatabaseSync, files: readonly string[]): Placement[] {
  const ids = JSON.stringify(files);
  const documents = 'SELECT id FROM site_documents WHERE file IN (SELECT value FROM json_each(?))';
  const stale = db.prepare(`SELECT scope, body_id, date FROM meetings WHERE id IN (${documents})`).all(ids);
  if (db.prepare('SELECT 1 FROM search_items').get()) {
    const index = openSearchIndex(db);
    for (const { id } of db.prepare(documents).all(ids)) index.removeDocument(String(id));
    index.finish();
  }
  db.prepare(`DELETE FROM documents WHERE id IN (${documents})`).run(ids);
  db.prepare('DELETE FROM site_files WHERE id IN (SELECT value FROM json_each(?))').run(ids);
  return stale;
}

function fileJudge(
  { store, signal }: Run,
  criteria: Criteria,
): (file: StoredFile, dates?: ReadonlyMap<string, string>) => Promise<Verdict[]> {
  const describe = documentDescriber(store);
  return async (file, dates) => {
    signal.throwIfAborted();
    if (file.records.length > 0)
      return Array.fromAsync(file.records, (ref) => judge(store, ref, criteria, dates?.get(ref.id), file.damage));
    const { id, name } = await describe(await documentState(store, file.id));
    if (store.checked[id]?.hold !== 'damaged')
      return [{ id, name, state: { absence: file.hasFailed ? 'failed' : 'unread' } }];
    return [
      { id, name, state: { absence: 'damaged' }, message: 'Its record is lost, or so is that of another version.' },
    ];
  };
}

function verdictWriter(
  db: DatabaseSync,
  publicAddress: AddressFilter,
): (file: StoredFile, verdict: Verdict, repaired?: string) => void {
  const leaveOut = db.prepare('INSERT INTO site_documents (id, file, name, state, message) VALUES (?, ?, ?, ?, ?)');
  const publish = db.prepare('INSERT INTO site_documents VALUES (?, ?, ?, ?, NULL, ?, ?, ?, ?, ?, ?, ?)');
  const addContent = db.prepare('INSERT INTO site_contents VALUES (?, ?)');
  const inserts = recordTables.map((table) => [table.name, insertInto(db, table)] as const);
  const writeSignature = signatureWriter(db);
  return (file, { id, name, state, message = null, shown }, repaired) => {
    const document = [id, file.id, name];
    if (!shown) return void leaveOut.run(...document, JSON.stringify(state), message);
    const { version, reviewed, undecided, garbled, digest } = shown;
    const address = publicAddress(shown.content.record.supplied?.sourceUrl ?? '');
    const content = { ...shown.content, record: withAddress(shown.content.record, address) };
    const { withheldItems, withheldAttachments, text } = content;
    const record = withDate(content.record, repaired);
    const rows = recordRows(withoutGuesses(record), version, '', {
      withheldItems: withheldItems.length,
      hasFacets: false,
    });
    if (hasRepeatedIds(rows))
      return void leaveOut.run(...document, '{"absence":"damaged"}', 'It uses one id for two entries.');
    // The versions of a document without items are compared by its text.
    const passages = text.map((paragraph, at) => ({
      ...{ id: `${record.id}.s${at + 1}`, meeting: record.id, position: at + 1, text: paragraph },
      ...{ page_start: 1, page_end: 1, text_start: 0 },
    }));
    for (const [table, insert] of inserts) insert(table === 'passages' ? passages : rows[table]);
    writeSignature(record);
    const json = JSON.stringify(content);
    const size = [...text, ...rows.sections.map((row) => row.text), ...rows.items.map((row) => row.title)].join()
      .length;
    const withheld = withheldItems.length + withheldAttachments;
    publish.run(
      ...document,
      JSON.stringify(state),
      version,
      Number(reviewed),
      withheld,
      keyOf(digest, address, repaired, reviewed, record.documentKind),
      size,
      JSON.stringify(undecided),
      JSON.stringify(garbled),
    );
    addContent.run(id, deflateRawSync(json, { level: 1 }));
  };
}
