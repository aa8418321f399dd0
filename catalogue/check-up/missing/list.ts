// Lists the missing meetings of a period, to be shown beside its counts.

import type { DatabaseSync } from 'node:sqlite';
import { oncePerGeneration, type ReadCatalogue } from '#catalogue/database.ts';
import type { Entry } from '#catalogue/decisions/entries.ts';
import { testsOf } from '#catalogue/decisions/filters.ts';
import type { DecisionFilters } from '#catalogue/decisions/options.ts';
import { organizationField } from '#catalogue/organizations.ts';
import { portable } from '#catalogue/portable.ts';
import { readDismissals } from '#pipeline/store/edits/dismissals.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { MissingMeeting } from '#schemas/missing-meeting.ts';
import { dismissalTest } from '../doubt-ids.ts';
import type { Finding } from '../schema.ts';
import { missingDoubts } from './doubts.ts';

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
  const missingMeetings = await read(portable(listMissing, dismissed, period));
  return missingMeetings.length > 0 ? { missingMeetings } : {};
}

const readMissing = oncePerGeneration((db) => {
  const bodies = db.prepare('SELECT id AS bodyId, name AS body, scope FROM bodies WHERE id = ?');
  const keyOf = ({ dates, subjects }: Finding): string => `${dates?.[0]} ${subjects?.[0]}`;
  return missingDoubts(db)
    .sort((one, other) => Number(keyOf(one) > keyOf(other)) - Number(keyOf(one) < keyOf(other)))
    .flatMap((finding) => {
      const own = bodies.all(finding.subjects?.[0] ?? '') as Record<'bodyId' | 'body' | 'scope', string>[];
      return own.map((body) => ({ ...body, finding }));
    });
});

export function listMissing(db: DatabaseSync, dismissed: ReadonlySet<string>, period: Period): MissingMeeting[] {
  const rows = readMissing(db);
  if (rows.length === 0) return [];
  const { from, until, body, organization } = period;
  const [tests, isDismissed] = [testsOf(db, [], { from, until, body, organization }), dismissalTest(db, dismissed)];
  const found = rows.flatMap(({ finding, scope, bodyId, body }): MissingMeeting[] => {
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
