// Writes the bodies that changed, and links their meetings.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { replaceRows } from '../../inserts.ts';
import { type BodyRow, bodies as bodiesTable, meetingBodies } from '../../tables/meetings.ts';
import { byFrequency } from '../frequency.ts';
import type { Body, Resolution } from './resolution.ts';

/** The `scope`, `body_id` and `date` that a meeting has or had. Links there must be recomputed. */
export type Placement = Readonly<Record<string, SQLOutputValue>>;

/** Returns the old and new placement of each meeting that is new or has moved. */
export function writeBodies(db: DatabaseSync, { bodies, scopes, reasons, answers }: Resolution): Placement[] {
  const bodyOf = new Map(bodies.flatMap((body) => body.meetings.map(({ id }) => [id, body] as const)));
  const update = db.prepare('UPDATE meetings SET scope = ?, body_id = ?, body_reason = ? WHERE id = ?');
  const moved: Placement[] = [];
  const answer = db.prepare('UPDATE link_signatures SET answer = ?, default_currency = ? WHERE meeting = ?');
  const meetings = db.prepare(
    'SELECT id, scope, body_id, body_reason, date, answer, default_currency FROM meetings LEFT JOIN link_signatures ON meeting = id',
  );
  for (const old of meetings.all()) {
    const id = String(old.id);
    const body = bodyOf.get(id);
    const placed = { ...old, scope: body?.scope ?? scopes.get(id) ?? null, body_id: body?.id ?? null };
    const reason = body === undefined ? 'no body is named' : (reasons.get(id) ?? 'its name');
    const hasMoved = old.body_reason === null || old.scope !== placed.scope || old.body_id !== placed.body_id;
    if (hasMoved || old.body_reason !== reason) update.run(placed.scope, placed.body_id, reason, id);
    const { number = null, currency = null } = answers.get(id) ?? {};
    const hasNewAnswer = old.answer !== number || old.default_currency !== currency;
    if (hasNewAnswer) answer.run(number, currency, id);
    if (hasMoved || hasNewAnswer) moved.push(old, placed);
  }
  replaceRows(db, bodiesTable, db.prepare('SELECT * FROM bodies').all(), bodies.map(bodyRow));
  const rows = Array.from(bodyOf, ([meeting, { id }]) => ({ id: `${meeting}.b1`, meeting, body_id: id, position: 1 }));
  replaceRows(db, meetingBodies, db.prepare('SELECT * FROM meeting_bodies').all(), rows);
  return moved;
}

function bodyRow({ id, scope, organization, organizationReason, name, meetings }: Body): BodyRow {
  const names = new Set([name, ...byFrequency(meetings.flatMap(({ body }) => body ?? []))]);
  return {
    id,
    scope,
    organization_key: scope,
    organization,
    name,
    names: JSON.stringify([...names]),
    organization_reason: organizationReason,
  };
}
