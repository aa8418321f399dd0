// Keeps what was found for documents that are written again, as after a correction, where nothing that a step reads has
// changed. If a step starts to read another column, add it here. For papers, add it to the digest in papers/evidence.ts.
import type { DatabaseSync } from 'node:sqlite';
import { keepFiling } from './bodies/kept.ts';
import type { Placement } from './bodies/writing.ts';
import { keepBusiness } from './business/kept.ts';

/** What the step for people reads of a meeting. The people of one without a body are deleted with it. */
const statesSql = `SELECT json_array(m.id, m.scope, m.body_id, m.body_reason, m.date, m.preferred, m.meeting_key, m.organization,
    m.body, m.title, m.classification, z.scanned_pages, d.language, d.review = 'reviewed',
    (SELECT group_concat(body_id ORDER BY position) FROM meeting_bodies WHERE meeting = m.id),
    (SELECT count(*) FROM people WHERE only_meeting = m.id)) AS state
  FROM json_each(?) j CROSS JOIN meetings m ON m.id = j.value JOIN documents d ON d.id = m.id
  LEFT JOIN link_signatures z ON z.meeting = m.id ORDER BY m.id`;

interface StepTable {
  readonly name: string;
  /** Selects the rows of the documents, if they have any. */
  readonly own?: string;
  /** The columns that the step writes. */
  readonly written?: readonly string[];
  /** The columns that it reads. By default, all but `written` and `unread`. */
  readonly read?: string;
  readonly unread?: readonly string[];
  /** Selects other rows whose written columns refer to the documents, and are emptied when those are deleted. */
  readonly referring?: string;
}

const documents = 'IN (SELECT value FROM json_each(?1))';
const items = `IN (SELECT id FROM items WHERE meeting ${documents})`;
const own = `item ${items}`;
const ofDecisions = `decision IN (SELECT id FROM decisions WHERE ${own})`;

/** Of `writePeople`, `writeOffices` and `linkAcrossBodies`. */
const peopleTables: readonly StepTable[] = [
  { name: 'attendance', own: `meeting ${documents}`, written: ['person', 'person_reason', 'confirmed'] },
  { name: 'link_presiding', own: `attendance IN (SELECT id FROM attendance WHERE meeting ${documents})` },
  { name: 'items', own: `id ${items}`, read: 'id, position' },
  {
    name: 'decisions',
    own: `${own} AND (EXISTS (SELECT 1 FROM elections WHERE decision = decisions.id)
      OR EXISTS (SELECT 1 FROM dissent WHERE decision = decisions.id))`,
    unread: ['kind', 'earlier_readings', 'topic'],
  },
  { name: 'votes', own, written: ['mover_person', 'seconder_person'], read: 'id, mover, seconder, page' },
  { name: 'ballots', own: `vote IN (SELECT id FROM votes WHERE ${own})`, written: ['person'] },
  { name: 'dissent', own: ofDecisions, written: ['person'] },
  { name: 'elections', own: ofDecisions, written: ['person'] },
  { name: 'office_terms', written: ['meeting', 'item'], referring: `meeting ${documents}` },
];

/** What `settleKinds`, `writeDates` and `candidatesAmong` read of a document, besides its body. */
const inputsSql = {
  kinds: `SELECT id, kind, evidence FROM documents LEFT JOIN link_kinds ON document = id WHERE id ${documents} ORDER BY id`,
  dates: `SELECT m.document_date, m.previous_meeting, m.next_meeting, d.path, d.name, l.*
    FROM meetings m JOIN documents d USING (id) LEFT JOIN link_dates l ON l.meeting = m.id WHERE m.id ${documents} ORDER BY m.id`,
  candidates: `SELECT d.id, d.file_id, d.name, d.characters, m.date, m.date_source, k.evidence ->> 'isGiven' AS given, a.*,
      (SELECT group_concat(key ORDER BY key) FROM link_text_keys WHERE document = d.id) AS text_keys
    FROM meetings m JOIN documents d USING (id) LEFT JOIN link_kinds k ON k.document = d.id
    LEFT JOIN link_arrivals a ON a.file = d.file_id WHERE m.id ${documents} ORDER BY m.id, a.kind, a.place`,
};

/** With more documents, some of them nearly always have other business and people. */
const maxDocuments = 200;

export interface KeptLinks {
  /** Call these in their order when the documents are written. Each that returns true has taken the place of its step. */
  restoreKinds(): boolean;
  restoreBusiness(): void;
  restoreDates(): boolean;
  /** Takes the meetings whose dates have been changed. */
  restoreFiling(dated: readonly Placement[]): boolean;
  /** Only if the filing was restored. */
  hasSameCandidates(): boolean;
  /** Call it when bodies and versions are written. True if nothing that people rest on has changed in `moved`. */
  restorePeople(moved: readonly Placement[]): boolean;
}

const never = (): false => false;

/** Of the steps that compare all meetings. */
export const withoutPlaces = (kept: KeptLinks): KeptLinks => ({ ...kept, restoreDates: never, restoreFiling: never });

export const nothingKept: KeptLinks = {
  restoreKinds: never,
  restoreBusiness: never,
  restoreDates: never,
  restoreFiling: never,
  hasSameCandidates: never,
  restorePeople: never,
};

/** Call it before the documents are deleted. `isAllElseSame` says that none comes or goes, and that no edit has changed. */
export function keepLinks(db: DatabaseSync, ids: readonly string[], isAllElseSame: boolean): KeptLinks {
  if (ids.length === 0 || ids.length > maxDocuments) return nothingKept;
  const rows = db.prepare(
    `SELECT id FROM meetings WHERE meeting_key IN (SELECT meeting_key FROM meetings WHERE id ${documents})`,
  );
  const versions = rows.all(JSON.stringify(ids)).map(({ id }) => id);
  const states = (): string => JSON.stringify(db.prepare(statesSql).all(JSON.stringify(versions)));
  const before = states();
  const restorePeople = keepStep(db, peopleTables, JSON.stringify(ids));
  return {
    ...(isAllElseSame ? keepPlaces(db, ids) : nothingKept),
    restoreBusiness: keepBusiness(db, ids),
    restorePeople(moved) {
      const changed = new Set(moved.flatMap(({ id }) => id ?? []));
      return changed.isSubsetOf(new Set(versions)) && states() === before && restorePeople();
    },
  };
}

function keepPlaces(db: DatabaseSync, ids: readonly string[]): Omit<KeptLinks, 'restoreBusiness' | 'restorePeople'> {
  const rowsOf = (sql: string) => db.prepare(sql).all(JSON.stringify(ids));
  const sameTest = (sql: string): (() => boolean) => {
    const before = JSON.stringify(rowsOf(sql));
    return () => JSON.stringify(rowsOf(sql)) === before;
  };
  const [hasSameKinds, hasSameDates] = [sameTest(inputsSql.kinds), sameTest(inputsSql.dates)];
  const restoreFiling = keepFiling(db, ids);
  const doubts = rowsOf(`SELECT document, doubt FROM link_kinds WHERE document ${documents}`);
  // A date that was in doubt has to be chosen again.
  const hasOwnDates = rowsOf(inputsSql.dates).every(({ doubt }) => doubt === null);
  return {
    restoreKinds() {
      if (!hasSameKinds()) return false;
      for (const row of doubts) db.prepare('UPDATE link_kinds SET doubt = :doubt WHERE document = :document').run(row);
      return true;
    },
    restoreDates: () => hasOwnDates && hasSameDates(),
    restoreFiling: (dated) => dated.every(({ id }) => ids.includes(String(id))) && restoreFiling(),
    hasSameCandidates: sameTest(inputsSql.candidates),
  };
}

function keepStep(db: DatabaseSync, tables: readonly StepTable[], ids: string): () => boolean {
  const before = inputsOf(db, tables, ids);
  const kept = tables.flatMap(({ name, own: condition, written, referring }) => {
    if (written === undefined) return [];
    const where = [condition, referring].filter((each) => each !== undefined).join(' OR ');
    return {
      update: `UPDATE ${name} SET (${written}) = (${written.map(() => '?')}) WHERE id = ?`,
      rows: db.prepare(`SELECT ${written}, id FROM ${name} WHERE ${where}`).all(ids),
    };
  });
  return () => {
    if (inputsOf(db, tables, ids) !== before) return false;
    for (const { update, rows } of kept) {
      const restore = db.prepare(update);
      for (const row of rows) restore.run(...Object.values(row));
    }
    return true;
  };
}

function inputsOf(db: DatabaseSync, tables: readonly StepTable[], ids: string): string {
  const rows = tables.map(({ name, own: condition, written = [], read = '*', unread = [] }) => {
    if (condition === undefined) return '';
    const ignored = new Set([...written, ...unread]);
    const found = db.prepare(`SELECT ${read} FROM ${name} WHERE ${condition} ORDER BY 1`).all(ids);
    return JSON.stringify(found, (column, value) => (ignored.has(column) ? undefined : value));
  });
  return rows.join('\n');
}
