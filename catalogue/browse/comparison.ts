// Shows the hits of a search by organization, each with the meetings that were searched.

import type { DatabaseSync } from 'node:sqlite';
import { outcome as outcomes } from '#schemas/decision.ts';
import { rowsOf } from '../check-up/rows.ts';
import { parseFilter } from '../filter.ts';
import { organizationNames, scopeOf } from '../organizations.ts';
import { outcomesFoundBy } from '../outcomes.ts';
import { bodiesNamed } from '../search/filters.ts';
import { hitReader } from '../search/search.ts';
import { meetingsOfBodies } from '../tables/meeting-bodies.ts';
import { isMeeting } from '../tables/views.ts';
import type { ComparedHit, ComparedOrganization } from './comparison-schema.ts';
import { filtersOf, type ItemsQuery, itemsQuery, matchingItems } from './matching-items.ts';

export const comparisonQuery = itemsQuery.omit({ organization: true, sort: true, allVersions: true });

interface Scoped {
  readonly scope: string | null;
  readonly date: string | null;
}

export function compareOrganizations(db: DatabaseSync, query: ItemsQuery): ComparedOrganization[] {
  const names = organizationNames(db);
  const grouped = <Row extends Scoped>(rows: Row[]) => Map.groupBy(rows, ({ scope }) => names.get(scope) ?? null);
  const searched = grouped(searchedMeetings(db, query));
  const hits = grouped(
    rowsOf<Scoped & { item: string }>(
      db,
      `SELECT s.item, s.date, ${scopeOf(db)} AS scope FROM json_each(?) hit CROSS JOIN search_items s ON s.item = hit.value
        CROSS JOIN meetings m ON m.id = s.meeting ORDER BY hit.key`,
      JSON.stringify(matchingItems(db, { ...query, sort: 'oldest' }, -1)),
    ),
  );
  const describe = hitDescriber(db);
  const named = [...new Set(names.values())].sort(new Intl.Collator('en').compare);
  return [...named, ...(searched.has(null) || hits.has(null) ? [null] : [])].map((organization) => {
    const [meetings = [], own = []] = [searched.get(organization), hits.get(organization)];
    const dates = meetings.flatMap(({ date }) => date ?? []).sort();
    const items = own.map(({ item }) => item);
    return {
      ...{ organization, meetings: meetings.length, from: dates[0] ?? null, to: dates.at(-1) ?? null },
      hits: own.length,
      ...outcomesOf(db, items, query),
      first: describe(items[0]),
      latest: describe(own.findLast(({ date }) => date)?.item ?? items.at(-1)),
    };
  });
}

function searchedMeetings(db: DatabaseSync, query: ItemsQuery): Scoped[] {
  const { body, from, to, language } = parseFilter(filtersOf(query));
  return rowsOf(
    db,
    `SELECT m.scope, m.date FROM meetings m WHERE ${isMeeting('m')} AND (?1 IS NULL OR m.date >= ?1) AND (?2 IS NULL OR m.date <= ?2)
      AND (?3 IS NULL OR m.id IN ${meetingsOfBodies('SELECT value FROM json_each(?3)')})
      AND (?4 IS NULL OR (SELECT language FROM documents WHERE id = m.id) = ?4)`,
    from,
    to,
    body === null ? null : JSON.stringify(bodiesNamed(db, body)),
    language,
  );
}

/** Counts the decisions by which a search for their outcome finds the item. */
function outcomesOf(
  db: DatabaseSync,
  items: readonly string[],
  { kind = 'business', outcome }: ItemsQuery,
): Pick<ComparedOrganization, 'outcomes' | 'uncertain'> {
  const rows = rowsOf<{ outcome: string; uncertain: number }>(
    db,
    `SELECT d.outcome, d.uncertain FROM json_each(?) hit CROSS JOIN search_items s ON s.item = hit.value
      CROSS JOIN decisions d ON d.item = s.item WHERE +d.kind = ? AND instr(s.outcomes, ' ' || d.outcome || ' ')`,
    JSON.stringify(items),
    kind,
  ).filter((row) => !outcome || outcomesFoundBy(outcome).includes(row.outcome));
  const alike = Map.groupBy(rows, (row) =>
    outcomesFoundBy('adopted').includes(row.outcome) ? 'adopted' : row.outcome,
  );
  return {
    outcomes: Object.fromEntries(
      outcomes.options.flatMap((name) => (alike.has(name) ? [[name, alike.get(name)?.length]] : [])),
    ),
    uncertain: rows.filter((row) => row.uncertain && row.outcome !== 'unknown').length,
  };
}

function hitDescriber(db: DatabaseSync): (item: string | undefined) => ComparedHit | null {
  const [read, files] = [hitReader(db, { wanted: [] }), db.prepare('SELECT name FROM documents WHERE id = ?')];
  return (item) => {
    if (item === undefined) return null;
    const { document, title, body, date, page } = read(item, false);
    return { item, document, title: title.text, body, date, file: String(files.get(document)?.name), page };
  };
}
