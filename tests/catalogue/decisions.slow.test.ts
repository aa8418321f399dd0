// The list of decisions, its counts and the votes across members, against SQL that is written independently.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { listPeople, peopleQuery } from '#catalogue/browse/people.ts';
import { openForReading } from '#catalogue/database.ts';
import { agreementOf } from '#catalogue/decisions/agreement.ts';
import { listDecisions, matchingDecisions } from '#catalogue/decisions/list.ts';
import { countKeys, decisionOrders, decisionsQuery } from '#catalogue/decisions/options.ts';
import { catalogueOf } from './archive.ts';
import { councils, drawnMeetings, outcomes, subjects } from './decisions.ts';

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
