// Writes the bodies that changed, and links their meetings.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { replaceRows } from '#catalogue/inserts.ts';
import { type BodyRow, bodies as bodiesTable, type MeetingBodyRow, meetingBodies } from '#catalogue/tables/meetings.ts';
import { isHeld } from '#catalogue/tables/views.ts';
import { byFrequency } from '../frequency.ts';
import type { Signature } from '../signature.ts';
import { jointReason } from './joint.ts';
import type { Body, Recall, Resolution } from './resolution.ts';

/** The `scope`, `body_id` and `date` that a meeting has or had. Links there must be recomputed. */
export type Placement = Readonly<Record<string, SQLOutputValue>>;

/** Where a meeting is filed. Its `bodies` begin with its own. */
interface Place {
  readonly id: string;
  readonly scope: string | null;
  readonly bodies: readonly string[];
  readonly reason: string;
  readonly number: number | null;
  readonly currency: string | null;
}

/** Returns the old and new placement of each meeting that is new or has moved. */
export function writeBodies(db: DatabaseSync, resolution: Resolution, recall: Recall): Placement[] {
  const { meetings, bodies, scopes, reasons, answers, joint } = withoutBodiesOfPapers(db, resolution);
  const bodyOf = new Map(bodies.flatMap((body) => body.meetings.map(({ id }) => [id, body] as const)));
  const scopeOf = ({ id }: Signature): string | null => bodyOf.get(id)?.scope ?? scopes.get(id) ?? null;
  const placeOf = (meeting: Signature): Place => {
    const { id } = meeting;
    const body = bodyOf.get(id);
    const { number = null, currency = null } = answers.get(id) ?? {};
    const others = joint.get(id)?.flatMap((other) => bodyOf.get(other.id)?.id ?? []);
    return {
      id,
      scope: scopeOf(meeting),
      bodies: body === undefined ? [] : others ? [...new Set([body.id, ...others])] : [body.id],
      reason: body === undefined ? 'no body is named' : (reasons.get(id) ?? 'its name'),
      number,
      currency,
    };
  };
  const moved: Placement[][] = [];
  for (const own of Map.groupBy(meetings, scopeOf).values()) {
    const places = own.map(placeOf);
    // An organization whose meetings keep their places is not read.
    recall(own, places, () => moved.push(writePlaces(db, places)));
  }
  replaceRows(
    db,
    bodiesTable,
    db.prepare('SELECT * FROM bodies').all(),
    bodies.map((body) => bodyRow(body, joint)),
  );
  return moved.flat();
}

function writePlaces(db: DatabaseSync, places: readonly Place[]): Placement[] {
  const ids = JSON.stringify(places.map(({ id }) => id));
  const rowsOf = (sql: string) => db.prepare(`${sql} IN (SELECT value FROM json_each(?))`).all(ids);
  const links = rowsOf('SELECT * FROM meeting_bodies WHERE meeting');
  const linksOf = Map.groupBy(
    links.toSorted((one, other) => Number(one.position) - Number(other.position)),
    ({ meeting }) => meeting,
  );
  const meetings = rowsOf(
    `SELECT id, scope, body_id, body_reason, date, answer, default_currency
      FROM meetings JOIN link_signatures ON meeting = id WHERE id`,
  );
  const rowOf = new Map(meetings.map((row) => [row.id, row]));
  const update = db.prepare('UPDATE meetings SET scope = ?, body_id = ?, body_reason = ? WHERE id = ?');
  const answer = db.prepare('UPDATE link_signatures SET answer = ?, default_currency = ? WHERE meeting = ?');
  const moved: Placement[] = [];
  for (const { id, scope, bodies, reason, number, currency } of places) {
    const [old = {}, body = null] = [rowOf.get(id), bodies[0]];
    const hasMoved = old.body_reason === null || old.scope !== scope || old.body_id !== body;
    if (hasMoved || old.body_reason !== reason) update.run(scope, body, reason, id);
    const hasNewAnswer = old.answer !== number || old.default_currency !== currency;
    if (hasNewAnswer) answer.run(number, currency, id);
    const further = (linksOf.get(id) ?? []).flatMap((row) => (row.position === 1 ? [] : String(row.body_id)));
    const hasOtherBodies =
      further.join() !== bodies.slice(1).join() || (old.body_reason === jointReason) !== (reason === jointReason);
    if (hasMoved || hasNewAnswer || hasOtherBodies) moved.push(old, { ...old, scope, body_id: body });
  }
  const rows = places.flatMap(({ id: meeting, bodies }) =>
    bodies.map((id, at): MeetingBodyRow => ({ id: `${meeting}.b${at + 1}`, meeting, body_id: id, position: at + 1 })),
  );
  replaceRows(db, meetingBodies, links, rows);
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
