// The kind and the subject of a row of decisions, and the measure that links its matter.
import { describe, expect, it } from 'vitest';
import { caseThreads } from '#catalogue/case-thread.ts';
import { listDecisions } from '#catalogue/decisions/list.ts';
import { decisionsQuery } from '#catalogue/decisions/options.ts';
import { ownMeasureOf } from '#catalogue/links/measures.ts';
import { search } from '#catalogue/search/search.ts';
import { searchDocument } from '#exports/search/item-document.ts';
import type { Decision, Item } from '#schemas/record.ts';
import { catalogueOf, reading, rowsOf } from './archive.ts';
import { decision, inventedRecord, item, section } from './invented.ts';

const meeting = (date: string, items: Item[], body = 'City Council') =>
  inventedRecord({ name: `${body} ${date}`, language: 'en', organization: 'City of Alder Falls', body, date, items });

const decided = (at: number, title: string, own: Partial<Decision> = {}, more: Partial<Item> = {}): Item =>
  item(at, title, { decisions: [decision(at, 'So voted.', { outcome: 'adopted', ...own })], ...more });

const titlesIn = (file: string, query = {}) =>
  reading(file, (db) => listDecisions(db, decisionsQuery.parse(query))).decisions.map(({ title }) => title);

it('filters by kind only when asked, and takes a decision without one for business', async () => {
  const items = [
    decided(1, 'Harbour minutes', { kind: 'procedure' }),
    decided(2, 'Harbour dues', { kind: 'step' }),
    decided(3, 'Harbour wall'),
  ];
  const record = meeting('2024-03-12', items);
  const file = await catalogueOf(record);
  expect(titlesIn(file)).toHaveLength(3);
  expect(titlesIn(file, { kind: 'business' })).toEqual(['Harbour wall']);
  expect(titlesIn(file, { kind: ['step', 'procedure'] })).toEqual(['Harbour minutes', 'Harbour dues']);
  expect(reading(file, (db) => search(db, 'harbour', { kind: 'step' }, 10)).hits).toMatchObject([
    { title: { text: 'Harbour dues' } },
  ]);
  expect(items.flatMap((each) => searchDocument(record, each).decisionKinds)).toEqual([
    'procedure',
    'step',
    'business',
  ]);
});

describe('the subject of a row', () => {
  const subjects = ['Food trucks', 'Mooring fees', 'Skate park'];
  const below = (label: string, count: number, isSubItem: boolean) =>
    subjects
      .slice(0, count)
      .flatMap((title, at) => [
        item(2 * at + 1, title),
        decided(2 * at + 2, label, {}, { number: null, ...(isSubItem && { level: 2, parent: `i${2 * at + 1}` }) }),
      ]);

  it.each([
    ['Public comments', 2, true],
    ['Public Comments:', 2, false],
    ['From the gallery', 3, true],
    ['From the gallery', 3, false],
  ])('is not "%s", which recurs %i times (as a sub-item: %s)', async (label, count, isSubItem) => {
    const file = await catalogueOf(meeting('2024-03-12', below(label, count, isSubItem)));
    expect(titlesIn(file)).toEqual(subjects.slice(0, count));
    expect(titlesIn(file, { query: 'mooring' })).toEqual(['Mooring fees']);
    expect(rowsOf(file, 'SELECT DISTINCT subject FROM decisions_with_meeting')).toHaveLength(count);
  });

  it.each([
    ['an item of its own', [item(1, 'Food trucks'), decided(2, 'Public comments'), decided(3, 'Public comments')]],
    ['a subject that two committees have', below('Election of a chair', 2, true)],
  ])('is the title of %s', async (_, items) => {
    const own = items.filter(({ decisions }) => decisions.length > 0).map(({ title }) => title);
    expect(titlesIn(await catalogueOf(meeting('2024-03-12', items)))).toEqual(own);
  });
});

describe('the number of a measure', () => {
  it.each([
    ['en', 'Ord. #2024-14, amending Ordinance 2019-03', '', 'ordinance 2024-14'],
    ['en', 'Food trucks (Ordinance No. 2024-O-14)', '', 'ordinance 2024-o-14'],
    ['en', 'Second reading of By-law 2021-70', '', 'bylaw 2021-70'],
    ['en', 'Local Law No. 3 of 2024', '', 'local law 3/2024'],
    ['en', 'Unsafe house', 'Ek moved to approve Resolution 050525-A.', 'resolution 050525-a'],
    ['en', 'Unsafe house', 'The council approved the resolution 12-3.', null],
    ['en', 'Repeal of Ordinance No. 2019-03', '', null],
    ['en', 'An ordinance amending Ordinance No. 2019-03', '', null],
    ['en', 'Ordinance for 123 Mill Street', '', null],
    ['en', 'Resolution No. 2024-__', '', null],
    ['en', 'Water bill 2024-03', '', null],
    ['da', 'Endelig vedtagelse af lokalplan nr. 312', '', 'lokalplan 312'],
    ['de', 'Antrag 12.03.2024', '', null],
    ['fr', 'Adoption du règlement numéro 2024-14', '', 'règlement 2024-14'],
    ['es', 'Aprobación de la Ordenanza Nº 14/2024', '', 'ordenanza 14/2024'],
    ['pt', 'PL nº 5.812/2023', '', 'projeto de lei 5812/2023'],
    ['pt', 'Projeto de Resolução nº 12/2023', '', 'projeto de resolução 12/2023'],
  ])('in %s, of "%s" with "%s", is %s', (language, title, text, expected) => {
    expect(ownMeasureOf(decided(1, title, { text }), language)).toBe(expected);
  });

  it.each([
    ['Ordinance No. 2024-14', 'City Council', '2024-03-26', true],
    ['Resolution 24-114', 'City Council', '2025-03-11', true],
    ['Ordinance No. 2024-14', 'Finance Committee', '2024-03-26', true],
    ['Resolution 24-114', 'Library Board', '2024-03-26', false],
    ['Resolution 114', 'City Council', '2024-03-26', true],
    ['Resolution 114', 'City Council', '2025-03-11', false],
  ])('"%s", from the %s, links another subject line on %s: %s', async (measure, body, date, isSame) => {
    const file = await catalogueOf(
      meeting('2024-03-12', [decided(1, `${measure}, food trucks`, { outcome: 'postponed' })], body),
      meeting(date, [decided(1, `${measure}, mobile vendors`)]),
    );
    expect(rowsOf(file, 'SELECT item FROM open_matters')).toHaveLength(isSame ? 0 : 1);
    const threads = reading(file, (db) => caseThreads(db, measure.split(' ').at(-1) ?? ''));
    expect(threads.map(({ steps }) => steps.length)).toEqual(isSame ? [2] : []);
  });

  it.each([
    ['Ordinance No. 2024-14\nThe manager explained it.', 'ordinance 2024-14'],
    ['Ordinance No. 2019-03 requires a permit for each truck.', null],
  ])('of an item whose text opens with %j is %s', (text, expected) => {
    expect(ownMeasureOf(item(1, 'Food trucks', { sections: [section(text)] }), 'en')).toBe(expected);
  });

  it('does not join two cases to which a clerk gave it', async () => {
    const file = await catalogueOf(
      meeting('2024-03-12', [decided(1, 'Ordinance 24-06, a settlement', {}, { caseNumber: 'CV-0556' })]),
      meeting('2024-03-26', [decided(1, 'Ordinance 24-06, vacating an alley', {}, { caseNumber: 'VAC-0001' })]),
    );
    expect(rowsOf(file, 'SELECT id FROM cases')).toHaveLength(2);
  });
});
