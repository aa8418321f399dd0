// Lists the missing meetings of a period, to be shown beside its counts.

import type { DatabaseSync } from 'node:sqlite';
import { readDismissals } from '../../../pipeline/store/edits/dismissals.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import type { MissingMeeting } from '../../../schemas/missing-meeting.ts';
import type { ReadCatalogue } from '../../database.ts';
import type { Entry } from '../../decisions/entries.ts';
import { testsOf } from '../../decisions/filters.ts';
import type { DecisionFilters } from '../../decisions/options.ts';
import { organizationField } from '../../organizations.ts';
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
  const rows = rowsOf<Record<'finding' | 'bodyId' | 'body' | 'scope', string>>(
    db,
    `SELECT f.value AS finding, f.value ->> '$.dates[0]' AS date, b.id AS bodyId, b.name AS body, b.scope
      FROM catalogue_info c, json_each(c.value, '$.doubts') f CROSS JOIN bodies b ON b.id = f.value ->> '$.subjects[0]'
      WHERE c.key = 'findings' AND f.value ->> 'kind' = 'missing-meeting' ORDER BY date, b.id`,
  );
  if (rows.length === 0) return [];
  const { from, until, body, organization } = period;
  const [tests, isDismissed] = [testsOf(db, [], { from, until, body, organization }), dismissalTest(db, dismissed)];
  const found = rows.flatMap(({ finding: json, scope, bodyId, body }): MissingMeeting[] => {
    const finding: Finding = JSON.parse(json);
    const { dates = [], names = [], documents = [] } = finding;
    const isChosen = (date: string): boolean =>
      tests.every(({ passes }) => passes({ date, scope, bodies: [bodyId] } as Partial<Entry> as Entry));
    if (!dates.some(isChosen) || isDismissed(finding)) return [];
    if (names.length === 0) return [{ date: dates[0] ?? null, bodyId, body, approvedIn: documents[0]?.id ?? null }];
    return names.map((number) => ({ date: null, bodyId, body, approvedIn: null, number, between: dates }));
  });
  // A meeting that is known by its date and by its number counts once.
  const numbered = found.filter(({ between }) => between);
  const isNumbered = ({ date, bodyId }: MissingMeeting): boolean =>
    numbered.some(
      ({ between: [from = '', to = ''] = [], ...gap }) => gap.bodyId === bodyId && !!date && from < date && date < to,
    );
  const fieldOf = organizationField(db);
  return found.filter((meeting) => !isNumbered(meeting)).map((meeting) => ({ ...meeting, ...fieldOf(meeting.bodyId) }));
}
