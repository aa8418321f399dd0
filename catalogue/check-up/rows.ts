// Typed rows for the queries of the check-up.
import type { DatabaseSync, SQLInputValue } from 'node:sqlite';
import { isMeeting } from '../tables/views.ts';
import type { Doubt } from './schema.ts';

export function rowsOf<Row>(db: DatabaseSync, sql: string, ...values: SQLInputValue[]): Row[] {
  return db.prepare(sql).all(...values) as Row[];
}

/** The meetings `m` that were held, with their documents `d`. Each counts once, whatever its versions and extracts. */
export const heldMeetings = `meetings m JOIN documents d ON d.id = m.id AND ${isMeeting('m')}`;

export type Document = Doubt['documents'][number];

export const documentOf = ({ id, name, date }: Document): Document => ({ id, name, date });
