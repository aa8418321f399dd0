// The list of decisions, its counts and the votes across members, against SQL that is written independently.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { listPeople, peopleQuery } from '#catalogue/browse/people.ts';
import { openForReading } from '#catalogue/database.ts';
import { agreementOf } from '#catalogue/decisions/agreement.ts';
import { listDecisions, matchingDecisions } from '#catalogue/decisions/list.ts';
import { countKeys, decisionOrders, decisionsQuery } from '#catalogue/decisions/options.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import type { Item } from '#schemas/record.ts';
import { catalogueOf, testFolder } from './archive.ts';
import { councils, drawnMeetings, outcomes, subjects } from './decisions.ts';
import { ballot, decision, inventedRecord, item, keep, on, person, storeOf, vote } from './invented.ts';

const seed = Number(process.env.FUZZ_SEED ?? 117);

const ofVote = 'v.id IN (SELECT value FROM json_each(x.votes))';
const cast = (option: string) =>
  `EXISTS (SELECT 1 FROM votes v JOIN ballots b ON b.vote = v.id WHERE ${ofVote} AND b."option" = '${option}' AND b.name = ?)`;
const largest = '(SELECT max(value) FROM amounts WHERE decision = x.id)';

/** Each `?` gets the filter's value, as JSON if it is a list. */
const conditions = {
  query: "(i.title || x.text) LIKE '%' || ? || '%'",
  from: 'm.date >= ?',
  until: 'substr(m.date, 1, length(?)) <= ?',
  body: 'm.body IN (SELECT value FROM json_each(?))',
  outcome: 'x.outcome IN (SELECT value FROM json_each(?))',
  movedBy: `EXISTS (SELECT 1 FROM votes v WHERE ${ofVote} AND v.mover = ?)`,
  opposedBy: cast('no'),
  abstainedBy: cast('abstain'),
  missedBy: `(${cast('absent')} OR EXISTS (SELECT 1 FROM attendance WHERE meeting = m.id AND status = 'excused' AND name = ?))`,
  minSum: `${largest} >= ?`,
  maxSum: `${largest} <= ?`,
  currency: 'EXISTS (SELECT 1 FROM amounts WHERE decision = x.id AND currency = ?)',
  divided: `EXISTS (SELECT 1 FROM votes v WHERE ${ofVote} AND v.no > 0 AND (v.yes > 0 OR v.result = 'pass')) = ?`,
  withAttachments: 'EXISTS (SELECT 1 FROM attachments WHERE item = i.id) = ?',
  closed: 'i.closed = ?',
  confirmed: '(x.confidence = 1) = ?',
  uncertain: "(x.confidence < 0.5 AND x.outcome <> 'unknown') = ?",
};
const printed = 'i.position, x.position';
const orders = {
  newest: `m.date DESC NULLS LAST, ${printed}`,
  oldest: `m.date NULLS LAST, ${printed}`,
  largest: `${largest} DESC NULLS LAST, m.date DESC NULLS LAST, ${printed}`,
  smallest: `${largest} NULLS LAST, m.date DESC NULLS LAST, ${printed}`,
};

type Db = ReturnType<typeof openForReading>;

function bySql(db: Db, filters: object, columns: string, ending: string) {
  const given = Object.entries(filters).map(([name, value]) => {
    const sql = conditions[name as keyof typeof conditions];
    const bound = Array.isArray(value) ? JSON.stringify(value) : typeof value === 'boolean' ? Number(value) : value;
    return { sql, values: sql.split('?').slice(1).fill(bound) };
  });
  return db
    .prepare(`SELECT ${columns} FROM decisions x JOIN items i ON i.id = x.item JOIN meetings m ON m.id = i.meeting
      WHERE ${['m.preferred', ...given.map(({ sql }) => sql)].join(' AND ')} ${ending}`)
    .all(...given.flatMap(({ values }) => values));
}

const somebody = fc.constantFrom(...Object.values(councils).flat());
const sum = fc.constantFrom(50, 1200, 99_999, 100_000, 250_000.5);
const values = {
  query: fc.constantFrom(...subjects),
  from: fc.constantFrom('2022', '2022-06', '2022-09-10', '2022-09-11'),
  until: fc.constantFrom('2023', '2023-04', '2023-08-10', '2023-08-09'),
  body: fc.subarray(Object.keys(councils), { minLength: 1 }),
  outcome: fc.subarray([...outcomes], { minLength: 1 }),
  ...{ movedBy: somebody, opposedBy: somebody, abstainedBy: somebody, missedBy: somebody, minSum: sum, maxSum: sum },
  currency: fc.constantFrom('GBP', 'EUR'),
  ...{ divided: fc.boolean(), withAttachments: fc.boolean(), closed: fc.boolean() },
  ...{ confirmed: fc.boolean(), uncertain: fc.boolean() },
};
const someFilters = fc
  .tuple(fc.record(values), fc.subarray(Object.keys(values), { maxLength: 4 }))
  .map(([all, names]) => Object.fromEntries(Object.entries(all).filter(([name]) => names.includes(name))));

const list = (db: Db, input: object = {}) => listDecisions(db, decisionsQuery.parse(input));
const drawn = async () => openForReading(await catalogueOf(...(await drawnMeetings(seed, 30))));

it('gives the rows, order and counts of SQL for any combination of filters', async () => {
  using db = await drawn();
  let withRows = 0;
  const property = fc.property(someFilters, fc.constantFrom(...decisionOrders), fc.nat(12), (filters, sort, cursor) => {
    const ids = bySql(db, filters, 'x.id', `ORDER BY ${orders[sort]}`).map(({ id }) => id);
    const page = list(db, { ...filters, sort, cursor, limit: 5, countBy: countKeys, facets: true });
    withRows += Number(ids.length > 0);
    expect(matchingDecisions(db, { ...filters, sort })).toEqual(ids);
    expect([page.total, page.next]).toEqual([ids.length, cursor + 5 < ids.length ? String(cursor + 5) : null]);
    expect(page.decisions.map(({ id }) => id)).toEqual(ids.slice(cursor, cursor + 5));
    const grouped = (key: string, given: object = filters) =>
      new Map(
        bySql(db, given, `${key} AS value, count(*) AS count`, 'GROUP BY 1').map((row) => [row.value, row.count]),
      );
    const quarter = "substr(m.date, 1, 4) || '-Q' || ((substr(m.date, 6, 2) + 2) / 3)";
    const keys = {
      year: 'substr(m.date, 1, 4)',
      quarter,
      month: 'substr(m.date, 1, 7)',
      body: 'm.body_id',
      outcome: 'x.outcome',
    };
    for (const [name, key] of Object.entries(keys))
      expect(new Map(page.counts?.[name as 'year']?.map(({ value, count }) => [value, count]))).toEqual(grouped(key));
    const total = (more: object) => bySql(db, { ...filters, ...more }, 'count(*) AS n', '')[0]?.n;
    for (const { value, count } of page.facets?.outcome ?? []) expect(count).toBe(total({ outcome: [value] }));
    for (const { name, count } of page.facets?.body ?? []) expect(count).toBe(total({ body: [name] }));
    for (const { name, count } of page.facets?.missedBy ?? []) expect(count).toBe(total({ missedBy: name }));
    expect(page.facets?.divided).toBe(total({ divided: true }));
    if (!('opposedBy' in filters))
      for (const { name, opposed } of page.counts?.person ?? []) expect(opposed).toBe(total({ opposedBy: name }));
  });
  await fc.assert(property, { seed, numRuns: Number(process.env.FUZZ_CASES ?? 100) });
  expect(withRows).toBeGreaterThan(Number(process.env.FUZZ_CASES ?? 100) / 2);
});

it('gives each person the figures of the lists that they open', async () => {
  using db = await drawn();
  const { people } = listPeople(
    db,
    peopleQuery.parse({ per: 'person', votes: 'true', sort: 'opposed', order: 'descending' }),
  );
  const opposed = people.map(({ votes }) => Number(votes?.opposed));
  expect(opposed[0]).toBeGreaterThan(0);
  expect(opposed).toEqual(opposed.toSorted((one, other) => other - one));
  for (const { id, votes } of people)
    for (const [role, count] of Object.entries(votes ?? {})) expect(list(db, { [`${role}By`]: id }).total).toBe(count);
});

it('compares two members in the divided votes in which both took a side', async () => {
  using db = await drawn();
  const { pairs, members } = agreementOf(db, { body: 'Town Council', from: '2022-03' });
  const expected = db.prepare(`SELECT count(*) AS votes, sum(a."option" = b."option") AS alike,
    sum(a."option" = 'no' AND b."option" = 'no') AS against FROM voting_record a JOIN voting_record b USING (vote)
    JOIN votes v ON v.id = vote WHERE a.person = ? AND b.person = ? AND a.date >= '2022-03' AND v.yes > 0 AND v.no > 0
    AND a."option" IN ('yes', 'no') AND b."option" IN ('yes', 'no')`);
  expect([members.length, pairs.length]).toEqual([5, 10]);
  for (const { one, other, ...counts } of pairs) expect(counts).toEqual({ ...expected.get(one, other) });
});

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
