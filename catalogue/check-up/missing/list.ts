// Lists the missing meetings of a period, to be shown beside its counts.
import type { DatabaseSync } from 'node:sqlite';
import { readDismissals } from '../../../pipeline/store/edits/dismissals.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import type { MissingMeeting } from '../../../schemas/missing-meeting.ts';
import type { ReadCatalogue } from '../../database.ts';
import type { Entry } from '../../decisions/entries.ts';
import { testsOf } from '../../decisions/filters.ts';
import type { DecisionFilters } from '../../decisions/options.ts';
import { dismissalTest } from '../doubt-ids.ts';
import { rowsOf } from '../rows.ts';
import type { Finding } from '../schema.ts';

type Period = Pick<DecisionFilters, 'from' | 'until' | 'body' | 'organization'>;

/**
 * A field for a result, or none. `read` must give the full catalogue, because no other can tell a missing meeting from a
 * withheld one. Public output therefore has no such list.
 */
export async function missingIn(
  store: Store,
  read: ReadCatalogue,
  period: Period = {},
): Promise<{ missingMeetings?: MissingMeeting[] }> {
  const dismissed = await readDismissals(store);
  const missingMeetings = await read((db) => listMissing(db, dismissed, period));
  return missingMeetings.length > 0 ? { missingMeetings } : {};
}

function listMissing(db: DatabaseSync, dismissed: ReadonlySet<string>, period: Period): MissingMeeting[] {
  const rows = rowsOf<Record<'finding' | 'date' | 'bodyId' | 'body' | 'scope', string>>(
    db,
    `SELECT f.value AS finding, f.value ->> '$.dates[0]' AS date, b.id AS bodyId, b.name AS body, b.scope
      FROM catalogue_info c, json_each(c.value, '$.doubts') f CROSS JOIN bodies b ON b.id = f.value ->> '$.subjects[0]'
      WHERE c.key = 'findings' AND f.value ->> 'kind' = 'missing-meeting' ORDER BY date, b.id`,
  );
  if (rows.length === 0) return [];
  const { from, until, body, organization } = period;
  const [tests, isDismissed] = [testsOf(db, [], { from, until, body, organization }), dismissalTest(db, dismissed)];
  return rows.flatMap(({ finding: json, scope, ...meeting }) => {
    const finding: Finding = JSON.parse(json);
    const entry = { date: meeting.date, scope, bodies: [meeting.bodyId] } as Partial<Entry> as Entry;
    const isChosen = tests.every(({ passes }) => passes(entry)) && !isDismissed(finding);
    return isChosen ? { ...meeting, approvedIn: finding.documents?.[0]?.id ?? '' } : [];
  });
}
