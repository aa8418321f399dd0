// Says which meetings an answer could draw on, and how many are missing or withheld.

import type { DatabaseSync } from 'node:sqlite';
import { answerCoverage, type Coverage } from '#schemas/assist/answer.ts';
import { datesOf, type MissingMeeting } from '#schemas/missing-meeting.ts';
import { dateDoubts } from '../check-up/dates.ts';
import { parseFilter } from '../filter.ts';
import { organizationField, organizationTest } from '../organizations.ts';
import { bodiesNamed } from '../search/filters.ts';
import { select } from './facts.ts';

/** The filters of one search. */
export interface Scope {
  readonly organization?: string | undefined;
  readonly body?: string | undefined;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
}

/** Of the meetings that are in any of the scopes, or `quoted`. A withheld or unread document has no date, so all of those count. */
export function coverageOf(
  db: DatabaseSync,
  scopes: readonly Scope[],
  quoted: readonly string[] = [],
  missing: readonly MissingMeeting[] = [],
): Coverage {
  const tests = scopes.map((scope) => {
    const { body, from, to } = parseFilter(scope);
    const ids: unknown[] | null = body === null ? null : bodiesNamed(db, body);
    const isOwn = organizationTest(db, scope.organization);
    return ({ id, body_id, date = '' }: Record<string, unknown>): boolean =>
      isOwn(String(body_id ?? id)) &&
      (!ids || ids.includes(body_id)) &&
      (!from || String(date) >= from) &&
      (!to || String(date) <= to);
  });
  const meetings = select(
    db,
    `SELECT h.id, h.body_id, h.body_name, h.date, (SELECT sum(withheld_items) FROM meetings m JOIN documents d USING (id)
      WHERE m.meeting_key = h.id AND m.preferred) AS withheld FROM held_meetings h ORDER BY h.date`,
  ).filter((meeting) => quoted.includes(String(meeting.id)) || tests.some((test) => test(meeting)));
  const fieldOf = organizationField(db);
  const bodies = Array.from(Map.groupBy(meetings, ({ body_id }) => body_id).values(), (own) => {
    const dates = own.flatMap(({ date }) => (date ? [String(date)] : []));
    return {
      name: own[0]?.body_name ?? null,
      ...fieldOf(String(own[0]?.body_id)),
      from: dates[0] ?? null,
      to: dates.at(-1) ?? null,
      meetings: own.length,
    };
  }).sort((one, other) => other.meetings - one.meetings);
  const gaps = dateDoubts(db).flatMap((gap) => {
    const beside = gap.kind === 'gap' && meetings.find(({ id }) => gap.documents?.some((one) => one.id === id));
    return beside ? { ...gap, bodyId: beside.body_id } : [];
  });
  const known = missing.filter((one) =>
    datesOf(one).some((date) => tests.some((test) => test({ body_id: one.bodyId, date }))),
  );
  const outsideGaps = known.filter(
    ({ bodyId, date }) =>
      !gaps.some(
        ({ dates: [from = '', to = ''] = [], ...gap }) => gap.bodyId === bodyId && date && from < date && date < to,
      ),
  );
  const count = (condition: string): unknown =>
    select(db, `SELECT count(*) AS n FROM documents WHERE ${condition}`)[0]?.n;
  return answerCoverage.parse({
    bodies,
    missingMeetings: gaps.reduce((sum, gap) => sum + gap.meetings, outsideGaps.length),
    ...(known.length > 0 && { knownMissing: known }),
    unreadDocuments: count("status <> 'read' AND withheld IS NOT 1 AND (status <> 'unread' OR withheld IS NULL)"),
    withheldMeetings: count("status = 'unread' AND withheld"),
    withheldItems: meetings.reduce((sum, { withheld }) => sum + Number(withheld ?? 0), 0),
  });
}
