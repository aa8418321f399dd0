// Counts the meetings whose decisions may be missing from a list, because some of their pages were not read.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '../check-up/rows.ts';
import type { Entry } from './entries.ts';
import { testsOf } from './filters.ts';
import type { DecisionFilters } from './options.ts';

/** Only the filters about meetings apply, because nobody knows what the unread pages say. */
export function countUnreadMeetings(
  db: DatabaseSync,
  { id, from, until, organization, body }: DecisionFilters,
): number {
  if (id !== undefined) return 0;
  const rows = rowsOf<Pick<Entry, 'date' | 'scope'> & { meeting: string; bodies: string }>(
    db,
    `SELECT m.meeting_key AS meeting, m.date, m.scope,
        (SELECT json_group_array(body_id) FROM meeting_bodies WHERE meeting = m.id) AS bodies
      FROM documents d CROSS JOIN meetings m ON m.id = d.id WHERE d.status = 'partly-read' AND m.part NOT NULL`,
  );
  const tests = testsOf(db, [], { from, until, organization, body });
  const isChosen = ({ date, scope, bodies }: (typeof rows)[number]): boolean =>
    tests.every(({ passes }) => passes({ date, scope, bodies: JSON.parse(bodies) } as Entry));
  return new Set(rows.filter(isChosen).map(({ meeting }) => meeting)).size;
}
