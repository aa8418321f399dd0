// What is new when the files of one meeting come in several deliveries.
import { DatabaseSync } from 'node:sqlite';
import { expect, it } from 'vitest';
import { latestImport, newsOf } from '#catalogue/news/news.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf } from './archive.ts';
import { decision, inventedRecord, item, person, section } from './invented.ts';

const decided = (at: number, number: number, title: string) =>
  item(at, title, {
    number: String(number),
    sections: [section(Array.from({ length: 40 }, (_, word) => `${title}x${word}`).join(' '))],
    decisions: [decision(at, 'Godkendt.')],
  });
const sewer = inventedRecord({ name: 'sewer', items: [decided(1, 2, 'Kloakering')] });
const harbour = inventedRecord({ name: 'harbour', items: [decided(1, 9, 'Havnen')] });
const items = [decided(1, 2, 'Kloakering'), decided(2, 9, 'Havnen'), decided(3, 10, 'Skolebus')];
const minutes = inventedRecord({ name: 'minutes', items, attendance: [person(1, 'Anna Holm')] });

async function newsAfter(old: MinutesRecord[], fresh: MinutesRecord) {
  using db = new DatabaseSync(await catalogueOf(...old, fresh));
  const arrive = db.prepare("INSERT INTO link_arrivals VALUES (?1, 'queue', ?1, ?1, ?2, ?2, ?2, NULL)");
  for (const { id } of [...old, fresh]) arrive.run(id, id === fresh.id ? '2024-05-01' : '2024-04-01');
  db.exec("UPDATE documents SET publication_answer = 'needs-approval'");
  const { meetings, papers, replaced, waiting } = newsOf(db, { since: '2024-05-01', limit: 9 }, []);
  return { meetings: meetings.total, papers, replaced: replaced.total, waiting: waiting.total };
}

it('reports whole minutes that follow their extracts, and a further extract', async () => {
  expect(await newsAfter([sewer, harbour], minutes)).toMatchObject({ meetings: 1, papers: 0, replaced: 0 });
  expect(await newsAfter([sewer], harbour)).toMatchObject({ meetings: 0, papers: 1, replaced: 0 });
});

it('counts an agenda that follows its minutes as new, and as waiting for approval', async () => {
  const agenda = inventedRecord({
    name: 'agenda',
    items: items.map((each) => ({ ...each, decisions: [] })),
    more: { documentKind: 'agenda' },
  });
  expect(await newsAfter([minutes], agenda)).toEqual({ meetings: 0, papers: 1, replaced: 0, waiting: 2 });
});

it('takes uploads that follow each other for one delivery, but no imports', async () => {
  using db = new DatabaseSync(await catalogueOf(sewer, harbour, minutes));
  const times = ['09:00', '10:00', '10:02'].map((time) => `2024-05-01T${time}:00.000Z`);
  const arrive = db.prepare("INSERT INTO link_arrivals VALUES (?1, 'queue', ?1, ?1, ?2, ?2, ?2, NULL)");
  for (const [at, { id }] of [sewer, harbour, minutes].entries()) arrive.run(id, times[at] ?? '');
  expect(latestImport(db)).toBe(times[1]);
  db.exec("UPDATE link_arrivals SET kind = 'import'");
  expect(latestImport(db)).toBe(times[2]);
});
