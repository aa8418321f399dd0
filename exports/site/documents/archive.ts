// Reads the published bodies and meetings from the cache. Records are loaded one at a time.

import type { DatabaseSync } from 'node:sqlite';
import { inflateRawSync } from 'node:zlib';
import { textOrNull } from '#catalogue/links/values.ts';
import { exactExtract } from '#catalogue/versions/extracts.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { ApprovalStatus, DocumentKind } from '#schemas/record.ts';
import { bodyKey, organizationKey, undated } from '../paths.ts';
import { keyOf } from '../version.ts';
import type { Content } from './content.ts';

/** Meetings of no known body share one without an id or a name. */
export interface Body {
  readonly id: string | null;
  /** Its folder. */
  readonly key: string;
  readonly name: string | null;
  readonly organization: string | null;
}

/** One published document. */
export interface Meeting {
  readonly id: string;
  /** The id of the document on whose page it is shown. The extracts of a meeting share that of the first. */
  readonly page: string;
  /** Of the public content of all documents on that page. */
  readonly pageDigest: string;
  readonly isExtract: boolean;
  /** The id of its item in the whole minutes. */
  readonly extractOf: string | null;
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
  /** Those that are on a page, the latest first and the undated last. */
  readonly meetings: readonly Meeting[];
  readonly byId: ReadonlyMap<string, Meeting>;
  /** Those that only repeat an item of the minutes. They are published as PDFs. */
  readonly extracts: readonly Meeting[];
  /** The documents that share its page, in order. */
  partsOf(meeting: Meeting): readonly Meeting[];
  contentOf(meeting: Meeting): Content;
}

/** An agenda, a budget or a letter has a page and can be searched, but is not listed or counted as a meeting. */
export const isOfMeeting = (document: Meeting): boolean => !isPaperKind(document.kind);

/** True for one document of each meeting that was held. */
export const isMain = (document: Meeting): boolean => isOfMeeting(document) && document.page === document.id;

/** An SQL condition on the meeting `m`. A linked agenda or attachment keeps its page when minutes supersede it. */
export const hasPage = '(m.preferred OR m.id IN (SELECT paper FROM paper_links))';

/** An extract with other words than its item may be from a draft, so it is not published. */
export const isPublished = `(${hasPage} OR m.version_reason IS '${exactExtract}')`;

/** The names of all its bodies. Null if it has none. */
export const bodyNamesOf = ({ bodies }: Meeting): string | null =>
  bodies.flatMap(({ name }) => name ?? []).join(', ') || null;

/** The names and values of the filters that find a meeting by its bodies. */
export const bodyFilters = ({ bodies }: Meeting): string[][] =>
  bodies.flatMap(({ key, organization }) => [
    ['body', key],
    ...(organization ? [['organization', organizationKey(organization)]] : []),
  ]);

export const capitalised = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

/** By the id of a body, the names that it is shown with instead of its own. */
export type KeptNames = ReadonlyMap<string, { readonly name?: string; readonly organization?: string }>;

export function readArchive(db: DatabaseSync, kept: KeptNames = new Map()): Archive {
  const bodies = new Map(
    db
      .prepare('SELECT id, name, organization FROM bodies')
      .all()
      .map((row): [unknown, Body] => {
        const id = String(row.id);
        const { name = String(row.name), organization = textOrNull(row.organization) } = kept.get(id) ?? {};
        return [id, { id, key: bodyKey(id), name: capitalised(name), organization }];
      }),
  );
  const other = { id: null, key: bodyKey(null), name: null, organization: null };
  const joint = Map.groupBy(
    db.prepare('SELECT meeting, body_id FROM meeting_bodies WHERE position > 1 ORDER BY position').all(),
    ({ meeting }) => meeting,
  );
  const rows = db
    .prepare(
      `SELECT id, d.file_id AS file, s.version, s.digest, s.size, s.reviewed, m.body_id, m.date, d.language, d.kind, d.approval,
        d.withheld_items, iif(m.part NOT NULL, m.meeting_key, id) AS page, m.extract, m.extract_of, ${hasPage} AS has_page
      FROM meetings m JOIN documents d USING (id) JOIN site_documents s USING (id)
      WHERE ${isPublished}
      ORDER BY m.date DESC, (SELECT start_time FROM meetings WHERE id = iif(m.part NOT NULL, m.meeting_key, m.id)) DESC, page, m.part`,
    )
    .all();
  const digests = new Map(
    Array.from(
      Map.groupBy(rows, ({ page }) => page),
      ([page, own]) => [page, keyOf(own.map(({ digest }) => digest))],
    ),
  );
  const documentOf = (row: (typeof rows)[number]): Meeting => ({
    id: String(row.id),
    page: String(row.page),
    pageDigest: digests.get(row.page) ?? '',
    isExtract: row.extract === 1,
    extractOf: textOrNull(row.extract_of),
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
  });
  const meetings = rows.filter((row) => row.has_page).map(documentOf);
  const pages = Map.groupBy(meetings, ({ page }) => page);
  const content = db.prepare('SELECT content FROM site_contents WHERE id = ?');
  return {
    db,
    meetings,
    byId: new Map(meetings.map((meeting) => [meeting.id, meeting])),
    extracts: rows.filter((row) => !row.has_page).map(documentOf),
    partsOf: (meeting) => pages.get(meeting.page) ?? [meeting],
    contentOf: ({ id }) => JSON.parse(inflateRawSync(content.get(id)?.content as Uint8Array).toString()),
  };
}
