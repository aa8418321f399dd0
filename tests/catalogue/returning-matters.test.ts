// The ways in which a matter comes back, the readings of a measure, and a user's word on both.
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { listOpenMatters, openMattersQuery } from '#catalogue/browse/open-matters.ts';
import { amountsQuery, listAmounts } from '#catalogue/browse/spending.ts';
import { caseThreads } from '#catalogue/case-thread.ts';
import { matterEditFor } from '#catalogue/links/edits/items.ts';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { undoEdit } from '#catalogue/links/edits/undo.ts';
import { readingOf } from '#catalogue/links/readings.ts';
import { followedSearch } from '#catalogue/news/schema.ts';
import { timelineOf } from '#catalogue/news/timeline.ts';
import type { Item, MinutesRecord, Outcome } from '#schemas/record.ts';
import { catalogueOf, dumped, reading, rowsOf, testFolder, updated } from './archive.ts';
import { decision, earlier, inventedRecord, item, keep, on, section, storeOf } from './invented.ts';

const meeting = (date: string, items: Item[], body = 'City Council'): MinutesRecord =>
  inventedRecord({ name: `${body} ${date}`, language: 'en', organization: 'City of Alder Falls', body, date, items });

const matter = (title: string, outcome: Outcome, more: Partial<Item> = {}): Item =>
  item(1, title, { decisions: [decision(1, 'So voted.', { outcome })], ...more });

const pendingIn = (file: string) => reading(file, (db) => listOpenMatters(db, openMattersQuery.parse({}))).matters;

it.each([
  ['en', 'Moved to approve on first reading, and to set the second reading for May.', 1],
  ['en', 'That the by-law be read a first, second and third time.', 3],
  ['en', 'Moved to approve the first and final reading.', 3],
  ['en', 'Moved to approve on first reading and waive the second.', 3],
  ['en', 'Moved to buy books for the first graders.', null],
  ['da', 'Godkendt ved 1. behandling.', 1],
  ['no', 'Vedtatt ved andre gangs behandling.', 2],
  ['sv', 'Godkänt vid första läsningen.', 1],
  ['de', 'In zweiter Lesung beschlossen.', 2],
  ['nl', 'Aangenomen in eerste lezing.', 1],
  ['fr', 'Adopté en première lecture.', 1],
  ['es', 'Aprobado en segundo debate.', 2],
  ['pt', 'Aprovado em 1ª discussão.', 1],
  ['fi', 'Hyväksyttiin toisessa käsittelyssä.', 2],
])('in %s, "%s" is reading %s', (language, text, expected) => {
  const read = item(1, 'X', { decisions: [decision(1, text, { outcome: 'adopted' })] });
  expect(readingOf(read, [read], language)).toBe(expected);
});

it.each([
  ['Marina mooring fees', 'Harbour Committee – Mooring fees policy', 0],
  ['Mooring fees update', 'Harbour Committee: Mooring fees', 0],
  ['Mooring fees', 'Finance and Audit Committee - Mooring fees', 0],
  ['Marina mooring fees', 'Finance Committee – Mooring fees policy', 1],
  ['Sale of a plot in Elm Road', 'Harbour Committee – Sale of a plot in Oak Road', 1],
  ['Parks Committee – Spring tours', 'Library Committee – Spring tours', 1],
])('"%s", referred to the harbour committee and followed by "%s", leaves %i pending', async (title, later, count) => {
  const decisions = [decision(1, 'Referred to the harbour committee.', { outcome: 'referred' })];
  const file = await catalogueOf(
    meeting('2024-03-12', [item(1, title, { decisions })]),
    meeting('2024-04-09', [matter(later, 'adopted')]),
  );
  expect(pendingIn(file)).toHaveLength(count);
});

describe('a postponed matter', () => {
  const [tower, contract] = ['Painting the water tower', 'Water tower contract with Brightcoat'];
  it.each([
    ['a revised number', tower, { caseNumber: 'BV/0123/2024' }, contract, { caseNumber: 'BV/0123/2024-1' }, true],
    ['a second revision', tower, { caseNumber: '24-0112-1' }, tower, { caseNumber: '24-0112-2' }, true],
    ['the next number', tower, { caseNumber: '7/2024/1' }, contract, { caseNumber: '7/2024/2' }, false],
    [
      'a revised number on another subject',
      tower,
      { caseNumber: '24-0112' },
      'Dogs',
      { caseNumber: '24-0112a' },
      false,
    ],
    ['its number in the margin', tower, { number: '24-0112' }, contract, { number: '24-0112' }, true],
    ['a number that the clerk used twice', tower, { number: '24/112' }, 'Dog bins', { number: '24/112' }, false],
    ['its ordinance number', `Ordinance No. 2024-07: ${tower}`, {}, 'Adoption of Ordinance 2024-07', {}, true],
  ])('under %s', async (_, title, first, later, second, isSame) => {
    const file = await catalogueOf(
      meeting('2024-03-12', [matter(title, 'postponed', first)]),
      meeting('2024-03-26', [matter(later, 'adopted', second)]),
    );
    expect(pendingIn(file)).toHaveLength(isSame ? 0 : 1);
    if ('caseNumber' in second)
      expect(reading(file, (db) => caseThreads(db, second.caseNumber))[0]?.steps).toHaveLength(isSame ? 2 : 1);
  });

  it.each([
    ['Planning Commission and City Council', 0],
    ['Planning Commission and Library Board', 1],
  ])('at a joint meeting of the %s', async (body, pending) => {
    const joint = meeting('2024-03-26', [matter(tower, 'adopted')], body);
    joint.meeting.classification = 'joint';
    expect(pendingIn(await catalogueOf(meeting('2024-03-12', [matter(tower, 'postponed')]), joint))).toHaveLength(
      pending,
    );
  });

  it('is not pending if its case goes on through another item', async () => {
    const history = [earlier('City Council', '2024-02-12', '1')];
    const file = await catalogueOf(
      meeting('2024-02-12', [matter(tower, 'adopted', { number: '1', caseNumber: '24-0112' })]),
      meeting('2024-03-12', [matter('Scaffolding', 'postponed', { caseNumber: '24-0112' })]),
      meeting('2024-04-09', [matter(tower, 'adopted', { history })]),
    );
    const steps = reading(file, (db) => caseThreads(db, '24-0112'))[0]?.steps;
    expect(steps?.map(({ open }) => open)).toEqual([false, false, false]);
    expect(pendingIn(file)).toEqual([]);
  });

  it('lacks a later mention only at the end of a followed search', async () => {
    const file = await catalogueOf(
      meeting('2024-03-12', [matter(tower, 'postponed')]),
      meeting('2024-04-09', [matter('Antennas on the tower', 'postponed')]),
    );
    const search = { id: '0123456789abcdef', name: 'Tower', published: false, query: { q: 'tower' } };
    const { steps } = reading(file, (db) => timelineOf(db, followedSearch.parse(search)));
    expect(steps.map(({ open }) => open)).toEqual([false, true]);
  });

  it('is shown with the likeliest later item, until a user links or settles it', async () => {
    const doubtful = { decisions: [decision(1, 'Later.', { outcome: 'postponed', confidence: 0.4 })] };
    const records = [
      meeting('2024-02-12', [matter('Water tower inspection', 'adopted')]),
      meeting('2024-03-12', [matter(tower, 'postponed', { caseNumber: '24-0112', ...doubtful })]),
      meeting('2024-03-26', [matter(contract, 'adopted', { caseNumber: '24-0150' }), item(2, 'Dog bins')]),
    ];
    const [store, file] = [await storeOf(...records), path.join(testFolder(), 'catalogue.sqlite')];
    await updated(store, file);
    const before = dumped(file);
    const [postponed, later] = [`${records[1]?.id}.i1`, `${records[2]?.id}.i1`];
    expect(pendingIn(file)).toMatchObject([{ unconfirmed: true, likeliest: { item: later, title: contract } }]);
    const editFor = (action: 'link' | 'settle', ...ids: string[]) =>
      reading(file, (db) => matterEditFor(db, action, ids));
    expect(() => editFor('link', later, later)).toThrow('two different items');
    expect(() => editFor('settle', later)).toThrow('not pending');
    for (const [edit, steps] of [
      [editFor('link', later, postponed), [{ next: { item: later } }, { reason: 'linked by a user' }]],
      [editFor('settle', postponed), [{ settled: true, open: false }]],
    ] as const) {
      await appendEdit(store, edit);
      await updated(store, file);
      expect(pendingIn(file)).toEqual([]);
      expect(reading(file, (db) => caseThreads(db, '24-0112'))[0]?.steps).toMatchObject(steps);
      await undoEdit(store, 'matter');
      await updated(store, file);
      expect(dumped(file)).toEqual(before);
    }
  });
});

describe('two matters with one number', () => {
  it('are separated by a user, stay apart, and are joined again by an undo', async () => {
    const numbered = (date: string, title: string, outcome: Outcome) =>
      meeting(date, [matter(title, outcome, { caseNumber: '24-0112' })]);
    const records = [
      numbered('2024-01-09', 'Dog bins', 'postponed'),
      numbered('2024-02-13', 'Harbour lights', 'postponed'),
      numbered('2024-03-12', 'Bins for dog waste', 'adopted'),
      numbered('2024-04-09', 'Lighting the quay', 'adopted'),
    ];
    const [a = '', b = '', c = '', d = ''] = records.map(({ id }) => `${id}.i1`);
    const [store, file] = [await storeOf(...records), path.join(testFolder(), 'catalogue.sqlite')];
    await updated(store, file);
    const before = dumped(file);
    const edit = async (action: 'link' | 'separate', ...ids: string[]) => {
      await appendEdit(
        store,
        reading(file, (db) => matterEditFor(db, action, ids)),
      );
      await updated(store, file);
      const threads = reading(file, (db) => caseThreads(db, '24-0112'));
      return threads.map(({ steps }) => steps.map((step) => [step.item, step.next?.item]));
    };
    const apart = expect.arrayContaining([
      [
        [a, c],
        [c, undefined],
      ],
      [
        [b, d],
        [d, undefined],
      ],
    ]);
    await expect(edit('separate', a, b, c, d)).rejects.toThrow('leave at least one');
    expect(await edit('separate', d, b)).toEqual(apart);
    expect(Buffer.from((await store.get('links/000001.json')) ?? []).toString()).toContain('"formatVersion":7');
    await expect(edit('separate', a, b)).rejects.toThrow('of one case');
    expect(await edit('separate', d)).toHaveLength(3);
    expect(await edit('link', b, d)).toEqual(apart);
    for (const _ of [1, 2, 3]) await undoEdit(store, 'matter');
    await updated(store, file);
    expect(dumped(file)).toEqual(before);
  });
});

describe('a sum', () => {
  const spending = (title: string, outcome: Outcome, value?: number, isCounted = false): Item => {
    const text = `Moved to pay Brightcoat $${value}.`;
    const amount = {
      currency: 'USD',
      verbatim: `$${value}`,
      kind: 'expenditure',
      ...(isCounted ? { confidence: 1, confirmed: { kind: 'correction' as const } } : { confidence: 0.9 }),
      evidence: on(2, 24),
    } as const;
    const amounts = value ? [{ ...amount, value }] : [];
    return item(1, title, { sections: [section(text)], decisions: [decision(1, text, { outcome, amounts })] });
  };
  const [first, second] = ['Ordinance 2024-07, a fire engine - first reading', 'Second reading of Ordinance 2024-07'];
  const sums = (file: string) =>
    rowsOf(
      file,
      "SELECT iif(counted, '', '?') || value AS sum FROM decision_amounts WHERE counted OR unknown ORDER BY date",
    )
      .map(({ sum }) => sum)
      .join(' ');

  it.each([
    ['passes both readings', [spending(first, 'adopted', 480), spending(second, 'adopted', 480)], '480'],
    ['is printed only at the first', [spending(first, 'adopted', 480), spending(second, 'adopted')], '480'],
    ['changes at the second', [spending(first, 'adopted', 480), spending(second, 'adopted-amended', 450)], '450'],
    ['fails at the second', [spending(first, 'adopted', 480), spending(second, 'rejected')], ''],
    ['has an unknown fate', [spending(first, 'adopted', 480), spending(second, 'unknown')], '?480'],
    ['has had only its first reading', [spending(first, 'adopted', 480)], '?480'],
    ['a person counts after its first reading', [spending(first, 'adopted', 480, true)], '480'],
    [
      'fails at a reading that the first meeting did not announce',
      [spending('A new fire engine', 'adopted', 480), spending('A new fire engine (second reading)', 'rejected')],
      '',
    ],
    [
      'is postponed at the second reading, and then passes',
      [spending(first, 'adopted', 480), spending(second, 'postponed'), spending(second, 'adopted')],
      '480',
    ],
    [
      'passes, while another ordinance fails',
      [spending(second, 'adopted', 480), spending('Second reading of Ordinance 2024-08', 'rejected')],
      '480',
    ],
  ])('that %s', async (_, items, expected) => {
    const records = items.map((each, at) => meeting(`2024-0${at + 1}-12`, [each]));
    const [store, file] = [await storeOf(), path.join(testFolder(), 'catalogue.sqlite')];
    for (const record of records) {
      await keep(store, record);
      await updated(store, file);
    }
    expect(sums(file)).toBe(expected);
  });

  it('that two unlinked items grant in similar words has a warning', async () => {
    const file = await catalogueOf(
      meeting('2024-01-12', [spending('Tower', 'adopted', 480)]),
      meeting('2024-02-12', [spending('Paint', 'adopted', 480)]),
    );
    const body = String(rowsOf(file, 'SELECT id FROM bodies')[0]?.id);
    const { amounts } = reading(file, (db) =>
      listAmounts(db, amountsQuery.parse({ body, year: '2024', currency: 'USD' })),
    );
    expect(amounts.map(({ sameSum }) => sameSum?.date)).toEqual(['2024-02-12', '2024-01-12']);
  });
});
