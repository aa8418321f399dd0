import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { readFileName } from '#catalogue/links/dates/file-names.ts';
import { search } from '#catalogue/search/search.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Meeting, MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, dumped, reading, rowsOf, testFolder, updated } from './archive.ts';
import { inventedRecord, inventedVersion, item, keep, section, sha256, storeOf } from './invented.ts';

function minutes(name: string, date: string | null, fields: Partial<Meeting> = {}, more: Partial<MinutesRecord> = {}) {
  const items = [item(1, 'Harbour wall', { sections: [section(`The wall was discussed, as ${name} says.`)] })];
  const record = inventedRecord({ name, date, language: 'en', items, more });
  return { ...record, meeting: { ...record.meeting, ...fields } };
}

const series = ['2019-01-08', '2019-02-05', '2019-03-05', '2019-04-02'].map((date) => minutes(`board-${date}`, date));
const datesSql = `SELECT name, date, date_source AS source, date_inferred AS inferred, date_warning AS warning
  FROM meetings JOIN documents USING (id) ORDER BY name`;

async function dated(record: MinutesRecord, others: readonly MinutesRecord[] = series) {
  return rowsOf(await catalogueOf(...others, record), datesSql).find(({ name }) => name === record.file.name);
}

describe('the date in a file name', () => {
  it.each([
    ['20240613-minutes.pdf', 'en', 'minutes', '2024-6-13'],
    ['Protokoll_24-06_13.06.2024.pdf', 'de', 'protokoll', '2024-6-13'],
    ['minutes-june-13th-2024.html', 'en', 'minutes', '2024-6-13'],
    ['pv-1er-aout-2024.docx', 'fr', 'pv', '2024-8-1'],
    ['acta 13 de junio de 2024.pdf', 'es', 'acta', '2024-6-13'],
    ['board_sep24.pdf', 'en', 'board', '2024-9'],
    ['minutes_2024_06.htm', 'en', 'minutes', '2024-6'],
    ['240600_møde.pdf', 'da', 'møde', '2024-6 2000-6-24'],
    ['2024\\board\\minutes 3.pdf', 'en', 'minutes', '2024'],
    ['ata3565.docx', 'pt', 'ata', ''],
  ])('%s', (name, language, pattern, dates) => {
    const { readings, ...read } = readFileName(name, language);
    const printed = readings.map(({ year, month, day }) => [year, month, day].filter(Boolean).join('-')).join(' ');
    expect([read.pattern, printed]).toEqual([pattern, dates]);
  });
});

describe('the date of a meeting', () => {
  it('takes a missing year from the file name, also in search', async () => {
    const record = minutes('190507-board', null, { title: 'Minutes, Tuesday 7 May' });
    const file = await catalogueOf(record);
    expect(rowsOf(file, datesSql)).toMatchObject([{ date: '2019-05-07', source: 'file name', inferred: 1 }]);
    expect(reading(file, (db) => search(db, 'wall', { from: '2019-05-01', to: '2019-05-31' }, 9).total)).toBe(1);
  });

  it.each([
    ['minutes', '2031-04-01', '2031-03-14'],
    ['minutes', '2030-04-01', null],
    ['minutes-14-03-31', '2030-04-01', '2031-03-14'],
    ['minutes-14-03-31', '2027-04-01', null],
  ])('of "14.3.31" in %s is known on %s as %s', async (name, today, date) => {
    vi.useFakeTimers({ toFake: ['Date'], now: new Date(today) });
    onTestFinished(() => void vi.useRealTimers());
    expect(await dated(minutes(name, null, { title: 'Minutes of 14.3.31' }), [])).toMatchObject({ date });
  });

  it('takes a missing year from the neighbouring files', async () => {
    const others = ['2018-11-06', '2018-12-04', null, '2019-02-05'].flatMap((date, i) =>
      date ? minutes(`no-${i}`, date) : [],
    );
    const record = minutes('no-2', null, { title: 'Minutes of 8 January' });
    expect(await dated(record, others)).toMatchObject({ date: '2019-01-08', source: 'series', inferred: 1 });
  });

  it('is that of the name only where the other names are dates of meetings', async () => {
    const record = minutes('board-2019-05-07', null);
    expect(await dated(record)).toMatchObject({ date: '2019-05-07', source: 'file name', inferred: 1 });
    const scans = ['1948-01-08', '1948-02-05'].map((date, i) => minutes(`board-2019-05-0${i + 1}`, date));
    expect(await dated(record, scans)).toMatchObject({ date: null, source: null });
  });

  it('is the one that later minutes approve', async () => {
    const later = [
      minutes('annual 2018', '2018-03-01', { previousMeeting: '2017-03-02' }),
      minutes('annual 2019', '2019-03-07'),
    ];
    expect(await dated(minutes('annual 2017', null), later)).toMatchObject({ date: '2017-03-02', source: 'series' });
  });

  it('is the printed one that the name supports', async () => {
    const record = minutes('board-2019-05-07', '2019-06-04', { title: '4 June 2019. Minutes of 7 May 2019' });
    expect(await dated(record)).toMatchObject({
      date: '2019-05-07',
      inferred: 0,
      warning: 'the document gives 2019-06-04',
    });
  });

  it('is the printed year that the name has, also without a series', async () => {
    const record = minutes('board-2019-05-07', '2018-05-07', { title: 'Minutes of 7 May 2018, 7 May 2019' });
    expect(await dated(record, [])).toMatchObject({ date: '2019-05-07', source: 'file name', inferred: 0 });
  });

  it('has its misprinted year corrected by the name and the weekday', async () => {
    const record = minutes('board-2020-01-07', '2019-01-07', { title: 'Tuesday 7 January 2019' });
    expect(await dated(record)).toMatchObject({ date: '2020-01-07', source: 'file name', inferred: 1 });
  });

  it('is not that of the minutes which it approves', async () => {
    const record = minutes('board-2019-05-07', '2019-04-02', { previousMeeting: '2019-04-02' });
    expect(await dated(record)).toMatchObject({ date: '2019-05-07', inferred: 1 });
  });

  it('stays, with a warning, if only the name differs', async () => {
    const warning = "the file's name gives another date";
    expect(await dated(minutes('board-2019-05-07', '2019-05-14'))).toMatchObject({ date: '2019-05-14', warning });
  });

  it.each<[Partial<Meeting>, string | null]>([
    [{}, 'it also prints that day with another year'],
    [{ previousMeeting: '2018-05-07' }, null],
  ])('that prints two years, with %o, has the warning %s', async (fields, warning) => {
    const record = minutes('board', '2019-05-07', { title: 'Minutes of 7 May 2019, 7 May 2018', ...fields });
    expect(await dated(record)).toMatchObject({ date: '2019-05-07', warning });
  });

  it.each([
    ['board_2023_01_final', '19 January 2023', "the file's name gives another date"],
    ['board', '19 January 2023', 'the page header gives another year'],
    ['board_2022_01', '19 January 2023', 'the page header gives another year'],
    ['board', 'Printed 3 February 2022', null],
  ])('of %s with the page header "%s" has the warning %s', async (name, header, warning) => {
    const record = minutes(name, '2022-01-19');
    const text = `The wall was discussed.\n\f${header}`;
    const store = await storeOf({ ...record, extraction: { ...record.extraction, textSha256: sha256(text) } });
    await store.putIfAbsent(keys.text(record.id, inventedVersion), Buffer.from(text));
    const file = path.join(testFolder(), 'catalogue.sqlite');
    await updated(store, file);
    expect(rowsOf(file, datesSql)).toMatchObject([{ date: '2022-01-19', warning }]);
  });

  it.each<[string, Partial<Meeting>, Partial<MinutesRecord>]>([
    ['metadata', {}, { supplied: { date: '2019-06-04' } }],
    ['correction', { typed: ['date'], confirmed: { date: 'correction' } }, {}],
  ])('stays if it comes from %s', async (source, fields, more) => {
    const record = minutes('board-2019-05-07', '2019-06-04', { title: 'Minutes of 7 May 2019', ...fields }, more);
    expect(await dated(record)).toMatchObject({ date: '2019-06-04', source, inferred: 0, warning: null });
  });

  it('lies in a supplied period', async () => {
    const record = minutes('board-2019-05-07', null, {}, { supplied: { date: '1950/1955' } });
    expect(await dated(record)).toMatchObject({ date: null });
  });
});

describe('the dates of an archive', () => {
  const archive = [
    ...series,
    minutes('board-2019-05-07', null),
    minutes('board-2019-06-04', null, { title: 'Minutes of 4 June' }),
    minutes('board-2020-01-07', '2019-01-07', { title: 'Tuesday 7 January 2019' }),
  ];

  it('do not depend on the order of import', async () => {
    const whole = dumped(await catalogueOf(...archive));
    const property = fc.property(fc.shuffledSubarray(archive, { minLength: archive.length }), async (records) => {
      const [store, file] = [await storeOf(), path.join(testFolder(), 'catalogue.sqlite')];
      for (const record of records) {
        await keep(store, record);
        await updated(store, file);
      }
      expect(dumped(file)).toEqual(whole);
    });
    await fc.assert(property, { seed: 1, numRuns: 4 });
  });

  it('are not changed by one more document with a wrong date', async () => {
    const sql = `SELECT name, date, preferred FROM meetings JOIN documents USING (id) WHERE name <> 'board-2019-07-02.pdf' ORDER BY name`;
    const before = rowsOf(await catalogueOf(...archive), sql);
    const anyDate = fc.constantFrom('1919-07-02', '2019-03-05', '2019-05-07', '2019-01-07', '2031-12-24');
    const property = fc.property(anyDate, anyDate, async (date, previousMeeting) => {
      const items = [item(1, 'Ferry', { sections: [section('New fares.')] }), item(2, 'Library roof')];
      const wrong = minutes('board-2019-07-02', date, { previousMeeting }, { items });
      expect(rowsOf(await catalogueOf(...archive, wrong), sql)).toEqual(before);
    });
    await fc.assert(property, { seed: 1, numRuns: 8 });
  });
});
