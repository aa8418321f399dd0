// Reads from the catalogue where each document of a search feed belongs: its body, its date, its address on the website, and
// the meetings of a paper or an extract. None of that is in its record, so it can change without an entry in the change feed.

import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { readPaperLinks } from '#catalogue/links/papers/writing.ts';
import { requireSnapshot } from '#catalogue/live/snapshot.ts';
import { readMeetingParts } from '#catalogue/versions/extract-files.ts';
import type { MeetingPart, PaperLink, ProtectedStore } from '#pipeline/public/protected-store.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { DocumentKind } from '#schemas/record.ts';
import { readDecisionFields } from './decision-fields.ts';
import { type CatalogueFields, type FeedMeeting, searchId } from './item-document.ts';
import { readSitePlaces, type SiteAddress } from './site-links.ts';

export interface Placement {
  readonly meeting: FeedMeeting;
  /** The documents that `meeting` can be taken from, whether or not the audience may see them. */
  readonly sources: readonly string[];
}

/** By id, the documents that the audience may see. */
export type Placements = ReadonlyMap<string, Placement>;

/**
 * `file` is the catalogue of the audience. A public one has only names that public minutes print, or that a user has
 * typed and no mask covers.
 */
export async function readPlacements(
  file: string,
  publicStore: ProtectedStore | undefined,
  site: SiteAddress,
): Promise<Placements> {
  return requireSnapshot(file, publicStore !== undefined, (db) => placementsIn(db, publicStore, site));
}

interface Row extends Pick<FeedMeeting, 'date' | 'body' | 'organization'> {
  readonly id: string;
  readonly kind: DocumentKind;
  readonly organizationName: string | null;
  readonly bodyName: string | null;
  readonly bodyId: string | null;
  /** JSON */
  readonly bodyIds: string;
  /** JSON */
  readonly attendees: string;
  readonly preferred: number;
  readonly mainItems: number;
}

const present = "('present', 'partial', 'remote')";

const documentsSql = `SELECT m.id, d.kind, m.date, m.body, m.organization, m.preferred,
    b.name AS bodyName, b.id AS bodyId,
    iif(b.id IS NULL, (SELECT min(organization) FROM bodies WHERE scope = m.scope), b.organization) AS organizationName,
    (SELECT json_group_array(body_id ORDER BY position) FROM meeting_bodies WHERE meeting = m.id) AS bodyIds,
    (SELECT json_group_array(name ORDER BY name) FROM (
      SELECT coalesce(p.name, a.name) AS name FROM attendance a LEFT JOIN people p ON p.id = a.person
        WHERE a.meeting = m.id AND a.status IN ${present}
      UNION SELECT p.name FROM implied_attendance a JOIN people p ON p.id = a.person
        WHERE a.meeting = m.id AND a.status IN ${present})) AS attendees,
    (SELECT count(*) FROM items WHERE meeting = m.id AND level = 1) AS mainItems
  FROM meetings m JOIN documents d USING (id) LEFT JOIN bodies b ON b.id = m.body_id ORDER BY m.id`;

type Link = Pick<PaperLink, 'meeting' | 'item'>;

function placementsIn(db: DatabaseSync, publicStore: ProtectedStore | undefined, site: SiteAddress): Placements {
  const rows = new Map(rowsOf<Row>(db, documentsSql).map((row) => [row.id, row]));
  const items = db.prepare('SELECT 1 FROM items WHERE id = ?');
  const isShown = ({ meeting, item }: Link): boolean => rows.has(meeting) && (item === null || !!items.get(item));
  const { papers, parts } = readLinks(db, publicStore);
  const files = filesOfMeetings(parts);
  const placementOf = (row: Row): Placement => {
    if (isPaperKind(row.kind)) {
      const links = papers.get(row.id) ?? [];
      return { meeting: meetingOf(row, links.filter(isShown), rows), sources: links.map(({ meeting }) => meeting) };
    }
    const part = parts.get(row.id);
    const sources = (part?.isExtract && files.get(part.key)) || [];
    // Without the item that an extract repeats, its meeting is known by the first file that the audience may see.
    const meeting = row.mainItems === 1 ? sources.find((id) => rows.has(id)) : undefined;
    const item = meeting && part?.repeats?.startsWith(meeting) ? part.repeats : null;
    const links = meeting ? [{ meeting, item: isShown({ meeting, item }) ? item : null }] : [];
    return { meeting: meetingOf(row, links, rows), sources };
  };
  const [decided, places] = [readDecisionFields(db), readSitePlaces(db, site)];
  return new Map(
    rows.values().map((row) => {
      const { meeting, ...own } = placementOf(row);
      return [row.id, { ...own, meeting: { ...meeting, items: decided.get(row.id), site: places.get(row.id) } }];
    }),
  );
}

function meetingOf(own: Row, links: readonly Link[], rows: ReadonlyMap<string, Row>): FeedMeeting {
  const all = [...new Set(links.flatMap(({ meeting }) => rows.get(meeting) ?? []))].sort(byDate);
  const main = all.find(({ date }) => date !== null && date === own.date) ?? all[0] ?? own;
  const items = links.flatMap(({ meeting, item }) => (item ? searchId(meeting, item.slice(meeting.length + 1)) : []));
  return {
    date: main.date ?? own.date,
    body: main.body ?? own.body,
    organization: main.organization ?? own.organization,
    ...(all.length > 0 && { meetings: all.map(({ id }) => id), meetingItems: [...new Set(items)].sort() }),
    ...catalogueFields(own, main),
  };
}

function catalogueFields(own: Row, main: Row): CatalogueFields {
  const { bodyName, bodyId, bodyIds } = main.bodyId === null ? own : main;
  const date = main.date ?? own.date;
  return {
    organizationName: main.organizationName ?? own.organizationName,
    bodyName,
    bodyId,
    bodyIds: JSON.parse(bodyIds),
    superseded: own.preferred === 0,
    dateNumber: date === null ? null : Number(date.replaceAll('-', '')),
    attendees: JSON.parse(main.attendees),
  };
}

/** Undated minutes come last. */
const byDate = (one: Row, other: Row): number =>
  `${one.date ?? '~'}${one.id}` < `${other.date ?? '~'}${other.id}` ? -1 : 1;

interface Links {
  readonly papers: ReadonlyMap<string, readonly Link[]>;
  readonly parts: ReadonlyMap<string, MeetingPart>;
}

/** Those of the full catalogue, which a public feed has from the privacy check. */
function readLinks(db: DatabaseSync, publicStore: ProtectedStore | undefined): Links {
  if (!publicStore) return { papers: readPaperLinks(db), parts: readMeetingParts(db) };
  const checked = Object.entries(publicStore.checked);
  return {
    papers: new Map(checked.map(([id, { links = [] }]) => [id, links])),
    parts: new Map(checked.flatMap(([id, { part }]) => (part ? [[id, part]] : []))),
  };
}

/** By the key of each meeting with extracts, its files in their order. */
function filesOfMeetings(parts: Links['parts']): Map<string | undefined, string[]> {
  const rankOf = (id: string): number => parts.get(id)?.part ?? Number.MAX_SAFE_INTEGER;
  const ordered = [...parts.keys()].sort().sort((one, other) => rankOf(one) - rankOf(other));
  return Map.groupBy(ordered, (id) => parts.get(id)?.key);
}
