// Reads the items of a document from the catalogue's tables, as they are indexed.
import type { DatabaseSync } from 'node:sqlite';
import { termsOf } from '#catalogue/facets/terms.ts';
import { adopted, deferred, sqlList } from '#catalogue/outcomes.ts';
import { isGoverning } from '../bodies/name-similarity.ts';
import { type ItemEdit, separatedItems } from '../edits/matters.ts';
import { isInMeeting } from '../people/group.ts';
import { wideKeysOf } from '../repeats.ts';
import { rules } from '../rules.ts';
import { dayOrNull, textOrNull } from '../values.ts';
import { type IndexedItem, key, mark } from './items.ts';
import { routeReader } from './routes.ts';
import { paperReader, phraseKeysOf } from './wording.ts';

const ofMeeting = (table: string, alias: string): string =>
  `meetings m CROSS JOIN ${table} ${alias} ON ${isInMeeting(alias)}`;

/** The keys of mentions and decisions. A decision's measure may be named by another item of the document. */
const keysSql = [
  ...['referrals', 'history'].map(
    (table) => `SELECT x.item, '${key.mention}' || coalesce(x.date, '') AS key, NULL AS context
      FROM ${ofMeeting(table, 'x')} WHERE m.id = ?1`,
  ),
  `SELECT x.item, '${key.passage}' || x.measure, json_array(m.part, (SELECT title FROM items WHERE id = i.subject_item))
    FROM ${ofMeeting('decisions', 'x')} CROSS JOIN items i ON i.id = x.item WHERE m.id = ?1 AND +x.measure NOT NULL`,
].join(' UNION ALL ');

const sumsSql = `SELECT x.item, a.payee_id, a.currency, c.claim FROM ${ofMeeting('amounts', 'a')}
  CROSS JOIN decisions x ON x.id = a.decision CROSS JOIN link_claims c ON c.amount = a.id
  WHERE m.id = ? AND (+x.outcome IN ${sqlList(adopted)} OR a.spent) ORDER BY a.id`;

const effectSql = `(SELECT CASE WHEN max(outcome = 'recommended') THEN 'recommends' WHEN max(outcome IN ${sqlList(deferred)}) THEN 'defers'
  WHEN max(outcome IN ${sqlList([...adopted, 'elected'])}) THEN 'adopts' WHEN max(outcome IN ('rejected', 'withdrawn')) THEN 'refuses' END
  FROM decisions WHERE item = i.id)`;

/** The reader returns none if the document is gone, is superseded or has no scope. */
export function itemReader(db: DatabaseSync, edits: readonly ItemEdit[]): (document: string) => IndexedItem[] {
  const meetings = db.prepare(
    `SELECT m.scope, m.meeting_key, m.date, m.body, m.body_id, m.organization, d.language FROM meetings m JOIN documents d ON d.id = m.id
      WHERE m.id = ? AND m.preferred AND m.scope NOT NULL`,
  );
  const items = db.prepare(
    `SELECT id, position, number, title, case_number, reading, measure, closed, ${effectSql} AS effect,
        (SELECT min(record_kind = 'procedure') FROM decisions WHERE item = i.id) AS is_formal, classification
      FROM items i WHERE meeting = ?`,
  );
  const [routes, separated, detailsIn] = [routeReader(db), separatedItems(edits), detailReader(db, edits)];
  const paperOf = paperReader(db);
  return (document) => {
    const meeting = meetings.get(document);
    if (meeting === undefined) return [];
    const [scope, bodyId] = [String(meeting.scope), textOrNull(meeting.body_id)];
    const [pending, detailsOf] = [routes.routesIn(scope, document, bodyId), detailsIn(document)];
    const bodies = routes.jointBodies(scope, String(meeting.meeting_key));
    const governs = isGoverning(textOrNull(meeting.body) ?? '', textOrNull(meeting.organization));
    return items.all(document).map((row) => {
      const terms = termsOf(String(row.title), String(meeting.language)).length;
      // "Roll call" is formal without a decision, unlike "Follow-up on the plan for the harbour".
      const isBare = row.is_formal === null && row.classification === 'formal' && terms <= rules.specificTitle;
      const isFormal = row.is_formal === 1 || terms === 0 || isBare;
      const phrases = isFormal ? [] : phraseKeysOf(paperOf({ id: String(row.id), title: String(row.title) }));
      const details = detailsOf(String(row.id));
      const context = details.flatMap((each) => each.context ?? []);
      return {
        id: String(row.id),
        organizationKey: scope,
        meeting: String(meeting.meeting_key),
        date: textOrNull(meeting.date),
        day: dayOrNull(meeting.date),
        body: textOrNull(meeting.body) ?? '',
        bodyId,
        bodies,
        language: String(meeting.language),
        position: Number(row.position),
        number: textOrNull(row.number),
        title: String(row.title),
        caseNumber: textOrNull(row.case_number),
        reading: Number(row.reading),
        measure: textOrNull(row.measure),
        route: pending.get(row.id),
        effect: (row.effect ?? undefined) as IndexedItem['effect'],
        isFormal: isFormal || undefined,
        isClosed: row.closed === 1 || undefined,
        isGoverning: governs || undefined,
        separated: separated.get(String(row.id)),
        keys: [...new Set(details.flatMap((each) => each.keys)), ...phrases.map((hash) => key.phrase + hash)],
        context: context.length > 0 ? context : undefined,
      };
    });
  };
}

interface Detail {
  readonly item: unknown;
  readonly keys: readonly string[];
  readonly context: string | null;
}

function detailReader(db: DatabaseSync, edits: readonly ItemEdit[]): (document: string) => (item: string) => Detail[] {
  const [keys, sums] = [db.prepare(keysSql), db.prepare(sumsSql)];
  const edited = Map.groupBy(
    edits.flatMap((edit, at) =>
      edit.ids.map((item): Detail => ({ item, keys: [key.edit + at, mark.edited], context: JSON.stringify(edit) })),
    ),
    ({ item }) => item,
  );
  return (document) => {
    const details: Detail[] = [
      ...keys
        .all(document)
        .map((row) => ({ item: row.item, keys: [String(row.key)], context: textOrNull(row.context) })),
      ...sums.all(document).map(({ item, claim, payee_id, currency }) => {
        const { held, sought } = wideKeysOf({ claim: JSON.parse(String(claim)), payeeId: textOrNull(payee_id) });
        const own = [...held.map((each) => key.sum + each), ...sought.map((each) => key.seeks + each)];
        return { item, keys: own, context: `${currency} ${payee_id}` };
      }),
    ];
    const byItem = Map.groupBy(details, ({ item }) => item);
    return (item) => [...(byItem.get(item) ?? []), ...(edited.get(item) ?? [])];
  };
}
