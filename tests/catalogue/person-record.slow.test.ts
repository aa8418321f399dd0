// What the catalogue says about a person: ballots, party votes, dissent and offices.
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { personById } from '#catalogue/browse/person.ts';
import { findSubject, listSubjects } from '#catalogue/links/edits/subjects.ts';
import { peopleNamed } from '#catalogue/person-account.ts';
import type { Attendance, Decision, MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, dumped, reading, rowsOf, testFolder, updated } from './archive.ts';
import { ballot, decision, inventedRecord, item, keep, on, person, type Said, storeOf, vote } from './invented.ts';

const council = 'klithede-kommune/byraadet';

/** Everyone votes yes. */
function meeting(date: string, names: readonly string[], more: Partial<Said> = {}): MinutesRecord {
  const attendance = names.map((name, at) => person(at + 1, name));
  const ballots = attendance.map(({ id, name }) => ballot(name, id, 'yes'));
  return inventedRecord({
    name: date,
    date,
    attendance,
    items: [item(1, 'Budget', { votes: [vote(1, ballots)] })],
    ...more,
  });
}

const deciding = (date: string, attendance: Attendance[], details: Partial<Decision>): MinutesRecord =>
  inventedRecord({
    name: date,
    date,
    attendance,
    items: [item(1, 'Havnen', { decisions: [decision(1, 'Vedtaget.', details)] })],
  });

describe('a new document', () => {
  it('makes a surname ambiguous, and leaves it its id and ballots', async () => {
    const file = await catalogueOf(
      meeting('2022-01-10', ['Holm', 'Lind']),
      meeting('2016-01-10', ['Anna Holm', 'Jens Holm']),
    );
    expect(rowsOf(file, "SELECT person, ambiguous FROM voting_record WHERE date LIKE '2022%' ORDER BY 1")).toEqual([
      { person: `${council}/holm`, ambiguous: 1 },
      { person: `${council}/lind`, ambiguous: 0 },
    ]);
    reading(file, (db) => {
      expect(personById(db, `${council}/holm`)?.candidates.map(({ name }) => name)).toEqual(['Anna Holm', 'Jens Holm']);
      expect(findSubject(db, listSubjects(db, 'person'), 'person', `${council}/holm.unlinked`).ambiguous).toBe(true);
    });
  });

  it('keeps the link to a person working when it brings a fuller name', async () => {
    const listed = (date: string, name: string) => deciding(date, [person(1, name, { party: 'A' })], {});
    const file = await catalogueOf(listed('2022-01-10', 'Anna Holm'), listed('2023-01-10', 'Anna Maria Holm'));
    expect(reading(file, (db) => personById(db, `${council}/anna-holm`)?.id)).toBe(`${council}/anna-maria-holm`);
  });

  const names = ['Anna Holm', 'Anna Maria Holm', 'A. Holm', 'Holm', 'Holm Anna', 'Bo Lind', 'Lind', 'Bo L', 'Carl Dam'];
  const someMeeting = fc.record({
    organization: fc.constantFrom('Klithede Kommune', 'Klithede', null),
    body: fc.constantFrom('Byrådet', 'Byrådet', 'Økonomiudvalget', null),
    year: fc.constantFrom(2005, 2022, 2023),
    attendees: fc.array(fc.tuple(fc.constantFrom(...names), fc.constantFrom('A', 'V', null)), { maxLength: 6 }),
    unlisted: fc.constantFrom(...names),
  });

  it('never removes an attendee, and leaves every ballot with a person or among the unknown voters', async () => {
    const folder = testFolder();
    let run = 0;
    const property = fc.property(fc.array(someMeeting, { minLength: 2, maxLength: 5 }), async (meetings) => {
      const [store, file] = [await storeOf(), path.join(folder, `${run++}.sqlite`)];
      const printed: string[] = [];
      let cast = 0;
      for (const [at, { year, attendees, unlisted, ...said }] of meetings.entries()) {
        const attendance = attendees.map(([name, party], index) => person(index + 1, name, { party }));
        const ballots = [...attendance.map(({ id, name }) => ballot(name, id, 'no')), ballot(unlisted, null, 'yes')];
        const dissent = [{ person: unlisted, group: null, text: 'Uenig.' }];
        const items = [
          item(1, 'Budget', { votes: [vote(1, ballots)], decisions: [decision(1, 'Vedtaget.', { dissent })] }),
        ];
        await keep(store, inventedRecord({ ...said, name: `${at}`, date: `${year}-01-1${at}`, attendance, items }));
        await updated(store, file);
        printed.push(...attendance.map(({ name }) => name));
        cast += ballots.length;
        const unknown = (kind: string) => rowsOf(file, `SELECT name FROM unknown_voters WHERE kind = '${kind}'`);
        expect(rowsOf(file, 'SELECT DISTINCT ballot FROM voting_record')).toHaveLength(cast - unknown('ballot').length);
        expect(rowsOf(file, 'SELECT 1 FROM dissent WHERE person IS NOT NULL')).toHaveLength(
          at + 1 - unknown('dissent').length,
        );
        expect(rowsOf(file, 'SELECT id FROM attendance WHERE person IS NULL')).toEqual([]);
        reading(file, (db) => {
          for (const name of new Set(printed)) expect(peopleNamed(db, name).people, name).not.toEqual([]);
        });
      }
      const grown = dumped(file);
      await updated(store, file, { rebuild: true });
      expect(grown).toEqual(dumped(file));
    });
    await fc.assert(property, { numRuns: 10, seed: 30 });
  });
});

describe('dissent', () => {
  const dissent = [
    { person: 'Viktor Juhl', group: null, text: 'Viktor Juhl kunne ikke tiltræde.' },
    { person: null, group: 'Enhedslistens', text: 'Enhedslistens gruppe kunne ikke tiltræde.' },
    { person: null, group: null, text: 'Et mindretal var uenigt.' },
  ];

  it('makes a person of someone who is in no attendance list, and none of a party or a minority', async () => {
    const file = await catalogueOf(deciding('2023-01-10', [], { dissent }), deciding('2024-01-10', [], { dissent }));
    expect(rowsOf(file, 'SELECT name, last_date FROM people')).toEqual([
      { name: 'Viktor Juhl', last_date: '2024-01-10' },
    ]);
    reading(file, (db) => {
      expect(peopleNamed(db, 'Viktor Juhl').people[0]?.dissent).toHaveLength(2);
      expect(listSubjects(db, 'person')[0]?.appearances).toHaveLength(2);
    });
  });

  it("is shown for the attendee whom it names, and for the party's members who were present", async () => {
    const attendance = [
      person(1, 'Viktor Bo Juhl', { party: 'V' }),
      person(2, 'Eva Ry', { party: 'Ø' }),
      person(3, 'Ib Ask', { party: 'Ø', status: 'excused' }),
    ];
    const file = await catalogueOf(deciding('2023-01-10', attendance, { dissent }));
    const parties = (name: string) =>
      reading(file, (db) => peopleNamed(db, name).people.map((one) => one.dissent.map(({ party }) => party)));
    expect(['Juhl', 'Ry', 'Ask'].map(parties)).toEqual([[[null]], [['Enhedslistens']], [[]]]);
    expect(rowsOf(file, "SELECT names FROM people WHERE name LIKE '%Juhl'")).toEqual([
      { names: '["Viktor Bo Juhl","Viktor Juhl"]' },
    ]);
  });
});

it("counts a party's vote for its members, unless they were away, recused or voted themselves", async () => {
  const attendance = ['Anna Holm', 'Bo Lind', 'Carl Dam', 'Dora Eng'].map((name, at) =>
    person(at + 1, name, { party: 'V', status: name === 'Dora Eng' ? 'absent' : 'present' }),
  );
  const ballots = [{ ...ballot('Venstre', null, 'no'), party: 'Venstre' }, ballot('Bo Lind', 'p2', 'yes')];
  const items = [item(1, 'Havnen', { recusals: ['Carl Dam'], votes: [vote(1, ballots)] })];
  const file = await catalogueOf(inventedRecord({ name: 'one', attendance, items }));
  expect(rowsOf(file, 'SELECT name, party_key, option, basis FROM voting_record ORDER BY name')).toEqual([
    { name: 'Anna Holm', party_key: 'venstre', option: 'no', basis: 'party' },
    { name: 'Bo Lind', party_key: 'venstre', option: 'yes', basis: 'explicit' },
  ]);
});

it('joins an election and the meetings that list its office into one term', async () => {
  const as = (year: number, role: Attendance['role'], details: Partial<Decision> = {}) =>
    deciding(`${year}-01-10`, [person(1, 'Anna Holm', { role })], details);
  const elected = (office: string) => [{ name: 'Anna Holm', office, evidence: on(3) }];
  const file = await catalogueOf(
    as(2018, 'member', { outcome: 'elected', elected: elected('formand') }),
    as(2019, 'chair'),
    as(2020, 'chair'),
    as(2021, 'member', { outcome: 'rejected', elected: elected('kasserer') }),
    as(2022, 'chair'),
  );
  const offices = reading(file, (db) => peopleNamed(db, 'Holm').people.flatMap((one) => one.offices));
  expect(offices.map(({ office, role, firstDate, lastDate }) => [office ?? role, firstDate, lastDate])).toEqual([
    ['formand', '2018-01-10', '2022-01-10'],
  ]);
});
