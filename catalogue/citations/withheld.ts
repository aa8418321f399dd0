// Tells an assistant how much the public view leaves out, so that it does not conclude that nothing happened.

import type { DatabaseSync } from 'node:sqlite';
import { parseFilter } from '../filter.ts';
import { scopesNamed } from '../organizations.ts';
import { bodiesNamed, type Filters } from '../search/filters.ts';
import { meetingsOfBodies } from '../tables/meeting-bodies.ts';
import { select } from './facts.ts';

/** Meetings with withheld items that a search lists. */
const maxListed = 3;

const note =
  'Withheld text cannot be searched. A meeting or subject that is not found may be withheld: do not say that it never took place.';

const hiddenMeetings = (db: DatabaseSync): number =>
  Number(select(db, "SELECT count(*) AS count FROM documents WHERE withheld AND status = 'unread'")[0]?.count);

/** For a meeting that was not found. Empty unless whole meetings are withheld. */
export function hiddenMeetingsNote(db: DatabaseSync): string {
  const count = hiddenMeetings(db);
  return count > 0 ? ` Meetings that are withheld whole, with their dates and file names: ${count}. ${note}` : '';
}

/** Undefined if nothing is withheld. Whole meetings are counted whatever the filters, since their dates are not public. */
export function withheldSummary(db: DatabaseSync, filters: Filters): object | undefined {
  const { body, organization, from, to } = parseFilter(filters);
  const meetings = select(
    db,
    `SELECT id AS meeting, date, withheld_items FROM documents JOIN meetings USING (id)
      WHERE withheld_items > 0 AND preferred AND (?1 IS NULL OR date >= ?1) AND (?2 IS NULL OR date <= ?2)
        AND (?3 IS NULL OR id IN ${meetingsOfBodies('SELECT value FROM json_each(?3)')})
        AND (?4 IS NULL OR scope IN (SELECT value FROM json_each(?4))) ORDER BY date DESC, id`,
    from,
    to,
    body === null ? null : JSON.stringify(bodiesNamed(db, body)),
    organization === undefined ? null : JSON.stringify(scopesNamed(db, organization)),
  );
  const hidden = hiddenMeetings(db);
  if (meetings.length + hidden === 0) return undefined;
  return {
    items: meetings.reduce((sum, { withheld_items }) => sum + Number(withheld_items), 0),
    in_meetings: meetings.length,
    latest: meetings.slice(0, maxListed),
    whole_meetings_of_any_date: hidden,
    note,
  };
}
