// Writes the bodies that changed, and links their meetings.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { replaceRows } from '#catalogue/inserts.ts';
import { type BodyRow, bodies as bodiesTable, type MeetingBodyRow, meetingBodies } from '#catalogue/tables/meetings.ts';
import { isHeld } from '#catalogue/tables/views.ts';
import { byFrequency } from '../frequency.ts';
import type { Signature } from '../signature.ts';
import { jointReason } from './joint.ts';
import type { Body, Resolution } from './resolution.ts';

/** The `scope`, `body_id` and `date` that a meeting has or had. Links there must be recomputed. */
export type Placement = Readonly<Record<string, SQLOutputValue>>;

/** Returns the old and new placement of each meeting that is new or has moved. */
export function writeBodies(db: DatabaseSync, resolution: Resolution): Placement[] {
  const { bodies, scopes, reasons, answers, joint } = withoutBodiesOfPapers(db, resolution);
  const bodyOf = new Map(bodies.flatMap((body) => body.meetings.map(({ id }) => [id, body] as const)));
  const update = db.prepare('UPDATE meetings SET scope = ?, body_id = ?, body_reason = ? WHERE id = ?');
  const rows = new Map(Array.from(bodyOf.keys(), (id) => [id, bodyRowsOf(id, joint.get(id) ?? [], bodyOf)]));
  const further = Map.groupBy(
    db.prepare('SELECT meeting, body_id FROM meeting_bodies WHERE position > 1 ORDER BY position').all(),
    ({ meeting }) => meeting,
  );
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
    const [before = [], now = []] = [further.get(id), rows.get(id)?.slice(1)].map((own) =>
      own?.map((row) => row.body_id),
    );
    const hasOtherBodies =
      before.join() !== now.join() || (old.body_reason === jointReason) !== (reason === jointReason);
    if (hasMoved || hasNewAnswer || hasOtherBodies) moved.push(old, placed);
  }
  replaceRows(
    db,
    bodiesTable,
    db.prepare('SELECT * FROM bodies').all(),
    bodies.map((body) => bodyRow(body, joint)),
  );
  replaceRows(db, meetingBodies, db.prepare('SELECT * FROM meeting_bodies').all(), [...rows.values()].flat());
  return moved;
}

/** A paper belongs to a body that minutes show, but makes none. It keeps its organization. */
function withoutBodiesOfPapers(db: DatabaseSync, resolution: Resolution): Resolution {
  const rows = db.prepare(`SELECT id FROM documents d WHERE NOT ${isHeld('d')}`).all();
  const papers = new Set(rows.map(({ id }) => id));
  const { met = [], unmet = [] } = Object.groupBy(resolution.bodies, ({ meetings }) =>
    meetings.every(({ id }) => papers.has(id)) ? 'unmet' : 'met',
  );
  const scopes = unmet.flatMap(({ meetings, scope }) => meetings.map(({ id }) => [id, scope] as const));
  return { ...resolution, bodies: met, scopes: new Map([...resolution.scopes, ...scopes]) };
}

function bodyRowsOf(
  meeting: string,
  others: readonly Signature[],
  bodyOf: ReadonlyMap<string, Body>,
): MeetingBodyRow[] {
  const own = new Set([meeting, ...others.map(({ id }) => id)].flatMap((id) => bodyOf.get(id) ?? []));
  return Array.from(own, ({ id }, at) => ({ id: `${meeting}.b${at + 1}`, meeting, body_id: id, position: at + 1 }));
}

/** The heading of a joint meeting is no spelling of any of its bodies. */
function bodyRow(body: Body, joint: Resolution['joint']): BodyRow {
  const { id, scope, organization, organizationReason, name, isNameGiven, meetings } = body;
  const spellings = meetings.flatMap((meeting) => (joint.has(meeting.id) ? [] : (meeting.body ?? [])));
  const names = new Set([name, ...byFrequency(spellings)]);
  return {
    id,
    scope,
    organization_key: scope,
    organization,
    name,
    names: JSON.stringify([...names]),
    organization_reason: organizationReason,
    name_given: isNameGiven ? 1 : 0,
  };
}
