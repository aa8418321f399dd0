import { afterAll, describe, expect, it } from 'vitest';
import { meetingEnd, meetingStart } from '#exports/date-time.ts';
import { popoloDocument } from '#exports/popolo/document.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { agendaAt, march, minutesAt } from '../catalogue/papers.ts';
import { exported, removeFolders } from './exporting.ts';
import { inventedRecord, item, storeOf } from './invented.ts';

afterAll(removeFolders);

const first = inventedRecord('first');
const { meeting } = first;

describe('date-times', () => {
  it.each([
    ['2024-01-15', '18:00', 'Europe/Copenhagen', '2024-01-15T18:00:00+01:00'],
    ['2024-07-15', null, 'Europe/Copenhagen', '2024-07-15T00:00:00+02:00'],
    ['2024-03-31', '01:30', 'Europe/Copenhagen', '2024-03-31T01:30:00+01:00'],
    ['2024-03-10', '04:00', 'America/New_York', '2024-03-10T04:00:00-04:00'],
    ['1900-01-15', '18:00', 'Europe/Helsinki', '1900-01-15T18:00:00+01:39'],
    ['2024-01-15', '25:70', undefined, '2024-01-15T00:00:00'],
    ['2024-02-30', '18:00', undefined, null],
  ])('%s %s in %s is %s', (date, startTime, zone, expected) => {
    expect(meetingStart({ ...meeting, date, startTime }, zone)).toBe(expected);
  });

  it('end a meeting after midnight on the next day', () => {
    expect(meetingEnd({ ...meeting, endTime: '00:30' })).toBe('2024-03-06T00:30:00');
  });

  it('are used for Popolo motions and vote events', () => {
    const { motions, vote_events } = popoloDocument(first, 'Europe/Copenhagen');
    const times = [...motions.map(({ date }) => date), ...vote_events.map(({ start_date }) => start_date)];
    expect(times).toEqual(Array(3).fill('2024-03-05T18:00:00+01:00'));
  });
});

describe('OParl', async () => {
  const items = [item('i1', 'Open'), item('i2', 'Closed', { public: false }), item('i3', 'Also open')];
  const second = inventedRecord('second', { meeting: { ...meeting, organization: 'VESTERÅ' }, items });
  const other = inventedRecord('other', { meeting: { ...meeting, organization: 'Østerå' }, items: [] });
  const store = await storeOf([first, second, other]);
  for (const time of ['2025-02-01T09:00:00.123Z', '2025-01-01T08:00:00.000Z']) {
    const event = { event: 'taken', time, id: first.id, name: 'a.pdf', path: 'a.pdf', size: 1, duplicateOf: null };
    await store.append(keys.run('import'), Buffer.from(`${JSON.stringify(event)}\n`));
  }
  const { text } = await exported(store, 'oparl', { onlyPublic: true });
  const fileOf = ({ id }: { id: string }) => text(`${id.slice(0, 2)}/${id}.json`);
  const listAt = (url: string) => JSON.parse(text(url.replace('https://example.org/oparl/', ''))).data;

  it('has one Body per organisation, which links to its four lists', () => {
    const [{ body }, same, different] = [first, second, other].map((record) => JSON.parse(fileOf(record)));
    expect(listAt('lists/body')).toHaveLength(2);
    expect(same.body.id).toBe(body.id);
    expect(body.legislativeTerm).toEqual([]);
    expect(['organization', 'person', 'meeting', 'paper'].map((list) => listAt(body[list]).length)).toEqual([
      4, 10, 2, 4,
    ]);
    expect(listAt(different.body.paper)).toEqual([]);
  });

  it('points to the public PDF, and not to the original', () => {
    const { fileName, size, accessUrl } = JSON.parse(fileOf(second)).meeting.resultsProtocol;
    const address = `https://example.org/oparl/file/${second.id.slice(0, 2)}/${second.id}.pdf`;
    expect([fileName, size, accessUrl]).toEqual([`${second.id}.pdf`, undefined, address]);
  });

  it('moves modified when a meeting gains a paper', async () => {
    const [minutes, agenda] = [minutesAt('m.pdf', march), agendaAt('a.pdf', march)];
    const own = await storeOf([minutes, agenda]);
    for (const [{ id }, month] of [
      [minutes, 4],
      [agenda, 5],
    ] as const) {
      const event = { event: 'taken', time: `2025-0${month}-01T09:00:00.000Z`, id, name: 'a', path: 'a', size: 1 };
      await own.append(keys.run('import'), Buffer.from(`${JSON.stringify({ ...event, duplicateOf: null })}\n`));
    }
    const written = (await exported(own, 'oparl')).text(`${minutes.id.slice(0, 2)}/${minutes.id}.json`);
    expect(JSON.parse(written).meeting).toMatchObject({
      created: '2025-04-01T09:00:00+00:00',
      modified: '2025-05-01T09:00:00+00:00',
    });
  });

  it('gives every object created and modified', () => {
    const types = new Set<string>();
    JSON.parse(fileOf(first), (_name, value) => {
      if (!value.type) return value;
      types.add(value.type);
      expect(value).toMatchObject({ created: '2025-01-01T08:00:00+00:00', modified: '2025-02-01T09:00:00+00:00' });
      return value;
    });
    expect(types.size).toBe(10);
  });

  it('numbers the exported items from 0, and keeps local time', () => {
    expect(JSON.parse(fileOf(second)).meeting).toMatchObject({
      start: '2024-03-05T18:00:00+01:00',
      agendaItem: [{ order: 0 }, { order: 1 }],
    });
  });
});
