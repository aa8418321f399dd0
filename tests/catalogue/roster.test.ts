import { describe, expect, it } from 'vitest';
import { currentPersonId } from '#catalogue/current-ids.ts';
import { slug } from '#catalogue/links/names.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, reading, rowsOf } from './archive.ts';
import { board, lines, meeting, months, surnames } from './club.ts';
import { ballot, item, vote } from './invented.ts';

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

  it("counts a member's apologies although their confidence is low, but not a stranger's", async () => {
    const doubtful = { status: 'excused', confidence: 0.5 } as const;
    const file = await catalogueOf(
      ...months(0, 3, board),
      meeting(3, [...rest, ['Quill', doubtful], ['Vale', doubtful]]),
    );
    expect(lines(file, 'SELECT name, percent, doubtful FROM attendance_rate WHERE percent < 100')).toEqual([
      'Dan Quill | 75 | 0',
    ]);
  });

  it.each([
    ['every meeting names the voters', 1, 0],
    ['they are seldom named', 8, 1],
  ])('judges a regular who never votes where %s', async (_, interval, member) => {
    const items = [
      item(1, 'Oars', {
        votes: [
          vote(
            1,
            rest.map((name) => ballot(name, null, 'no')),
          ),
        ],
      }),
    ];
    const records = Array.from({ length: 8 }, (_, at) => meeting(at, board, at % interval === 0 ? { items } : {}));
    expect(rowsOf(await catalogueOf(...records), "SELECT member FROM people WHERE name = 'Dan Quill'")).toEqual([
      { member },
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

it('links a member who goes by a middle name', async () => {
  const file = await catalogueOf(...months(0, 5, board.with(3, 'R. Dan Quill')), meeting(5, board));
  expect(lines(file, "SELECT name, member FROM people WHERE name LIKE '%Quill'")).toEqual(['R. Dan Quill | 1']);
});

describe('a list that is read wrongly in some meetings', () => {
  const rest = board.filter((name) => name !== 'Dan Quill');

  it.each([
    ['D.J. Quill', 'DJ Quill', 1],
    ['D.J. Quill', 'DK Quill', 2],
    ['Dan Roehl', 'Dan Rohel', 1],
    ['Dan Lein', 'Dan Lien', 2],
  ])('makes of %s and %s %i people', async (one, other, count) => {
    const file = await catalogueOf(...months(0, 3, [...rest, one]), ...months(3, 2, [...rest, other]));
    expect(lines(file, "SELECT id FROM people WHERE name LIKE 'D%'")).toHaveLength(count);
    const id = `elm-rowing-club/board/${slug(other)}`;
    expect(reading(file, (db) => currentPersonId(db, id))).not.toBeNull();
  });

  it('confirms neither a title nor a bare name that is listed once', async () => {
    const sure = { confidence: 0.95 };
    const file = await catalogueOf(
      ...months(0, 3, [...board, ['Ivy Brook', { role: 'staff', title: 'Coach/Harbour Master', ...sure }]]),
      ...months(3, 2, [...board, ['Harbour Master', sure]]),
      meeting(5, [...board, ['Jon Vale Rigger', { role: 'guest', ...sure }]]),
    );
    expect(lines(file, "SELECT name, member, confirmed FROM people WHERE name > 'H' ORDER BY 1")).toEqual([
      'Harbour Master | 0 | 0',
      'Ivy Brook | 0 | 1',
      'Jon Vale Rigger | 0 | 0',
    ]);
  });

  it("rates a member's entry as staff during the term, but not after it", async () => {
    const asStaff = (month: number) => meeting(month, [...rest, ['Dan Quill', { role: 'staff' }]]);
    const file = await catalogueOf(...months(0, 3, board), asStaff(3), meeting(4, board), asStaff(5));
    expect(lines(file, "SELECT meetings, present FROM attendance_rate WHERE name = 'Dan Quill'")).toEqual(['5 | 5']);
  });

  it('gives no rate to a clerk who never votes and was absent once', async () => {
    const ballots = board.map((name) => ballot(name, null, 'no'));
    const items = [item(1, 'Oars', { votes: [vote(1, ballots)] })];
    const records = Array.from({ length: 6 }, (_, at) =>
      meeting(at, [...board, ['Ivy Brook', { role: 'secretary', status: at === 2 ? 'absent' : 'present' }]], { items }),
    );
    expect(lines(await catalogueOf(...records), 'SELECT name FROM attendance_rate ORDER BY 1')).toEqual(board);
  });
});

it('makes no member of a regular who has no role beside the list of members', async () => {
  const file = await catalogueOf(...months(0, 4, [...board, ['Ivy Brook', { role: 'unknown' }]]));
  expect(lines(file, 'SELECT name FROM people WHERE member ORDER BY name')).toEqual(board.toSorted());
});
