// What confirms an office or a name, and how a user sets, ends or removes one.
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { listPeople, peopleQuery } from '#catalogue/browse/people.ts';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { editFor } from '#catalogue/links/edits/requests.ts';
import { type RosterRequest, rosterEditFor } from '#catalogue/links/edits/roster-requests.ts';
import { givenOrganization } from '#catalogue/links/edits/subjects.ts';
import { undoEdit } from '#catalogue/links/edits/undo.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, dumped, reading, testFolder, updated } from './archive.ts';
import { board, type Listed, lines, meeting, months } from './club.ts';
import { decision, item, keep, on, storeOf } from './invented.ts';

const titled = (holder: string, more: object) => board.map((name): Listed => (name === holder ? [name, more] : name));
const chairedBy = (name: string) => titled(name, { role: 'chair', title: 'Chair' });

function electing(office: string, ...names: string[]) {
  const elected = names.map((name) => ({ name, office, evidence: on(3) }));
  return { items: [item(5, 'Election', { decisions: [decision(5, 'Elected.', { outcome: 'elected', elected })] })] };
}

describe('an office is confirmed', () => {
  const ada = chairedBy('Ada Finch');
  const standIn = board.map((name, at): Listed => {
    if (at === 0) return [name, { role: 'chair', title: 'Chair', status: 'excused' }];
    return at === 1 ? [name, { role: 'chair', title: 'Acting Chair' }] : name;
  });
  it.each<[string, MinutesRecord[], string[]]>([
    ['not by elections alone', months(0, 2, board, electing('Treasurer', 'Cora Reed')), ['Cora Reed | treasurer | 0']],
    [
      'by a later list',
      [meeting(0, board, electing('Chair', 'Ada Finch')), meeting(1, ada)],
      ['Ada Finch | chair | 1'],
    ],
    ['not by one list', [meeting(0, ada), meeting(1, board)], ['Ada Finch | chair | 0']],
    [
      'not by a title that few lists print',
      [0, 1, 2, 3, 4].map((month) => meeting(month, month % 4 ? board : titled('Dan Quill', { title: 'Trustees' }))),
      ['Dan Quill | trustee | 0'],
    ],
    ['also while its holder is excused', [...months(0, 3, standIn), meeting(3, ada)], ['Ada Finch | chair | 1']],
    [
      'not for several at once',
      [meeting(0, board, electing('Mayor', 'Boris Plum', 'Cora Reed', 'Finn Oakes')), meeting(1, board)],
      [],
    ],
    [
      'not if the old holder stays',
      [meeting(0, ada), meeting(1, ada, electing('Chair', 'Cora Reed')), meeting(2, ada)],
      ['Ada Finch | chair | 1', 'Cora Reed | other-chair | 0'],
    ],
    [
      "not as this body's chair for a committee's",
      months(0, 3, titled('Dan Quill', { title: 'Chair, Harbour Committee' })),
      ['Dan Quill | chair-harbour-committee | 1'],
    ],
  ])('%s', async (_, records, expected) => {
    expect(lines(await catalogueOf(...records), 'SELECT name, office_key, confirmed FROM offices ORDER BY 1')).toEqual(
      expected,
    );
  });
});

it('marks the names that rest on one weak reading, and the rates that leave meetings out', async () => {
  const acronym: Listed = ['NHSE', { role: 'chair' }];
  const once: Listed[] = [
    ['Elm Chapel', { confidence: 0.72 }],
    ['Finn Oakes', { role: 'guest' }],
  ];
  const file = await catalogueOf(
    meeting(0, [...board, acronym]),
    meeting(1, [...board.slice(1), acronym, ...once]),
    meeting(2, board),
  );
  const { people } = reading(file, (db) => listPeople(db, peopleQuery.parse({})));
  expect(people.flatMap(({ name, confirmed }) => (confirmed ? [] : name))).toEqual(['Elm Chapel', 'NHSE']);
  expect(people.flatMap(({ name, unknownMeetings }) => (unknownMeetings > 0 ? name : []))).toEqual(['Ada Finch']);
  expect(people.filter(({ office }) => office)).toEqual([]);
});

async function archiveOf(...records: MinutesRecord[]) {
  const [store, file] = [await storeOf(...records), path.join(testFolder(), 'catalogue.sqlite')];
  await updated(store, file);
  const terms = () =>
    lines(file, 'SELECT name, office_key, first_date, last_date, succeeded_on, edited FROM offices ORDER BY 2, 3');
  const request = (wanted: RosterRequest) => reading(file, (db) => rosterEditFor(db, wanted));
  const edit = async (wanted: RosterRequest) => {
    await appendEdit(store, request(wanted));
    await updated(store, file);
    return terms();
  };
  return { store, file, terms, request, edit };
}

describe('a user', () => {
  const series = months(0, 6, chairedBy('Ada Finch'));

  it('sets an office in place of its holder, and can undo that', async () => {
    const { store, file, terms, edit } = await archiveOf(...series);
    const before = terms();
    expect(
      await edit({ action: 'set-office', person: 'Plum', office: 'Chairman', from: '2020-03-01', to: '2020-04-30' }),
    ).toEqual([
      'Ada Finch | chair | 2020-01-10 | 2020-02-10 | 2020-03-01 | 0',
      'Boris Plum | chair | 2020-03-01 | 2020-04-30 | 2020-05-01 | 1',
      'Ada Finch | chair | 2020-05-10 | 2020-06-10 | null | 0',
    ]);
    await undoEdit(store, 'roster');
    await updated(store, file);
    expect(terms()).toEqual(before);
  });

  it('sets an office that lasts through later imports, until a confirmed election', async () => {
    const { store, file, terms, edit } = await archiveOf(...series);
    expect(await edit({ action: 'set-office', person: 'Plum', office: 'chair' })).toEqual([
      'Boris Plum | chair | 2020-01-10 | 2020-06-10 | null | 1',
    ]);
    const later = [
      meeting(6, board),
      meeting(7, board, electing('Chair', 'Cora Reed')),
      ...months(8, 2, chairedBy('Cora Reed')),
    ];
    for (const record of later) await keep(store, record);
    await updated(store, file);
    expect(terms()).toEqual([
      'Boris Plum | chair | 2020-01-10 | 2020-07-10 | 2020-08-10 | 1',
      'Cora Reed | chair | 2020-08-10 | 2020-10-10 | null | 0',
    ]);
    const grown = dumped(file);
    await updated(store, file, { rebuild: true });
    expect(dumped(file)).toEqual(grown);
  });

  it('ends an office, or says that it was never held', async () => {
    const { edit, request } = await archiveOf(...series);
    const ending = { action: 'end-office', person: 'Finch', office: 'Chairman' } as const;
    expect(() => request({ ...ending, to: '2019-01-01' })).toThrow('only begins on 2020-01-10');
    expect(() => request({ ...ending, to: '1/3/2020' })).toThrow('like 2024-03-12');
    expect(() => request({ ...ending, office: 'treasurer' })).toThrow('is not shown as treasurer');
    expect(await edit({ ...ending, to: '2020-03-31' })).toEqual([
      'Ada Finch | chair | 2020-01-10 | 2020-03-31 | 2020-04-01 | 1',
    ]);
    expect(await edit(ending)).toEqual([]);
  });

  it('removes a name from all bodies and later imports, and the real chair appears', async () => {
    const listed: Listed[] = [['Harbour Trust', { role: 'chair', title: 'Chair' }], ...chairedBy('Ada Finch')];
    const { store, file, edit } = await archiveOf(
      ...months(0, 3, listed),
      meeting(3, ['Harbour Trust', 'Finn Oakes'], { body: 'Regatta Committee' }),
    );
    expect(await edit({ action: 'remove', person: 'Harbour Trust' })).toEqual([
      'Ada Finch | chair | 2020-01-10 | 2020-03-10 | null | 0',
    ]);
    await keep(store, meeting(4, listed));
    await updated(store, file);
    expect(lines(file, "SELECT name FROM people WHERE name LIKE 'Harbour%'")).toEqual([]);
    expect(lines(file, 'SELECT count(*), person_reason FROM attendance WHERE person IS NULL')).toEqual([
      '5 | removed by a user',
    ]);
  });

  it('names the organization, which then shows on its meetings', async () => {
    const record = meeting(0, board, electing('Treasurer', 'Cora Reed'));
    const { store, file } = await archiveOf(record);
    const shown = () => [
      reading(file, (db) => givenOrganization(db, record.id)),
      ...lines(file, 'SELECT organization FROM decisions_with_meeting'),
    ];
    expect(shown()).toEqual([null, 'Elm Rowing Club']);
    await appendEdit(
      store,
      reading(file, (db) =>
        editFor(db, { subject: 'body', action: 'rename', targets: ['Board'], organization: 'Elm Oars' }),
      ),
    );
    await updated(store, file);
    expect(shown()).toEqual(['Elm Oars', 'Elm Oars']);
  });
});
