// Reads the published bodies and meetings from the cache. Records are loaded one at a time.

import type { DatabaseSync } from 'node:sqlite';
import { inflateRawSync } from 'node:zlib';
import { textOrNull } from '../../../catalogue/links/values.ts';
import { isPaperKind } from '../../../schemas/papers.ts';
import type { ApprovalStatus, DocumentKind } from '../../../schemas/record.ts';
import { bodyKey, undated } from '../paths.ts';
import type { Content } from './selection.ts';

/** Meetings of no known body share one without an id or a name. */
export interface Body {
  readonly id: string | null;
  /** Its folder. */
  readonly key: string;
  readonly name: string | null;
  readonly organization: string | null;
}

export interface Meeting {
  readonly id: string;
  readonly file: string;
  readonly version: string;
  /** Of its public content. */
  readonly digest: string;
  /** Characters of its text. */
  readonly size: number;
  readonly body: Body;
  /** That body, then the others of a joint meeting. */
  readonly bodies: readonly Body[];
  readonly date: string | null;
  /** Four digits, or `undated`. */
  readonly year: string;
  readonly language: string;
  readonly kind: DocumentKind;
  readonly approval: ApprovalStatus;
  readonly reviewed: boolean;
  readonly withheldItems: number;
}

export interface Archive {
  readonly db: DatabaseSync;
  /** Those that have a page, the latest first and the undated last. */
  readonly meetings: readonly Meeting[];
  readonly byId: ReadonlyMap<string, Meeting>;
  contentOf(meeting: Meeting): Content;
}

/** An agenda, a budget or a letter has a page and can be searched, but is not listed or counted as a meeting. */
export const isOfMeeting = (document: Meeting): boolean => !isPaperKind(document.kind);

/** An SQL condition on the meeting `m`. A linked agenda or attachment keeps its page when minutes supersede it. */
export const hasPage = '(m.preferred OR m.id IN (SELECT paper FROM paper_links))';

/** The names of all its bodies. Null if it has none. */
export const bodyNamesOf = ({ bodies }: Meeting): string | null =>
  bodies.flatMap(({ name }) => name ?? []).join(', ') || null;

const capitalised = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

export function readArchive(db: DatabaseSync): Archive {
  const bodies = new Map(
    db
      .prepare('SELECT id, name, organization FROM bodies')
      .all()
      .map((row): [unknown, Body] => {
        const id = String(row.id);
        return [
          id,
          { id, key: bodyKey(id), name: capitalised(String(row.name)), organization: textOrNull(row.organization) },
        ];
      }),
  );
  const other = { id: null, key: bodyKey(null), name: null, organization: null };
  const joint = Map.groupBy(
    db.prepare('SELECT meeting, body_id FROM meeting_bodies WHERE position > 1 ORDER BY position').all(),
    ({ meeting }) => meeting,
  );
  const rows = db.prepare(
    `SELECT id, s.file, s.version, s.digest, s.size, s.reviewed, m.body_id, m.date, d.language, d.kind, d.approval,
        d.withheld_items
      FROM meetings m JOIN documents d USING (id) JOIN site_documents s USING (id)
      WHERE ${hasPage} ORDER BY m.date DESC, m.start_time DESC, id`,
  );
  const meetings = Array.from(rows.iterate(), (row) => ({
    id: String(row.id),
    file: String(row.file),
    version: String(row.version),
    digest: String(row.digest),
    size: Number(row.size),
    body: bodies.get(row.body_id) ?? other,
    bodies: [row, ...(joint.get(row.id) ?? [])].map(({ body_id }) => bodies.get(body_id) ?? other),
    date: textOrNull(row.date),
    year: /^\d{4}/.exec(String(row.date))?.[0] ?? undated,
    language: String(row.language),
    kind: row.kind as DocumentKind,
    approval: row.approval as ApprovalStatus,
    reviewed: row.reviewed === 1,
    withheldItems: Number(row.withheld_items),
  }));
  const content = db.prepare('SELECT content FROM site_contents WHERE id = ?');
  return {
    db,
    meetings,
    byId: new Map(meetings.map((meeting) => [meeting.id, meeting])),
    contentOf: ({ id }) => JSON.parse(inflateRawSync(content.get(id)?.content as Uint8Array).toString()),
  };
}
