// Invented minutes with listed attachments, and papers that lie beside them.
import type { Item, MinutesRecord } from '../../schemas/record.ts';
import { attachment, inventedRecord, item, person, type Said, section } from './invented.ts';

function atPath(path: string, said: Partial<Said>, title: string | null = null): MinutesRecord {
  const record = inventedRecord({ name: path, language: 'en', organization: 'Elm Park Trust', body: 'Board', ...said });
  const file = { ...record.file, name: path.split('/').at(-1) ?? path, path };
  return { ...record, file, closures: [], meeting: { ...record.meeting, title } };
}

/** An attachment whose name starts with `!` is closed. */
export const listing = (number: number, title: string, names: string[], more: Partial<Item> = {}): Item =>
  item(number, title, {
    number: String(number),
    sections: [section(`${title} was discussed.`)],
    attachments: names.map((name, at) =>
      attachment(`i${number}.a${at + 1}`, name.replace(/^!/, ''), { public: name.startsWith('!') ? false : null }),
    ),
    ...more,
  });

export const minutesAt = (path: string, date: string, items: Item[] = [], said: Partial<Said> = {}) =>
  atPath(path, { date, items, attendance: [person(1, 'Ada Finch'), person(2, 'Cora Reed')], ...said });

export const paperAt = (path: string, title: string | null = null, said: Partial<Said> = {}) =>
  atPath(path, { date: null, organization: null, body: null, more: { documentKind: 'other' }, ...said }, title);

export const agendaAt = (path: string, date: string | null, said: Partial<Said> = {}) =>
  paperAt(path, 'Agenda', { date, more: { documentKind: 'agenda' }, ...said });
