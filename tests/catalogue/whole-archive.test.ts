// Whole archives: organizations, bodies, rosters and offices, and what one wrong document may change.
import path from 'node:path';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { spellingOf } from '../../catalogue/links/edits/bodies.ts';
import { appendEdit, digestOf, documentAnchor } from '../../catalogue/links/edits/repository.ts';
import type { Attendance, MinutesRecord } from '../../schemas/record.ts';
import { catalogueOf, dumped, rowsOf, testFolder, updated } from './archive.ts';
import {
  ballot,
  decision,
  inventedRecord,
  item,
  keep,
  on,
  person,
  type Said,
  section,
  storeOf,
  vote,
} from './invented.ts';

type Listed = string | readonly [string, Partial<Attendance>];

const board = ['Ada Finch', 'Boris Plum', 'Cora Reed', 'Dan Quill', 'Eve Marsh'];
const strangers = ['Finn Oakes', 'Gwen Lowe', 'Hugo Stern', 'Ivy Brook', 'Jon Vale'];
const surnames = board.map((name) => name.split(' ')[1] ?? '');
const firstNames = board.map((name) => name.split(' ')[0] ?? '');

/** The tenth of the month, counted from January 2020. */
const dateOf = (month: number) => new Date(Date.UTC(2020, month, 10)).toISOString().slice(0, 10);

function meeting(month: number, listed: readonly Listed[], more: Partial<Said> = {}): MinutesRecord {
  return inventedRecord({
    name: `minutes-${1000 + month}`,
    language: 'en',
    organization: 'Elm Rowing Club',
    body: 'Board',
    date: dateOf(month),
    attendance: listed.map((entry, at) =>
      typeof entry === 'string' ? person(at + 1, entry) : person(at + 1, ...entry),
    ),
    ...more,
  });
}

const months = (from: number, count: number, listed: readonly Listed[], more: Partial<Said> = {}) =>
  Array.from({ length: count }, (_, at) => meeting(from + at, listed, more));

const lines = (file: string, sql: string) => rowsOf(file, sql).map((row) => Object.values(row).map(String).join(' | '));

async function bodiesOf(...records: MinutesRecord[]) {
  return lines(
    await catalogueOf(...records),
    'SELECT b.organization, b.name, count(*) FROM meetings m LEFT JOIN bodies b ON b.id = m.body_id GROUP BY b.id ORDER BY 3 DESC, 1, 2',
  );
}

describe('the organization of an archive', () => {
  const unnamed = { organization: null };

  it.each([[firstNames], [surnames]])('is one if the minutes list only %j', async (names) => {
    expect(await bodiesOf(...months(0, 5, names, unnamed), meeting(5, board, unnamed))).toEqual(['null | Board | 6']);
  });

  it('is not named by one record, but by two', async () => {
    const series = months(0, 8, board, unnamed);
    expect(await bodiesOf(...series, meeting(8, board, { organization: 'Harbour Trust' }))).toEqual([
      'null | Board | 9',
    ]);
    expect(await bodiesOf(...series, ...months(8, 2, board))).toEqual(['Elm Rowing Club | Board | 10']);
  });

  it('outvotes a misreading that recurs', async () => {
    const venue = [3, 7].map((month) =>
      meeting(month, board, { name: `at ${month}`, date: `2020-0${month}-25`, organization: 'Corn Hall' }),
    );
    expect(await bodiesOf(...months(0, 12, board), ...venue)).toEqual(['Elm Rowing Club | Board | 14']);
  });

  it('stays apart from a sister company with the same board', async () => {
    const sister = [3, 7].map((month) =>
      meeting(month, board, { name: `at ${month}`, organization: 'Elm Sailing Club' }),
    );
    expect(await bodiesOf(...months(0, 12, board), ...sister)).toHaveLength(2);
  });

  it.each([
    ['Elm Rowing Club', 'Oak Chess Club'],
    [null, 'Oak Chess Club'],
    [null, null],
  ])('%s stays apart from %s, whose files are named alike', async (one, other) => {
    const others = months(0, 4, strangers, { organization: other }).map((record, at) =>
      meeting(at, strangers, { name: `minutes-${2000 + at}`, organization: record.meeting.organization }),
    );
    expect(await bodiesOf(...months(0, 6, board, { organization: one }), ...others)).toEqual([
      `${one} | Board | 6`,
      `${other} | Board | 4`,
    ]);
  });

  it('takes in a file that lists nobody, if it is named like the others', async () => {
    const series = months(0, 4, board);
    expect(await bodiesOf(...series, meeting(4, [], unnamed))).toEqual(['Elm Rowing Club | Board | 5']);
    expect(await bodiesOf(...series, meeting(4, [], { ...unnamed, name: 'letter' }))).toHaveLength(2);
  });

  it('is inferred from the text only if the body meets in that place', async () => {
    const text = 'Oak Vale Town Council wrote to Elm Park Town Council about the weir.';
    const heldIn = (location: string) =>
      months(0, 4, board, {
        ...unnamed,
        body: 'TOWN COUNCIL',
        items: [item(1, 'Weir', { sections: [section(text)] })],
      }).map((record) => ({ ...record, meeting: { ...record.meeting, location } }));
    expect(await bodiesOf(...heldIn('Corn Hall, Elm Park'))).toEqual(['Elm Park Town Council | TOWN COUNCIL | 4']);
    expect(await bodiesOf(...heldIn('Corn Hall'))).toEqual(['null | TOWN COUNCIL | 4']);
  });
});

describe('the bodies of an archive', () => {
  it.each(['Regional Water Board', 'Proposal', 'Special Meeting', null])('are not named by one %s', async (body) => {
    expect(await bodiesOf(...months(0, 5, board), meeting(5, board, { body }))).toEqual([
      'Elm Rowing Club | Board | 6',
    ]);
  });

  it.each([
    ['Annual General Meeting', board],
    ['Regatta Committee', ['Ada Finch', 'Cora Reed', 'Ivy Brook']],
  ])('include the one meeting of the %s', async (body, listed) => {
    expect(await bodiesOf(...months(0, 5, board), meeting(5, listed, { body }))).toHaveLength(2);
  });

  it('keep their meetings when a new template shortens the name, but not if both names go on', async () => {
    const long = months(0, 4, board, { body: 'Regatta Board' });
    expect(await bodiesOf(...long, ...months(4, 5, board))).toEqual(['Elm Rowing Club | Board | 9']);
    expect(await bodiesOf(...long, ...months(-3, 3, board), ...months(4, 3, board))).toHaveLength(2);
  });

  it('include a series that never prints its name', async () => {
    const series = months(0, 5, board, { body: null });
    expect(await bodiesOf(...series)).toEqual(['Elm Rowing Club | Unnamed body | 5']);
    expect(await bodiesOf(...series, meeting(5, board, { body: 'Water Board' }))).toEqual([
      'Elm Rowing Club | Unnamed body | 6',
    ]);
  });
});

describe('the roster', () => {
  const linked = async (name: string, ...records: MinutesRecord[]) =>
    lines(
      await catalogueOf(...records),
      `SELECT p.name, p.ambiguous FROM attendance a JOIN people p ON p.id = a.person JOIN meetings m ON m.id = a.meeting
        WHERE a.name = '${name}' ORDER BY m.date`,
    );
  const rest = board.filter((name) => name !== 'Dan Quill');

  it.each(['Quill', 'Dan', 'D. Quill', 'Dan Q.', 'Quill, Dan', 'QUILL Dan', 'Cllr Quill', 'Mr. D. Quill', 'Dan Quil'])(
    'links %s to the one member who fits',
    async (name) => {
      expect(await linked(name, ...months(0, 5, board), meeting(5, [...rest, name]))).toEqual(['Dan Quill | 0']);
    },
  );

  it('links a surname by the date, and leaves it ambiguous while two hold office', async () => {
    const [dan, both, zoe] = [board, [...board, 'Zoe Quill'], [...rest, 'Zoe Quill']];
    const records = [dan, dan, null, dan, both, null, both, zoe, null, zoe].map((listed, at) =>
      meeting(4 * at, listed ?? [...rest, 'Quill']),
    );
    expect(await linked('Quill', ...records)).toEqual(['Dan Quill | 0', 'Quill | 1', 'Zoe Quill | 0']);
  });

  it('does not take a member for a visitor of that surname', async () => {
    const visit = meeting(5, [...surnames, 'Zoe Quill']);
    expect(new Set(await linked('Quill', ...months(0, 5, surnames), visit))).toEqual(new Set(['Quill | 0']));
  });

  it('has a term for each stay, and none for staff or speakers', async () => {
    const clerk = ['Ivy Brook', { role: 'staff' }] as const;
    const file = await catalogueOf(
      ...months(0, 3, [...board, clerk]),
      meeting(3, [...rest, 'Ivy Brook', 'Jon Vale']),
      ...[10, 20, 30].map((month) => meeting(month, [...rest, clerk])),
      ...months(40, 3, [...board, clerk]),
    );
    expect(lines(file, "SELECT name, first_date, last_date FROM members WHERE name > 'D' ORDER BY 1, 2")).toEqual([
      'Dan Quill | 2020-01-10 | 2020-03-10',
      'Dan Quill | 2023-05-10 | 2023-07-10',
      'Eve Marsh | 2020-01-10 | 2023-07-10',
    ]);
    expect(lines(file, 'SELECT DISTINCT name FROM attendance_rate ORDER BY 1')).toEqual(board);
  });

  it('counts apologies, and says how many meetings are unknown', async () => {
    const away = meeting(2, [...rest, ['Quill', { status: 'excused' }]]);
    const file = await catalogueOf(...months(0, 2, board), away, meeting(3, rest), meeting(4, []), meeting(5, board));
    expect(rowsOf(file, "SELECT meetings, present, unknown FROM attendance_rate WHERE name = 'Dan Quill'")).toEqual([
      { meetings: 4, present: 3, unknown: 2 },
    ]);
  });

  it('finds a voter whom the attendance misses, and doubts one who is no member', async () => {
    const ballots = [ballot('Quill', null, 'no'), ballot('Resolution', null, 'no')];
    const items = [item(1, 'Oars', { votes: [vote(1, ballots, { mover: 'Cllr Finch', seconder: 'Carried' })] })];
    const file = await catalogueOf(...months(0, 3, board), meeting(3, rest, { items }));
    expect(lines(file, 'SELECT name FROM voting_record')).toEqual(['Dan Quill']);
    expect(lines(file, 'SELECT name FROM people ORDER BY 1')).toEqual(board);
    expect(lines(file, 'SELECT mover_person FROM votes')).toEqual(['elm-rowing-club/board/ada-finch']);
    expect(lines(file, 'SELECT kind, name FROM unknown_voters')).toEqual(['ballot | Resolution', 'seconder | Carried']);
  });
});

it('gives one row for a term of office, despite stand-ins, re-elections and the chairs of committees', async () => {
  const chairedBy = (chair: string) => board.map((name): Listed => (name === chair ? [name, { role: 'chair' }] : name));
  const electing = (name: string) => ({
    items: [
      item(1, 'Election', {
        decisions: [
          decision(1, 'Elected.', { outcome: 'elected', elected: [{ name, office: 'Chairman', evidence: on(3) }] }),
        ],
      }),
    ],
  });
  const [ada, boris] = [chairedBy('Ada Finch'), chairedBy('Boris Plum')];
  const file = await catalogueOf(
    meeting(0, ada, electing('Finch')),
    meeting(1, boris),
    meeting(2, ada, electing('Cora Reed')),
    meeting(3, ada, electing('Ada Finch')),
    ...months(4, 2, ada),
    meeting(6, ada, electing('Plum')),
    ...months(7, 2, boris),
  );
  expect(
    lines(file, 'SELECT name, office_key, first_date, last_date, succeeded_on FROM offices ORDER BY 2, 3'),
  ).toEqual([
    'Ada Finch | chair | 2020-01-10 | 2020-07-10 | 2020-07-10',
    'Boris Plum | chair | 2020-07-10 | 2020-09-10 | null',
    'Cora Reed | other-chair | 2020-03-10 | 2020-03-10 | null',
  ]);
});

describe('an edit that was made before the linking joined its target to another', () => {
  async function edited(records: MinutesRecord[], edit: Parameters<typeof appendEdit>[1]) {
    const store = await storeOf(...records);
    await appendEdit(store, edit);
    return (await updated(store, path.join(testFolder(), 'catalogue.sqlite'))).file;
  }
  const anchors = (records: MinutesRecord[]) => records.map(({ id }) => documentAnchor(id));

  it('moves a surname to the person whom the user chose, and nobody else', async () => {
    const [short, zoe] = [months(4, 1, surnames), months(90, 1, ['Zoe Quill'])];
    const target = (name: string, records: MinutesRecord[]) => ({
      id: digestOf(`elm-rowing-club/board/${name}`),
      documents: anchors(records),
      spellings: [digestOf(name)],
    });
    const targets = [target('Zoe Quill', zoe), target('Quill', short)];
    const file = await edited([...months(0, 4, board), ...short, ...zoe], {
      subject: 'person',
      action: 'merge',
      targets,
    });
    expect(lines(file, "SELECT names FROM people WHERE name LIKE '%Quill' ORDER BY 1")).toEqual([
      '["Dan Quill"]',
      '["Zoe Quill","Quill"]',
    ]);
  });

  it('renames only the meetings that it was made for', async () => {
    const [series, special] = [months(0, 4, board), months(4, 2, board, { body: 'Special Meeting' })];
    const spellings = special.map((record) => spellingOf(record.meeting));
    const file = await edited([...series, ...special], {
      subject: 'body',
      action: 'rename',
      targets: [{ id: digestOf('elm-rowing-club/special-meeting'), documents: anchors(special), spellings }],
      others: anchors(series.slice(0, 1)),
      name: 'Appeals Panel',
    });
    expect(lines(file, 'SELECT body, meetings FROM body_years ORDER BY 1')).toEqual(['Appeals Panel | 2', 'Board | 4']);
  });
});

describe('for any archive', () => {
  const runs = { seed: Number(process.env.FUZZ_SEED ?? 63), numRuns: Number(process.env.FUZZ_CASES ?? 12) };
  const forms = [board, surnames, firstNames, board.map((name) => name.replace(/\w+ /, `${name[0]}. `))];

  /** The lists change their form every four meetings, and one member may be missing. */
  const archives = fc
    .record({
      organization: fc.constantFrom('Elm Rowing Club', null),
      periods: fc.array(fc.constantFrom(...forms.filter((form) => form !== firstNames)), {
        minLength: 1,
        maxLength: 2,
      }),
      informal: fc.boolean(),
      missing: fc.array(fc.nat(14), { minLength: 16, maxLength: 16 }),
    })
    .map(({ organization, periods, informal, missing }) =>
      [...(informal ? [firstNames] : []), board, ...periods].flatMap((form, period) =>
        [0, 1, 2, 3].map((at) => {
          const month = 4 * period + at;
          return meeting(
            month,
            form.filter((_, index) => at < 2 || index !== missing[month]),
            { organization },
          );
        }),
      ),
    );

  const faults = fc.oneof(
    fc.record({ organization: fc.constantFrom('Harbour Trust', 'Elm', 'Elm Rowing Club Hall', 'Ada Finch') }),
    fc.record({ body: fc.constantFrom('Harbour Committee', 'Bord', 'The Meeting') }),
    fc.record({ date: fc.constantFrom('1920-03-04', '2019-02-02', '2020-03-10', '2024-05-06') }),
    fc
      .constantFrom('Zoe Quill', 'Dan Quilt', 'Dan Peter Quill', 'Ada Quill', 'Resolution', 'Quill Marsh')
      .map((wrong) => ({ attendance: board.map((name, at) => person(at + 1, name === 'Dan Quill' ? wrong : name)) })),
  );

  it('the order of import does not matter', async () => {
    const orders = fc
      .tuple(archives, faults)
      .map(([records, fault]) => [...records, meeting(20, board, fault)])
      .chain((records) => fc.shuffledSubarray(records, { minLength: records.length }));
    const property = fc.asyncProperty(orders, async (records) => {
      const [store, file] = [await storeOf(), path.join(testFolder(), 'catalogue.sqlite')];
      for (const [at, record] of records.entries()) {
        await keep(store, record);
        if (at % 3 === 0) await updated(store, file);
      }
      await updated(store, file);
      expect(dumped(file)).toEqual(dumped(await catalogueOf(...records.toReversed())));
    });
    await fc.assert(property, { ...runs, numRuns: Math.ceil(runs.numRuns / 3) });
  });

  it('one added document with a wrong organization, body, date or name changes nothing about the others', async () => {
    const property = fc.asyncProperty(archives, faults, async (records, fault) => {
      const { organization } = records[0]?.meeting ?? {};
      const business = [item(1, 'New oars', { sections: [section('Twelve oars were ordered for 900 pounds.')] })];
      const added = meeting(records.length, board, { organization: organization ?? null, items: business, ...fault });
      // The id of an organization without a name holds that of one of its documents, so it is left out.
      const facts = (file: string) =>
        lines(
          file,
          `SELECT m.id, m.date, m.preferred, b.organization, b.name AS body, a.name, p.name AS linked, p.ambiguous, p.member, p.id AS person
            FROM meetings m LEFT JOIN bodies b ON b.id = m.body_id JOIN attendance a ON a.meeting = m.id JOIN people p ON p.id = a.person
            WHERE m.id <> '${added.id}' ORDER BY a.id`,
        ).map((line) => line.replace(/\/[0-9a-f]{12}\//, '/'));
      expect(facts(await catalogueOf(...records, added))).toEqual(facts(await catalogueOf(...records)));
    });
    await fc.assert(property, { ...runs, numRuns: 3 * runs.numRuns });
  });
});

it('counts no bare agenda as a meeting, but minutes that were taken for one', async () => {
  const agenda = { more: { documentKind: 'agenda' as const } };
  const file = await catalogueOf(...months(0, 3, board), meeting(3, [], agenda), meeting(4, board, agenda));
  expect(lines(file, 'SELECT meetings FROM body_years')).toEqual(['4']);
});
