// Gives each document's entry in an output: what the output has of it, or else why it is absent. Formats only serialise entries.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { requireSnapshot } from '#catalogue/live/snapshot.ts';
import { earlierVersions } from '#catalogue/versions/lists.ts';
import type { Span } from '#extractors/text/span.ts';
import { readPublicEntry } from '#pipeline/public/entry.ts';
import { type Absence, countLeftOut, type EntryState, lackingAmong } from '#pipeline/public/missing.ts';
import { sourceOf } from '#pipeline/public/view.ts';
import type { Withheld } from '#pipeline/public/withheld.ts';
import { intakeGaps } from '#pipeline/store/records/deliveries.ts';
import { readText, readVersion } from '#pipeline/store/records/repository.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { isPaperKind, shownAs } from '#schemas/papers.ts';
import type { DocumentKind, MinutesRecord } from '#schemas/record.ts';
import { type CatalogueSource, exportCatalogue } from '../selection/catalogue.ts';
import { everything, type Filter, isFiltered, matchesInCatalogue } from '../selection/filter.ts';
import type { EntriesSummary } from '../summary.ts';

export interface Entry extends EntryState {
  readonly id: string;
  /** Of its record. */
  readonly version: string | null;
  /** As the catalogue has settled it. */
  readonly kind: DocumentKind | null;
  /** The catalogue's, if it differs from the record's. */
  readonly date: string | null;
  /** The address that its audience may see. */
  readonly sourceUrl: string | null;
  /** Its file holds several meetings. */
  readonly isInVolume: boolean;
  /** Of a public entry: the number of its file's stored inputs when it was made. */
  readonly revision?: number;
  /** Changes with all that its audience gets of the record and its text. */
  readonly digest: string;
}

export interface EntryOrder extends CatalogueSource {
  readonly filter?: Filter;
  /** What is left out as superseded: earlier `versions`, or also the `copies` and extracts that repeat a meeting. */
  readonly leavesOut?: 'versions' | 'copies' | undefined;
}

/** What an output may show of a document. */
export interface Content {
  /** With the name and the links that its audience may see. */
  readonly record: MinutesRecord;
  /** The record behind it, which is not public. */
  readonly stored: MinutesRecord;
  /** Of a public document: the same without the closures that its answer lifts, and the lines of its text that are in no item. */
  readonly source?: MinutesRecord;
  readonly outside?: readonly Span[];
  readonly version: string;
  /** The canonical text, if its audience may see all of it and it is not damaged. */
  text(): Promise<string | null>;
  /** The same with nothing taken out. It is not public. */
  fullText(): Promise<string | null>;
}

interface Reading {
  /** Omitted if the document is absent. */
  readonly content?: Content | undefined;
  readonly withheld: readonly Withheld[];
}

export interface Entries {
  /** The catalogue of their audience. */
  readonly file: string;
  /** Every document of the store, by id and in its order. */
  readonly all: ReadonlyMap<string, Entry>;
  shown(): Entry[];
  /** If the document has been hidden or removed since the listing, its entry becomes absent. */
  read(entry: Entry): Promise<Reading>;
  /** For a cause that shows only while the output is made. */
  leaveOut(id: string, absence: Absence): void;
  summary(): EntriesSummary;
  /** By id, for messages. They are not public. */
  fileNames(): Promise<ReadonlyMap<string, FileName>>;
}

interface FileName {
  readonly name: string;
  /** What is wrong with its record. */
  readonly damage: string | null;
}

/** The listing is the catalogue's, so it reads only the records that have changed. */
export async function readEntries(order: EntryOrder): Promise<Entries> {
  const { store, publicStore, onlyCleared, filter = everything } = order;
  // Asked first, so that an import that ends meanwhile does not pass for a whole one.
  const gaps = await intakeGaps(store);
  const file = await exportCatalogue(order).update();
  const matching = isFiltered(filter) ? await readMatches(order, file, filter) : undefined;
  const listed = await requireSnapshot(file, !!publicStore, (db) => listEntries(db, order));
  const isFilteredOut = ({ id, absence }: Entry): boolean => matching?.get(id) === false && absence !== 'superseded';
  const all = new Map(listed.map((entry) => [entry.id, isFilteredOut(entry) ? absent(entry, 'filtered') : entry]));
  const shown = (): Entry[] => [...all.values()].filter(({ absence }) => !absence);
  const leaveOut: Entries['leaveOut'] = (id, absence) => {
    const entry = all.get(id);
    if (entry && !entry.absence) all.set(id, absent(entry, absence));
  };
  return {
    file,
    all,
    shown,
    leaveOut,
    fileNames: () => readFull(order, fileNamesIn),
    async read(entry) {
      const { absence, ...reading } = await readContent(order, entry);
      if (absence) leaveOut(entry.id, absence);
      return reading;
    },
    summary() {
      const entries = [...all.values()];
      const undecided = shown().flatMap(({ id, isUndecided }) => (isUndecided ? id : []));
      const uncleared = entries.filter(({ isUncleared, absence }) => isUncleared && (onlyCleared || !absence));
      const lacking = lackingAmong(entries);
      return {
        ...countLeftOut(entries, gaps),
        ...(publicStore && { onlyCleared, uncleared: uncleared.length }),
        ...(undecided.length > 0 && { undecided }),
        ...(lacking.length > 0 && { lacking }),
      };
    },
  };
}

const absent = (entry: Entry, absence: Absence): Entry => ({ ...entry, absence, isUncleared: false });

/** A withheld document has no meeting in a public catalogue, so the full one tells whether it counts as missing. */
async function readMatches(order: EntryOrder, file: string, filter: Filter): Promise<ReadonlyMap<string, boolean>> {
  const own = await requireSnapshot(file, !!order.publicStore, (db) =>
    matchesInCatalogue(db, filter, order.publicStore?.checked),
  );
  if (!order.publicStore) return own;
  return new Map([...(await readFull(order, (db) => matchesInCatalogue(db, filter))), ...own]);
}

/** The privacy check has looked at the store for it. */
async function readFull<Result>(order: EntryOrder, read: (db: DatabaseSync) => Result): Promise<Result> {
  const file = await exportCatalogue({ ...order, publicStore: undefined, isFollowed: true }).update();
  return requireSnapshot(file, false, read);
}

function fileNamesIn(db: DatabaseSync): Map<string, FileName> {
  const sql = `SELECT d.id, replace(d.name, d.id, substr(d.id, 1, 16)) AS name, f.message AS damage
    FROM documents d LEFT JOIN failures f ON f.document = d.id AND f.stage = 'catalogue'`;
  return new Map(rowsOf<FileName & { id: string }>(db, sql).map((row) => [row.id, row]));
}

interface Row extends Pick<Entry, 'id' | 'version' | 'kind' | 'date' | 'sourceUrl'> {
  readonly isInVolume: number;
  readonly preferred: number | null;
  /** JSON */
  readonly entry: string;
}

const entriesSql = `SELECT id, d.version, d.kind, nullif(m.date, m.document_date) AS date, d.source_url AS sourceUrl,
    s.volume NOT NULL AS isInVolume, m.preferred, i.entry
  FROM documents d JOIN document_inputs i ON i.document = id LEFT JOIN meetings m USING (id)
    LEFT JOIN link_signatures s ON s.meeting = id ORDER BY id`;

function listEntries(db: DatabaseSync, { publicStore, leavesOut }: EntryOrder): Entry[] {
  // The privacy check has withheld the earlier versions from a public catalogue.
  const earlier = new Set(leavesOut && !publicStore ? earlierVersions(db).map(({ id }) => id) : []);
  return rowsOf<Row>(db, entriesSql).map(({ entry: json, preferred, ...row }) => {
    const entry: Entry = { digest: '', ...row, isInVolume: !!row.isInVolume, ...JSON.parse(json) };
    const isCopy = leavesOut === 'copies' && preferred === 0 && !isPaperKind(row.kind);
    const version = row.version ?? publicStore?.checked[row.id]?.version ?? null;
    return isCopy || earlier.has(row.id) ? absent(entry, 'superseded') : { ...entry, version };
  });
}

async function readContent(
  { store, publicStore, onlyCleared }: EntryOrder,
  { id, version, kind }: Entry,
): Promise<Reading & Pick<EntryState, 'absence'>> {
  const stored = version === null ? undefined : (await readVersion(store, id, version))?.record;
  if (version === null || stored === undefined) return { absence: 'outdated', withheld: [] };
  const settled = (record: MinutesRecord): MinutesRecord => shownAs(record, kind ?? undefined);
  if (!publicStore) {
    const text = async (): Promise<string | null> => {
      const bytes = await orCorruption(readText(store, stored, version));
      return bytes instanceof Error ? null : Buffer.from(bytes).toString();
    };
    return { content: { record: settled(stored), stored, version, text, fullText: text }, withheld: [] };
  }
  const { state, document, view } = await readPublicEntry(publicStore, stored, version, onlyCleared);
  const content = document && {
    record: settled(document.record),
    stored,
    source: sourceOf(view, stored),
    outside: document.outside,
    version,
    text: async () => document.text,
    fullText: async () => view.fullText(),
  };
  return { absence: state.absence, content: content ?? undefined, withheld: view.withheld };
}
