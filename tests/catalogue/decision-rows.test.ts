import { describe, expect, it } from 'vitest';
import { openForReading } from '#catalogue/database.ts';
import { agreementOf } from '#catalogue/decisions/agreement.ts';
import { listDecisions } from '#catalogue/decisions/list.ts';
import { decisionsQuery } from '#catalogue/decisions/options.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import type { Item } from '#schemas/record.ts';
import { catalogueOf, testFolder } from './archive.ts';
import { councils } from './decisions.ts';
import { ballot, decision, inventedRecord, item, keep, on, person, storeOf, vote } from './invented.ts';

type Db = ReturnType<typeof openForReading>;

const list = (db: Db, input: object = {}) => listDecisions(db, decisionsQuery.parse(input));

describe('a row', () => {
  const names = councils['Town Council'];
  const meetingOf = (items: Item[], day = 1) =>
    inventedRecord({
      ...{
        name: `day ${day}`,
        language: 'en',
        organization: 'Wrenfield',
        body: 'Town Council',
        date: `2024-0${day}-05`,
      },
      attendance: names.map((name, at) =>
        person(at + 1, name, { role: 'member', status: 'present', party: at < 2 ? 'Green' : null }),
      ),
      items,
    });
  const opened = async (...items: Item[]) => openForReading(await catalogueOf(meetingOf(items), meetingOf([], 2)));
  const rowsOf = async (...items: Item[]) => {
    using db = await opened(...items);
    return list(db).decisions;
  };
  const counts = (yes: number, no: number) => ({ yes, no, abstain: null, absent: null });
  const against = [ballot('Dan Quill', 'p4', 'no')];
  const carried = vote(1, against, { result: 'pass', counts: counts(4, 1), mover: 'Ada Finch' });
  const adopted = decision(1, 'Motion carried.', { outcome: 'adopted', votes: [carried.id] });

  it.each([
    ['6.14', '6.3', '6.3'],
    ['6', '6.3', '6.3'],
    ['7', '6.3', '6.3'],
    ['6.14', 'b', '6.14.b'],
    ['6', '3', '6.3'],
  ])('under item %s, numbered %s, is item %s', async (parent, number, itemNumber) => {
    const decisions = [decision(2, 'So ordered.', { outcome: 'adopted' })];
    const part = item(2, 'Licence', { number, parent: 'i1', level: 2, decisions });
    expect(await rowsOf(item(1, 'Harbour', { number: parent }), part)).toMatchObject([{ itemNumber }]);
  });

  it('of a consent list has the vote on the list, but not its mover', async () => {
    const entry = (number: number, outcome: 'adopted' | 'postponed') =>
      item(number, 'Licence', {
        number: number === 2 ? 'A' : 'B',
        parent: 'i1',
        level: 2,
        decisions: [decision(number, 'So ordered.', { outcome })],
      });
    const consent = item(1, 'Consent agenda', {
      number: '5',
      decisions: [adopted],
      votes: [{ ...carried, appliesTo: ['i2', 'i3'] }],
    });
    expect(await rowsOf(consent, entry(2, 'adopted'), entry(3, 'postponed'))).toMatchObject([
      { moved: [{ name: 'Ada Finch' }], votes: [{ consent: false }] },
      {
        itemNumber: '5.A',
        moved: [],
        opposed: [{ name: 'Dan Quill' }],
        divided: true,
        votes: [{ consent: true, yes: 4 }],
      },
      { itemNumber: '5.B', opposed: [], divided: false, votes: [] },
    ]);
  });

  it.each([
    ['in favour', counts(5, 0)],
    ['against', counts(4, 1)],
  ])('of a consent list has a no that names it, if the tally counts that voter %s', async (_, printed) => {
    const done = (number: number) => [decision(number, 'Done.', { outcome: 'adopted' })];
    const entries = [2, 3].map((number) => item(number, 'Licence', { parent: 'i1', decisions: done(number) }));
    const ballots = against.map((each) => ({ ...each, appliesTo: ['i3'] }));
    const votes = [{ ...carried, counts: printed, ballots, appliesTo: ['i2', 'i3'] }];
    expect(await rowsOf(item(1, 'Consent agenda', { decisions: [adopted], votes }), ...entries)).toMatchObject([
      { opposed: [], votes: [printed] },
      { opposed: [], divided: false, votes: [{ yes: 5, no: 0 }] },
      { opposed: [{ name: 'Dan Quill' }], divided: true, votes: [{ yes: 4, no: 1 }] },
    ]);
  });

  it.each([
    [{ no: null, abstain: null }, true],
    [{ no: null, abstain: 1 }, false],
    [{ no: 0, abstain: 1 }, false],
    [{ no: 1, abstain: 1 }, true],
  ])('by a majority with the counts %j is divided: %s', async (printed, divided) => {
    const cast = vote(1, [], { result: 'pass', majority: 'majority', counts: { yes: null, absent: null, ...printed } });
    expect(await rowsOf(item(1, 'Pond', { decisions: [adopted], votes: [cast] }))).toMatchObject([{ divided }]);
  });

  it('does not take the opponents of a lost amendment for those of the decision', async () => {
    const lost = vote(1, against, { id: 'i1.v2', result: 'fail', counts: counts(1, 4), mover: 'Eve Marsh' });
    const final = { ...carried, ballots: [], counts: counts(5, 0) };
    const [row] = await rowsOf(
      item(1, 'Pond', { decisions: [{ ...adopted, votes: [lost.id, final.id] }], votes: [final, lost] }),
    );
    expect(row).toMatchObject({ moved: [{ name: 'Ada Finch' }], opposed: [], divided: false });
  });

  it("counts a party's vote for its members, and a member who had left as absent", async () => {
    const party = { ...ballot('Green', null, 'no'), party: 'Green' };
    const pond = item(1, 'Pond', {
      decisions: [adopted],
      votes: [{ ...carried, ballots: [party] }],
      presentIds: ['p1', 'p3', 'p4', 'p5'],
    });
    const [row] = await rowsOf(pond);
    expect(row).toMatchObject({
      opposed: [{ name: 'Green' }, { name: 'Ada Finch' }],
      absent: [{ name: 'Boris Plum' }],
    });
  });

  it.each([
    ['the member without a ballot', null, [{ name: 'Eve Marsh' }]],
    ['nobody, if as many are absent when that member votes', 1, []],
  ])('whose vote counts one absent names %s', async (_, absentLater, absent) => {
    const rollCall = (number: number, voters: string[], away: number | null) => {
      const ballots = voters.map((name, at) => ballot(name, `p${at + 1}`, 'yes'));
      const cast = vote(number, ballots, { result: 'pass', counts: { ...counts(voters.length, 0), absent: away } });
      const decided = decision(number, 'Motion carried.', { outcome: 'adopted', votes: [cast.id] });
      return item(number, `Lot ${number}`, { decisions: [decided], votes: [cast] });
    };
    const rows = await rowsOf(rollCall(1, names.slice(0, 4), 1), rollCall(2, names, absentLater));
    expect(rows).toMatchObject([{ absent }, { absent: [] }]);
  });

  it('is cited with the address of its source', async () => {
    const operative = [{ text: 'that the pond\nbe dredged', evidence: on(2) }];
    const record = meetingOf([item(1, 'Pond', { number: '7', decisions: [decision(1, 'Agreed.', { operative })] })]);
    using db = openForReading(
      await catalogueOf({ ...record, supplied: { sourceUrl: 'https://example.org/a.pdf' } } as typeof record),
    );
    expect(list(db).decisions[0]?.citation).toMatch(
      /^“Agreed\.” \(refers to “that the pond be dredged”\) .*Town Council, 2024-01-05, item 7: Pond\. day 1\.pdf, p\. 3\. https:\/\/example\.org\/a\.pdf$/,
    );
  });

  it('has no matrix if only the opponents are named', async () => {
    using db = await opened(item(1, 'Pond', { decisions: [adopted], votes: [carried] }));
    expect(agreementOf(db, {})).toMatchObject({ bodies: [{ dividedVotes: 1, namedVotes: 0 }], members: [], pairs: [] });
  });

  it.each([
    [{ movedBy: 'Nobody' }, /No person matches "Nobody"/],
    [{ body: 'Senate' }, /No body matches/],
    [{ from: '3/4/2020' }, /is not a date/],
    [{ from: '2024', until: '2023' }, /before it begins/],
  ])('is not listed for %j', async (filters, message) => {
    using db = await opened();
    expect(() => list(db, filters)).toThrow(message);
  });

  it('appears once the catalogue is updated', async () => {
    const options = {
      store: await storeOf(meetingOf([item(1, 'Pond', { decisions: [decision(1, 'Agreed.')] })])),
      file: `${testFolder()}/c.sqlite`,
    };
    const total = async () => {
      using db = openForReading((await updateCatalogue(options)).file);
      return list(db, { query: 'pond' }).total;
    };
    expect(await total()).toBe(1);
    await keep(options.store, meetingOf([item(1, 'Pond', { decisions: [decision(1, 'Refused.')] })], 3));
    expect(await total()).toBe(2);
  });
});
