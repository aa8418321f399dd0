// Invented minutes with listed attachments, and papers that lie beside them.
import type { Item, MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, rowsOf } from './archive.ts';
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

export const linksIn = (file: string) =>
  rowsOf(
    file,
    `SELECT p.path || ' > ' || m.path || substr(coalesce(attachment, item, meeting), 65) AS link
      FROM paper_links JOIN documents p ON p.id = paper JOIN documents m ON m.id = meeting ORDER BY 1`,
  ).map(({ link }) => link);
export const links = async (...records: MinutesRecord[]) => linksIn(await catalogueOf(...records));

export const [march, april] = ['2024-03-12', '2024-04-09'];
export const lists = (path: string, date: string, ...names: string[]) =>
  minutesAt(path, date, [listing(1, path, names)]);
