// The queries behind the lists of the review app.
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { caseById, findCases } from '#catalogue/browse/cases.ts';
import { documentsQuery, listDocumentPage } from '#catalogue/browse/documents.ts';
import { facetsOf } from '#catalogue/browse/facets.ts';
import { overviewOf } from '#catalogue/browse/overview.ts';
import { listPeople, peopleQuery } from '#catalogue/browse/people.ts';
import { personById } from '#catalogue/browse/person.ts';
import { resultsOf, resultsQuery } from '#catalogue/browse/results.ts';
import { openForReading, openForWriting } from '#catalogue/database.ts';
import { followRunLogs, scanStore } from '#catalogue/live/detection.ts';
import { readSnapshot } from '#catalogue/live/snapshot.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { doneEvent } from '#pipeline/jobs/workers/batch.ts';
import { failedWith } from '#pipeline/jobs/workers/result.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openRunLog } from '#pipeline/store/records/run-log.ts';
import { dumped, linkedRecords, testFolder } from './archive.ts';
import {
  ballot,
  decision,
  inventedRecord,
  inventedVersion,
  item,
  keep,
  on,
  person,
  storeOf,
  vote,
} from './invented.ts';

const undated = inventedRecord({ name: 'undated 100%', body: null, date: null });
const sameDay = inventedRecord({
  name: 'same day',
  body: 'Økonomiudvalget',
  attendance: [person(1, 'Åse Krog')],
  items: [
    item(1, 'Havnen', {
      decisions: [decision(1, 'Godkendt.'), decision(1, 'Molen forlænges.', { id: 'i1.d2', evidence: on(4, 50, 66) })],
      votes: [vote(1, [ballot('Åse Krog', 'p1', 'no')])],
    }),
  ],
});

async function built() {
  const options = {
    store: await storeOf(...linkedRecords, undated, sameDay),
    file: path.join(testFolder(), 'c.sqlite'),
  };
  await updateCatalogue(options);
  return options;
}
const opened = async () => openForReading((await built()).file);

describe('the document list', () => {
  it.each(['newest', 'oldest'])('pages through equal and missing dates, %s first', async (order) => {
    using db = await opened();
    const dates = [];
    let cursor: string | undefined;
    do {
      const page = listDocumentPage(db, documentsQuery.parse({ order, cursor, limit: 1 }));
      dates.push(...page.documents.map(({ date }) => date));
      cursor = page.next ?? undefined;
    } while (cursor);
    const oldestFirst = [null, '2024-02-01', '2024-03-04', '2024-03-04', '2024-03-20', '2024-04-08'];
    expect(dates).toEqual(order === 'oldest' ? oldestFirst : oldestFirst.toReversed());
  });

  it('pages a text filter, and finds the resolved name of a body', async () => {
    using db = await opened();
    const list = (query: object) => listDocumentPage(db, documentsQuery.parse(query));
    const { next: cursor } = list({ limit: 2 });
    expect(list({ q: '.PDF', cursor })).toEqual(list({ cursor }));
    for (const { id: body, name } of overviewOf(db, false).bodies)
      expect(list({ q: name ?? '', body })).toEqual(list({ body }));
  });

  it('filters by typed words, and by each cell of the chart', async () => {
    using db = await opened();
    const ids = (query: object) => listDocumentPage(db, documentsQuery.parse(query)).documents.map(({ id }) => id);
    expect(ids({ q: '2024-03  økonomi' })).toEqual([sameDay.id]);
    expect(ids({ q: '%' })).toEqual([undated.id]);
    expect(ids({ review: 'reviewed' })).toEqual([]);
    const { bodies } = overviewOf(db, false);
    expect(bodies.map(({ meetings }) => meetings)).toEqual([2, 1, 1, 1, 1]);
    for (const { id, years } of bodies)
      for (const [year, count] of Object.entries(years)) expect(ids({ body: id, year })).toHaveLength(count);
  });
});

describe('search', () => {
  it.each(['', 'cykelsti'])('for "%s" gives as many results as each facet says', async (q) => {
    using db = await opened();
    const facets = facetsOf(db, { q });
    const results = (query: object) => resultsOf(db, resultsQuery.parse({ q, ...query })).results;
    expect(results({})).toHaveLength(facets.total);
    expect([...results({ limit: 2 }), ...results({ cursor: 2 })]).toEqual(results({}));
    for (const name of ['body', 'year', 'outcome', 'keyword'] as const) {
      expect(facets[name]).not.toEqual([]);
      for (const { value, count } of facets[name]) expect(results({ [name]: value }), value).toHaveLength(count);
    }
  });

  it('points at the passage that matched', async () => {
    using db = await opened();
    const snippet = (q: string) => resultsOf(db, resultsQuery.parse({ q })).results[0]?.snippet;
    expect(snippet('molen')).toMatchObject({ fact: '/items/0/decisions/1', page: 4, start: 50, highlights: [[0, 5]] });
    expect(snippet('etableres')).toMatchObject({ fact: '/items/0/sections/0' });
    expect(snippet('havnen')).toMatchObject({ text: 'Godkendt.', highlights: [] });
  });

  it('leads to the votes of a person and the timeline of a case', async () => {
    using db = await opened();
    expect(personById(db, listPeople(db, peopleQuery.parse({ q: 'åse' })).people[0]?.id ?? '')).toMatchObject({
      meetings: [{ document: sameDay.id, fact: '/attendance/0' }],
      ballots: [{ fact: '/items/0/votes/0', option: 'no' }],
    });
    const found = findCases(db, { number: '05.04.00-P20-3-23' }).cases.find(({ title }) => /cykelsti/i.test(title));
    expect(caseById(db, found?.id ?? '')?.steps.map(({ body }) => body)).toEqual([
      'Byrådet',
      'Teknisk Udvalg',
      'Byrådet',
    ]);
    expect([personById(db, 'Åse'), caseById(db, 'unknown')]).toEqual([null, null]);
  });
});

describe('live updates', () => {
  it('of single documents give the same catalogue as a rebuild', async () => {
    const { store, file } = await built();
    const added = inventedRecord({ name: 'added', date: '2025-01-06' });
    await keep(store, added);
    for (const key of [keys.original(sameDay.id), keys.record(sameDay.id, inventedVersion)]) await store.delete(key);
    expect(await scanStore(store, file)).toEqual([added.id, sameDay.id]);
    expect(await updateCatalogue({ store, file, only: [added.id] })).toMatchObject({ added: 1, removed: 0 });
    expect(await updateCatalogue({ store, file, only: [sameDay.id] })).toMatchObject({ added: 0, removed: 1 });
    const updated = dumped(file);
    await updateCatalogue({ store, file, rebuild: true, only: [added.id] });
    expect(dumped(file)).toEqual(updated);
  });

  it('find each document of a running import once', async () => {
    const store = await storeOf();
    const [poll, log] = [await followRunLogs(store), openRunLog(store)];
    for (const { file } of [undated, sameDay]) {
      log.write(doneEvent(file, inventedVersion, failedWith({ code: 'encrypted', message: '', stage: 'read' })));
      await log.flush();
      expect(await poll()).toEqual([file.sha256]);
    }
    expect(await poll()).toEqual([]);
  });

  it('let readers wait for a lock without blocking, and never pass the full catalogue as public', async () => {
    const { file } = await built();
    using writer = openForWriting(file);
    writer.exec('BEGIN EXCLUSIVE');
    setImmediate(() => writer.exec('COMMIT'));
    expect(await readSnapshot(file, false, (db) => overviewOf(db, false).documents)).toEqual({ result: 6 });
    expect(await readSnapshot(file, true, () => 'read')).toBeNull();
  });
});
