// Following a matter from meeting to meeting, and counting its money once.
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { listOpenMatters, openMattersQuery } from '#catalogue/browse/open-matters.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Amount, Decision, Item, MinutesRecord, Outcome } from '#schemas/record.ts';
import { catalogueOf, dumped, reading, rowsOf, testFolder, updated } from './archive.ts';
import { decision, inventedRecord, inventedVersion, item, keep, on, section, storeOf } from './invented.ts';

const [council, committee, finance] = ['Byrådet', 'Teknisk Udvalg', 'Økonomiudvalget'];

const meeting = (body: string, date: string, ...items: Item[]): MinutesRecord =>
  inventedRecord({ name: `${body} ${date}`, body, date, items });

const matter = (title: string, outcome: Outcome, more: Partial<Item> = {}, text = 'Besluttet.'): Item =>
  item(1, title, { decisions: [decision(1, text, { outcome })], ...more });

const openTitles = (file: string): unknown[] =>
  rowsOf(file, 'SELECT title FROM open_matters ORDER BY date').map(({ title }) => title);

describe('a postponed matter', () => {
  it.each([
    ['Salg af grund på Mosevej', 'Salg af grunden på Mosevej', true],
    ['Legeplads', 'Legeplads (genoptaget)', true],
    ['Ny skole i Havby', 'Ny skole i Havby - tidsplan', true],
    ['Salg af grund på Mosevej', 'Salg af grund på Engvej', false],
    ['Lokalplan 112 for havnen', 'Lokalplan 113 for havnen', false],
    ['Renovering af hal A', 'Renovering af hal B', false],
    ['Valg af formand', 'Valg af bestyrelse', false],
    ['Tilskud', 'Tilskud til teater og musik', false],
  ])('titled %s comes back as %s: %s', async (title, later, isSame) => {
    const file = await catalogueOf(
      meeting(council, '2023-01-10', matter(title, 'postponed')),
      meeting(council, '2023-02-10', matter(later, 'adopted')),
    );
    expect(openTitles(file)).toEqual(isSame ? [] : [title]);
    expect(rowsOf(file, 'SELECT status FROM case_threads')).toEqual(
      isSame ? [{ status: 'pending' }, { status: 'decided' }] : [],
    );
  });

  it.each([
    ['by its case number, whatever the title and body', committee, '2029-02-10', 'Ny bro', '23/1', true],
    ['not under another case number', council, '2023-02-10', 'Havnebroen', '23/2', false],
    ['not by title in another body', committee, '2023-02-10', 'Havnebroen', null, false],
    ['not by title many years later', council, '2029-02-10', 'Havnebroen', null, false],
    ['not in an earlier meeting', council, '2022-02-10', 'Havnebroen', '23/1', false],
  ])('comes back %s', async (_, body, date, title, caseNumber, isSame) => {
    const file = await catalogueOf(
      meeting(council, '2023-01-10', matter('Havnebroen', 'postponed', { caseNumber: '23/1' })),
      meeting(body, date, matter(title, 'adopted', { caseNumber })),
    );
    expect(openTitles(file)).toHaveLength(isSame ? 0 : 1);
  });

  it.each([
    ['Forslag om bump og skilte på Strandvejen drøftes igen.', 0],
    ['Forslag om fælles container til haveaffald ved søen.', 1],
  ])('under a standing title needs the same subject: %s', async (text, open) => {
    const proposals = (outcome: Outcome, about: string) =>
      matter('Indkomne forslag', outcome, { sections: [section(about)] });
    const file = await catalogueOf(
      meeting(
        council,
        '2023-01-10',
        proposals('postponed', 'Beboerne ønsker bump, skilte og lavere fart på Strandvejen.'),
      ),
      meeting(council, '2024-01-10', proposals('adopted', text)),
    );
    expect(openTitles(file)).toHaveLength(open);
  });

  it('is open from its last postponement, and again when its later treatment is removed', async () => {
    const [first, second, third] = (['postponed', 'postponed', 'adopted'] as const).map((outcome, at) =>
      meeting(council, `2023-0${at + 1}-10`, matter('Havnebroen', outcome)),
    );
    if (!first || !second || !third) throw new Error('Three meetings were made.');
    const [store, file] = [await storeOf(first, third), path.join(testFolder(), 'catalogue.sqlite')];
    await updated(store, file);
    await keep(store, second);
    await updated(store, file);
    expect(openTitles(file)).toEqual([]);
    for (const key of [keys.record(third.id, inventedVersion), keys.original(third.id)]) await store.delete(key);
    await updated(store, file);
    const { matters } = reading(file, (db) => listOpenMatters(db, openMattersQuery.parse({ q: 'havne 2023' })));
    expect(matters).toMatchObject([{ date: '2023-02-10', body: council, laterMeetings: 0 }]);
    expect(dumped(file)).toEqual(dumped(await catalogueOf(first, second)));
  });
});

it.each([
  [committee, 0],
  [council, 0],
  [finance, 1],
])('follows a matter that was referred to the technical committee into %s', async (body, open) => {
  const file = await catalogueOf(
    meeting(council, '2023-01-10', matter('Havnebroen', 'referred', {}, 'Henvist til Teknisk Udvalg.')),
    meeting(committee, '2022-01-10'),
    meeting(body, '2023-02-10', matter('Havnebroen', 'adopted')),
  );
  expect(openTitles(file)).toHaveLength(open);
});

describe('expenditure', () => {
  const sum = (value: number, more: Partial<Amount> = {}): Amount => ({
    value,
    currency: 'DKK',
    verbatim: `${value} kr.`,
    kind: 'expenditure',
    ...more,
  });
  const granting = (value: number, more: Partial<Decision> = {}): Decision =>
    decision(1, `Der bevilges ${value} kr.`, { outcome: 'adopted', amounts: [sum(value)], ...more });
  const grant = (title: string, value: number, caseNumber: string | null = null): Item =>
    item(1, title, { caseNumber, decisions: [granting(value)] });
  const operative = [{ text: 'at der bevilges 500 kr.', evidence: on(2) }];
  const totals = async (...records: MinutesRecord[]) =>
    rowsOf(
      await catalogueOf(...records),
      'SELECT body_name, currency, total FROM expenditure_totals WHERE total NOT NULL ORDER BY 1, year, 2',
    ).map(Object.values);

  it('is summed by currency, without other kinds, unknown kinds and other outcomes', async () => {
    const { kind: _kind, ...old } = sum(7);
    const amounts = [sum(100), sum(20, { currency: 'EUR' }), sum(3, { currency: null }), sum(5, { kind: 'fee' }), old];
    const decisions = [
      granting(100, { outcome: 'adopted-amended', amounts }),
      granting(900, { id: 'i1.d2', outcome: 'recommended' }),
    ];
    expect(await totals(meeting(council, '2023-01-10', item(1, 'Havnen', { decisions })))).toEqual([
      [council, null, 3],
      [council, 'DKK', 100],
      [council, 'EUR', 20],
    ]);
  });

  it.each([
    ['a decision and the recommendation', { text: 'Godkendt.', operative }, 500],
    ['two decisions in the same words', {}, 500],
    ['two grants to different recipients', { text: 'Roklubben får 500 kr.' }, 1000],
  ])('in %s', async (_, second, total) => {
    const decisions = [granting(500), granting(500, { id: 'i1.d2', ...second })];
    expect(await totals(meeting(council, '2023-01-10', item(1, 'Tilskud', { decisions })))).toEqual([
      [council, 'DKK', total],
    ]);
  });

  it.each([
    ['the same case and sum', grant('Havnebroen', 500, '23/1'), grant('Ny bro', 500, '23/1'), [500]],
    ['the same title and sum', grant('Havnebroen', 500), grant('Havnebroen', 500), [500]],
    ['a sum that the council changes', grant('Havnebroen', 500, '23/1'), grant('Havnebroen', 400, '23/1'), [400]],
    ['a grant that the council rejects', grant('Bro over havnen', 500), matter('Bro over havnen', 'rejected'), []],
    ['a standing title with other sums', grant('Ansøgninger', 500), grant('Ansøgninger', 400), [400, 500]],
    ['other matters with the same sum', grant('Havnebroen', 500), grant('Skolen', 500), [500, 500]],
    ['other case numbers', grant('Havnebroen', 500, '23/1'), grant('Havnebroen', 500, '23/2'), [500, 500]],
  ])('of a committee and then the council, with %s', async (_, first, second, counted) => {
    const rows = await totals(meeting(committee, '2023-01-10', first), meeting(council, '2023-01-24', second));
    expect(rows.map((row) => row.at(-1))).toEqual(counted);
  });

  it.each([
    ['2023-02-10', 1],
    ['2024-01-10', 2],
  ])('of one body counts a second reading once, and an annual grant each year: %s', async (date, count) => {
    const rows = await totals(
      ...['2023-01-10', date].map((day) => meeting(council, day, grant('Teatret', 500, '23/1'))),
    );
    expect(rows).toEqual(Array(count).fill([council, 'DKK', 500]));
  });
});
