import { describe, expect, it } from 'vitest';
import { documentsNamed } from '#catalogue/lookup.ts';
import { search } from '#catalogue/search/search.ts';
import { statisticsOf } from '#catalogue/statistics.ts';
import { otherVersions } from '#catalogue/versions/other-versions.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, reading, rowsOf } from './archive.ts';
import { decision, inventedRecord, item, person, type Said, section } from './invented.ts';

const prose = (seed: string) => Array.from({ length: 40 }, (_, at) => `${seed}${at}`).join(' ');
const itemsWith = (text: (title: string) => string) =>
  ['Kloakering', 'Skolebus', 'Havnen'].map((title, at) =>
    item(at + 1, title, {
      caseNumber: `24/${at}`,
      sections: [section(text(title))],
      decisions: [decision(at + 1, 'Godkendt.')],
    }),
  );
const items = itemsWith(prose);
const minutes = (name: string, more: Partial<MinutesRecord> = {}, said: Partial<Said> = {}) =>
  inventedRecord({ name, items, attendance: [person(1, 'Anna Holm', { status: 'present' })], more, ...said });
const { extraction, meeting } = minutes('any');
const extract = (name: string, title: string, said: Partial<Said> = {}) =>
  minutes(name, { items: [item(1, title, { number: null, sections: [section(prose('standard'))] })] }, said);

async function counted(...records: MinutesRecord[]) {
  const sql = `SELECT group_concat(name, ' ' ORDER BY name) AS names FROM meeting_documents WHERE preferred GROUP BY meeting_key ORDER BY 1`;
  return rowsOf(await catalogueOf(...records), sql).map(({ names }) => String(names).replaceAll('.pdf', ''));
}

describe('versions of a meeting', () => {
  it('are found from any of them, and by path', async () => {
    const records = ['a', 'b', 'c'].map((name) =>
      minutes(name, { file: { ...minutes(name).file, path: `1974/${name}/x.pdf` } }),
    );
    const ids = records.map(({ id }) => id);
    reading(await catalogueOf(...records), (db) => {
      for (const own of ids)
        expect(otherVersions(db, [own]).map(({ id }) => id)).toEqual(ids.filter((id) => id !== own));
      expect(otherVersions(db, ids)).toEqual([]);
      expect(documentsNamed(db, 'b\\x.pdf')).toEqual([{ id: ids[1] }]);
    });
  });

  it('include a copy whose titles are cut short', async () => {
    const titled = (ending: string) => items.map((each) => ({ ...each, title: `${each.title} ved${ending}` }));
    const whole = minutes('a', { approvalStatus: 'approved', items: titled(' den gamle mølle') });
    expect(await counted(whole, minutes('b', { items: titled('').slice(0, 2) }))).toEqual(['a']);
  });

  it('count once in search, statistics and views', async () => {
    const approved = minutes('approved', { approvalStatus: 'approved' });
    const file = await catalogueOf(minutes('draft', { approvalStatus: 'draft' }), approved, minutes('resaved'));
    reading(file, (db) => {
      expect(search(db, 'skolebus', {}, 9).hits.map(({ document }) => document)).toEqual([approved.id]);
      expect(search(db, 'skolebus', { allVersions: true }, 9).total).toBe(3);
      expect(statisticsOf(db)).toMatchObject({
        rows: { documents: 3, meetings: 1, items: 3, decisions: 3, attendance: 1 },
        superseded: 2,
        years: [{ count: 1 }],
        outcomes: [{ count: 3 }],
        bodies: [{ meetings: 1, decisions: 3 }],
      });
    });
    for (const view of ['decisions_with_meeting', 'case_threads'])
      expect(rowsOf(file, `SELECT * FROM ${view}`)).toHaveLength(3);
    for (const view of ['attendance_rate', 'body_years'])
      expect(rowsOf(file, `SELECT meetings FROM ${view}`)).toEqual([{ meetings: 1 }]);
  });

  it.each<[string, Partial<MinutesRecord>]>([
    [
      'a scan',
      {
        extraction: { ...extraction, coverage: { ...extraction.coverage, ocrPages: 4 } },
        items: itemsWith((title) => prose(title).replaceAll('5', 'S')),
      },
    ],
    [
      'a rewritten draft',
      { approvalStatus: 'draft', items: itemsWith((title) => prose(title).replaceAll(/\D[12]\d/g, 'x$&')) },
    ],
    ['an approved extract', { approvalStatus: 'approved', items: items.slice(1, 2) }],
    ['the agenda', { documentKind: 'agenda', items: itemsWith(() => '') }],
  ])('prefer the minutes to %s', async (name, more) => {
    expect(await counted(minutes(name, more), minutes('minutes'))).toEqual(['minutes']);
  });

  it('include an identical undated copy', async () => {
    expect(await counted(minutes('a', {}, { date: null }), minutes('b', {}, { date: null }))).toHaveLength(1);
  });

  it.each(['Klithede Kommune', null])(
    'do not include extracts of other items (organization: %s)',
    async (organization) => {
      const extracts = [
        extract('a', 'Salg af grunden Elmevej 4', { organization }),
        extract('b', 'Salg af grunden Elmevej 6', { organization }),
      ];
      expect(await counted(...extracts)).toEqual(['a b']);
    },
  );

  it('do not include the closed text of an item that the open minutes only name', async () => {
    expect(await counted(minutes('open'), extract('closed', 'Havnen'))).toEqual(['closed open']);
  });

  it.each<[string, MinutesRecord]>([
    ['day', minutes('b', {}, { date: '2025-03-04' })],
    ['body', minutes('b', {}, { body: 'Økonomiudvalget' })],
    ['organization', minutes('b', {}, { organization: 'Havby Kommune' })],
    ['time', minutes('b', { meeting: { ...meeting, startTime: '19:00' }, items: items.slice(0, 2) })],
    ['text', minutes('b', { items: itemsWith((title) => prose(`ny${title}`)) })],
  ])('do not include minutes with another %s', async (_, other) => {
    expect(await counted(minutes('a', { meeting: { ...meeting, startTime: '10:00' } }), other)).toEqual(['a', 'b']);
  });
});

describe('two sets of minutes with the same standing items', () => {
  const standing = ['Velkomst', 'Økonomi', 'Eventuelt'];
  const monthly = (name: string, date: string, business: (at: number) => string, said: Partial<Said> = {}) =>
    minutes(
      name,
      {
        items: standing.map((title, at) =>
          item(at + 1, title, { sections: [section(`${prose(title)} ${business(at)}`)] }),
        ),
      },
      { date, ...said },
    );
  const matters = (seed: string) => (at: number) => prose(`${seed}${'abc'[at]}`).split(' ').slice(0, 12).join(' ');
  const others = ['01', '02', '04'].map((month) => monthly(month, `2024-${month}-04`, matters(`m${month}`)));
  const march = monthly('march', '2024-03-04', matters('march'));

  it('both count, with a warning, if one is misdated', async () => {
    const file = await catalogueOf(...others, march, monthly('may', '2024-03-04', matters('may')));
    expect(rowsOf(file, 'SELECT meetings FROM body_years')).toEqual([{ meetings: 5 }]);
    const warned =
      'SELECT o.date FROM meetings m JOIN meetings o ON o.id = m.same_day_as WHERE m.version_warning NOT NULL';
    expect(rowsOf(file, warned)).toEqual([{ date: '2024-03-04' }]);
  });

  it('both count if only their figures differ', async () => {
    const bills = (sum: number) => (at: number) => `${sum + at},50 kr. og ${2 * sum + at},25 kr.`;
    const records = [monthly('a', '2024-03-04', bills(410)), monthly('b', '2024-03-04', bills(730))];
    expect(await counted(...records)).toEqual(['a', 'b']);
  });

  it('count without a warning if they are two sittings', async () => {
    const sitting = (name: string, startTime: string) => {
      const record = monthly(name, '2024-03-04', matters(name));
      return { ...record, meeting: { ...record.meeting, startTime } };
    };
    const file = await catalogueOf(...others, sitting('first', '17:00'), sitting('second', '19:30'));
    const sql = 'SELECT count(DISTINCT meeting_key) AS meetings, count(version_warning) AS warnings FROM meetings';
    expect(rowsOf(file, sql)).toEqual([{ meetings: 5, warnings: 0 }]);
  });

  it.each(['Kulturudvalget', null])(
    'are versions if their business is the same, although one names %s',
    async (body) => {
      const copy = monthly('copy', '2024-03-04', matters('march'), { body });
      expect(await counted(...others, march, copy)).toHaveLength(4);
    },
  );
});
