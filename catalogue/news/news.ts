// Says what has come into the archive since a moment. A file is as old as its first arrival, however often it is read.

import type { DatabaseSync } from 'node:sqlite';
import { awaitsApproval, standingOf } from '#pipeline/public/standing.ts';
import { markedOutcomes } from '#schemas/decision-summary.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import { rowsOf } from '../check-up/rows.ts';
import { inOrganization, organizationField } from '../organizations.ts';
import { subjectTitle } from '../tables/items.ts';
import { shownBodyName } from '../tables/meeting-bodies.ts';
import { isHeld, isMeeting } from '../tables/views.ts';
import { earlierVersions, lostItems, unorderedVersions } from '../versions/lists.ts';
import type { FollowedSearch, News } from './schema.ts';
import { hitsOf, stepsOf } from './timeline.ts';

interface Query {
  /** A moment in UTC. */
  readonly since: string | null;
  readonly organization?: string | undefined;
  readonly limit: number;
}

type Meeting = News['waiting']['listed'][number];

interface Document extends Meeting {
  readonly key: string;
  readonly isNew: number;
  readonly isMeeting: number;
  readonly isMinutes: number;
  readonly isExtract: number;
  readonly preferred: number;
  /** A linked agenda or attachment counts although minutes supersede it. */
  readonly counts: number;
  readonly answer: PublicationAnswer | null;
  readonly cleared: number;
  readonly withheld: number;
}

type CataloguedNews = Omit<News, 'lostCorrections' | 'vanished'>;

export function newsOf(db: DatabaseSync, query: Query, followed: readonly FollowedSearch[]): CataloguedNews {
  const { since } = query;
  const documents = documentsOf(db, query);
  const fieldOf = organizationField(db);
  const fresh = documents.filter(({ isNew, counts }) => isNew && counts);
  // Whole minutes are new although extracts came before them.
  const old = documents.filter((each) => each.isMinutes && !each.isNew && (each.preferred || !each.isExtract));
  const known = new Set(old.map(({ key }) => key));
  const versions = earlierVersions(db).filter(({ cameFirst }) => cameFirst);
  const [earlier, shortened] = [Map.groupBy(versions, ({ successor }) => successor), lostItems(db, versions)];
  const list = <More>(all: readonly Document[], more: (id: string) => More) => ({
    total: all.length,
    listed: all
      .slice(0, query.limit)
      .map(({ id, date, body, file }) => ({ id, date, body, ...fieldOf(id), file, ...more(id) })),
  });
  const meetings = fresh.filter(({ key, isMeeting }) => isMeeting && !known.has(key));
  const replaced = fresh.filter(({ id }) => earlier.has(id));
  const waiting = documents.filter(
    ({ answer, cleared, withheld, counts }) =>
      counts && awaitsApproval(standingOf({ answer }, { isApproved: !!cleared, isClosed: !!withheld })),
  );
  const byId = new Map(documents.map((document) => [document.id, document]));
  const unordered = unorderedVersions(db).filter(({ id }) => byId.has(id));
  return {
    since,
    meetings: list(meetings, (id) => ({ business: businessOf(db, id) })),
    papers: fresh.filter(({ id, key, isMinutes }) => (!isMinutes || known.has(key)) && !earlier.has(id)).length,
    replaced: list(replaced, (id) => ({ earlier: earlier.get(id)?.map(({ path }) => path) ?? [] })),
    shortened: list(
      documents.filter(({ id }) => shortened.has(id)),
      (id) => ({ before: 0, now: 0, ...shortened.get(id) }),
    ),
    unordered: { total: unordered.length, listed: unordered.slice(0, query.limit) },
    waiting: list(waiting, () => ({})),
    searches: fresh.length > 0 ? followed.flatMap((search) => newHits(db, search, byId, query.limit)) : [],
  };
}

/** An SQL expression: when the file of the document `d` came. One that failed at first came when it was read. */
const cameAt = (column: 'time' | 'delivery'): string => `coalesce(
  (SELECT ${column} FROM link_arrivals WHERE file = d.file_id AND kind = 'again'),
  (SELECT min(${column}) FROM link_arrivals WHERE file = d.file_id))`;

/** The app sends each file by itself. A large scan can take this long to follow the one before it. */
const maxUploadGapMinutes = 10;

/** When the latest import started that brought a new file. Uploads that follow each other are one, like an interrupted import and its repetition. */
export function latestImport(db: DatabaseSync): string | null {
  const runs = rowsOf<{ run: string; isUpload: number }>(
    db,
    `SELECT ${cameAt('delivery')} AS run, max(EXISTS (SELECT 1 FROM link_arrivals WHERE file = d.file_id AND kind = 'queue')) AS isUpload
      FROM meetings JOIN documents d USING (id) GROUP BY 1 HAVING run IS NOT NULL ORDER BY 1 DESC`,
  );
  const first = runs.find(({ run, isUpload }, at) => {
    const before = runs[at + 1];
    return !(isUpload && before?.isUpload && Date.parse(run) - Date.parse(before.run) < 60_000 * maxUploadGapMinutes);
  });
  return first?.run ?? null;
}

/** The latest first. */
const documentsOf = (db: DatabaseSync, { since, organization }: Query): Document[] =>
  rowsOf(
    db,
    `SELECT m.id, m.date, ${shownBodyName('m')} AS body, d.path AS file, m.meeting_key AS key, m.preferred,
        m.extract AS isExtract, m.preferred OR m.id IN (SELECT paper FROM paper_links) AS counts,
        ${cameAt('time')} >= ? AS isNew,
        ${isMeeting('m')} AS isMeeting, ${isHeld('d')} AS isMinutes,
        d.publication_answer AS answer, d.cleared, d.withheld
      FROM meetings m JOIN documents d ON d.id = m.id WHERE ${inOrganization(db, organization)} ORDER BY m.date DESC, m.id`,
    since,
  );

type Item = News['meetings']['listed'][number]['business'][number];

function outcomesOf(decisions: Parameters<typeof markedOutcomes>[0]): Pick<Item, 'outcomes' | 'uncertainOutcomes'> {
  const marked = markedOutcomes(decisions);
  return {
    outcomes: marked.map(({ outcome }) => outcome),
    uncertainOutcomes: marked.flatMap(({ outcome, uncertain }) => (uncertain ? outcome : [])),
  };
}

function businessOf(db: DatabaseSync, meeting: string): Item[] {
  const items = rowsOf<{ item: string; number: string | null; title: string; outcomes: string }>(
    db,
    `SELECT i.id AS item, i.number, ${subjectTitle} AS title,
        (SELECT json_group_array(json_object('outcome', outcome, 'uncertain', uncertain) ORDER BY position) FROM decisions
        WHERE item = i.id AND +kind = 'business') AS outcomes
      FROM meetings m CROSS JOIN items i ON i.meeting = m.id WHERE m.meeting_key = ? AND m.part NOT NULL
        AND (i.classification IS NOT 'formal' OR outcomes <> '[]') ORDER BY m.part, i.position`,
    meeting,
  ).map((item) => ({ ...item, ...outcomesOf(JSON.parse(item.outcomes)) }));
  const decided = items.filter(({ outcomes }) => outcomes.length > 0);
  return decided.length > 0 ? decided : items;
}

/** A hit in a new version is not new if the minutes or paper that it replaces had a hit of that title or number. */
function newHits(
  db: DatabaseSync,
  { id, name, query }: FollowedSearch,
  documents: ReadonlyMap<string, Document>,
  limit: number,
): News['searches'] {
  const hits = hitsOf(db, { ...query, allVersions: 'true' });
  if (hits instanceof Error) return [{ id, name, total: 0, listed: [], problem: hits.message }];
  const documentOf = (item: string): Document | undefined => documents.get(item.slice(0, item.indexOf('.')));
  const headings = db.prepare('SELECT title, coalesce(number, title) AS number FROM items WHERE id = ?');
  const signsOf = (item: string): string[] =>
    Object.values(headings.get(item) ?? { title: '' }).map(
      (sign) => `${documentOf(item)?.key} ${documentOf(item)?.isMinutes} ${sign}`,
    );
  const arrived = hits.filter((item) => documentOf(item)?.isNew && documentOf(item)?.preferred);
  const meetings = new Set(arrived.map((item) => documentOf(item)?.key));
  const old = hits.filter((item) => !documentOf(item)?.isNew && meetings.has(documentOf(item)?.key));
  const seen = new Set(old.flatMap(signsOf));
  const fresh = seen.size === 0 ? arrived : arrived.filter((item) => !signsOf(item).some((sign) => seen.has(sign)));
  const fieldOf = organizationField(db);
  const listed = stepsOf(db, fresh.slice(-limit).reverse()).map(
    ({ item, document, number, title, date, body, decisions }) => ({
      ...{ item, number, title, date, body, ...fieldOf(document) },
      ...outcomesOf(decisions),
    }),
  );
  return fresh.length > 0 ? [{ id, name, total: fresh.length, listed }] : [];
}
