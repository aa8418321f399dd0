// Tells the reports of a store which records the catalogue has given another kind. It does not update the catalogue.
import type { Store } from '#pipeline/store/objects/store.ts';
import type { RecordRef } from '#pipeline/store/records/repository.ts';
import { rowsOf } from '../check-up/rows.ts';
import { statusOfFile } from '../file-status.ts';
import { readSnapshot } from '../live/snapshot.ts';
import { catalogueFileOf } from '../location.ts';
import { isGraded, isHeld } from '../tables/views.ts';

/** Each is true for a paper without a grade, and undefined if the records of that file say the same. */
export interface OverruledKinds {
  ofRecord(record: RecordRef): boolean | undefined;
  /** True only if all its documents are such papers. */
  ofFile(id: string | null): boolean | undefined;
  /** The other papers of the archive, which keep their grade because they were hard to read. */
  readonly gradedPapers: number;
}

interface Row {
  readonly id: string;
  readonly file: string;
  readonly version: string;
  readonly graded: number;
  readonly held: number;
}

const sql = `SELECT d.id, d.file_id AS file, d.version, ${isGraded('d')} AS graded, ${isHeld('d')} AS held FROM documents d
  WHERE d.file_id IN (SELECT o.file_id FROM documents o WHERE NOT ${isHeld('o')} AND ${isGraded('o')}
    UNION SELECT o.file_id FROM documents o JOIN link_kinds k ON k.document = o.id
    WHERE (${isHeld('o')}) = (k.evidence ->> '$.kind' IN ('agenda', 'other')))`;

/** Without a usable catalogue, the records' own kinds stand. */
export async function readOverruledKinds(store: Store): Promise<OverruledKinds> {
  const rows = await readRows(store).catch((): Row[] => []);
  const records = new Map(rows.map(({ id, version, graded }) => [`${id}/${version}`, !graded]));
  const files = Map.groupBy(rows, ({ file }) => file);
  return {
    ofRecord: ({ id, version }) => records.get(`${id}/${version}`),
    ofFile: (id) => files.get(id ?? '')?.every(({ graded }) => !graded),
    gradedPapers: rows.filter(({ graded, held }) => graded && held === 0).length,
  };
}

async function readRows(store: Store): Promise<Row[]> {
  const file = catalogueFileOf(store, null, { update: false });
  if ((await statusOfFile(file)) !== 'catalogue') return [];
  return (await readSnapshot(file, false, (db) => rowsOf<Row>(db, sql)))?.result ?? [];
}
