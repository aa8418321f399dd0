// The monthly meetings of an invented club.
import type { Attendance, MinutesRecord } from '#schemas/record.ts';
import { rowsOf } from './archive.ts';
import { inventedRecord, person, type Said } from './invented.ts';

export type Listed = string | readonly [string, Partial<Attendance>];

export const board = ['Ada Finch', 'Boris Plum', 'Cora Reed', 'Dan Quill', 'Eve Marsh'];
export const strangers = ['Finn Oakes', 'Gwen Lowe', 'Hugo Stern', 'Ivy Brook', 'Jon Vale'];
export const surnames = board.map((name) => name.split(' ')[1] ?? '');
export const firstNames = board.map((name) => name.split(' ')[0] ?? '');

/** The tenth of the month, counted from January 2020. */
const dateOf = (month: number) => new Date(Date.UTC(2020, month, 10)).toISOString().slice(0, 10);

export function meeting(month: number, listed: readonly Listed[], more: Partial<Said> = {}): MinutesRecord {
  return inventedRecord({
    name: `minutes-${1000 + month}`,
    language: 'en',
    organization: 'Elm Rowing Club',
    body: 'Board',
    date: dateOf(month),
    attendance: listed.map((entry, at) =>
      typeof entry === 'string' ? person(at + 1, entry) : person(at + 1, ...entry),
    ),
    ...more,
  });
}

export const months = (from: number, count: number, listed: readonly Listed[], more: Partial<Said> = {}) =>
  Array.from({ length: count }, (_, at) => meeting(from + at, listed, more));

export const lines = (file: string, sql: string) =>
  rowsOf(file, sql).map((row) => Object.values(row).map(String).join(' | '));
