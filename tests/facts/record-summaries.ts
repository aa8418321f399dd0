// Parts of a record as short strings, which the tables of expected facts compare.
import type { Attachment, MinutesRecord } from '#schemas/record.ts';

type Part<Key extends keyof MinutesRecord> = Pick<MinutesRecord, Key>;

export const list = (entries: readonly unknown[]): string => entries.join('; ');
export const words = (...parts: unknown[]): string => parts.filter((part) => part || part === 0).join(' ');

export function nameOf({ attendance }: Part<'attendance'>, id: string | null): string | undefined {
  return attendance.find((person) => person.id === id)?.name;
}

/** `Bo Ek excused; Ida Lund present substitute for Bo Ek`, sorted. The role `member` is left out. */
export function people(record: Part<'attendance'>): string {
  const entries = record.attendance.map(({ name, status, role, substituteFor }) =>
    words(name, status, role !== 'member' && role, substituteFor && `for ${nameOf(record, substituteFor)}`),
  );
  return list(entries.sort());
}

export const names = ({ attendance }: Part<'attendance'>): string => list(attendance.map(({ name }) => name));

/** `1 Harbour; > a Lights`, where `>` marks a sub-item. */
export function outline({ items }: Part<'items'>): string {
  return list(items.map(({ level, number, title }) => words('>'.repeat(level - 1), number, title)));
}

/** The texts of each item's decisions, or `-`. */
export function decisionTexts({ items }: Part<'items'>): string {
  return list(items.map(({ decisions }) => decisions.map(({ text }) => text).join(' + ') || '-'));
}

/** `1: Map; document: Agenda`: each attachment after the number of its item. */
export function attachments(record: Part<'items' | 'attachments'>): string {
  const named = (owner: string, found: readonly Attachment[]) => found.map(({ name }) => `${owner}: ${name}`);
  return list([
    ...record.items.flatMap((item) => named(item.number ?? item.title, item.attachments)),
    ...named('document', record.attachments),
  ]);
}

/** The values of some fields, with `-` for null. */
export function fields<Entry>(entry: Entry, keys: readonly (keyof Entry)[]): string {
  return keys.map((key) => entry[key] ?? '-').join(' | ');
}

/** As `people`, without roles. */
export function statuses({ attendance }: Part<'attendance'>): string {
  return list(attendance.map(({ name, status }) => `${name} ${status}`).sort());
}

export const mainItems = ({ items }: Part<'items'>): string =>
  outline({ items: items.filter(({ level }) => level === 1) });
