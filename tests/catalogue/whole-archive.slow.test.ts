// The organizations and bodies of whole archives.
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { currentPersonId } from '#catalogue/current-ids.ts';
import { spellingOf } from '#catalogue/links/edits/filing.ts';
import { appendEdit, digestOf, documentAnchor } from '#catalogue/links/edits/repository.ts';
import { bodiesNamed } from '#catalogue/search/filters.ts';
import { search } from '#catalogue/search/search.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, reading, testFolder, updated } from './archive.ts';
import { board, firstNames, lines, meeting, months, strangers, surnames } from './club.ts';
import { decision, item, section, storeOf } from './invented.ts';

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

  it.each([
    ['with visitors', [...board, ...strangers], 1],
    ['with other people', strangers, 2],
  ])('outvotes a recurring name only for the same members: %s', async (_, listed, count) => {
    const venue = [3, 7].map((month) =>
      meeting(month, listed, { name: `at ${month}`, date: `2020-0${month}-25`, organization: 'Corn Hall' }),
    );
    expect(await bodiesOf(...months(0, 12, board), ...venue)).toHaveLength(count);
  });

  it('outvotes a department that few of the later minutes print, also on the day of another document', async () => {
    const department = [8, 9].map((month) => meeting(month, board, { name: `by ${month}`, organization: 'Dept B' }));
    const later = months(10, 4, board, unnamed);
    expect(await bodiesOf(...months(0, 9, board), ...department, ...later)).toEqual(['Elm Rowing Club | Board | 15']);
  });

  const inTurns = (one: string, other: string, members = board) =>
    [one, one, other, other, one, one, one, other, other].map((organization, month) =>
      meeting(month, organization === one ? board : members, { organization }),
    );

  it.each([
    ['Stadt Aldorf', 'Stadt Aldorf a. d. Isar'],
    ['City of Elm', 'City of Elm 100 E. Main'],
    ['Gemeinde Aldorf', 'Gemeinde Aldorf Marktplatz 1'],
    ['Grundejerforeningen, afsnit 3', 'GF-3'],
    ['Elm Rowing Club', 'ERC'],
    ['Mairie de Valbois', 'Commune de Valbois'],
  ])('%s is also %s, but only with the same members', async (one, other) => {
    expect(await bodiesOf(...inTurns(one, other))).toEqual([`${one} | Board | 9`]);
    expect(await bodiesOf(...inTurns(one, other, strangers))).toHaveLength(2);
  });

  it('is named without its street, and keeps the ids that had it', async () => {
    const file = await catalogueOf(...inTurns('City of Elm 100 E. Main', 'City of Elm'));
    const old = 'city-of-elm-100-e-main/board';
    expect(reading(file, (db) => [bodiesNamed(db, old), currentPersonId(db, `${old}/ada-finch`)])).toEqual([
      ['city-of-elm/board'],
      'city-of-elm/board/ada-finch',
    ]);
  });

  it.each([
    ['Grundejerforeningen, afsnit 3', 'GF-4'],
    ['Elm Water Ltd', 'Elm Water Holding Ltd'],
  ])('%s is not %s, even with the same members', async (one, other) => {
    expect(await bodiesOf(...inTurns(one, other))).toHaveLength(2);
  });

  it.each([[[1, 2, 3, 4, 5, 6]], [[2, 5]]])(
    'stays apart from a sister that also meets in the months %j',
    async (held) => {
      const sister = held.map((month) =>
        meeting(20 + month, board, { date: `2020-0${month}-17`, organization: 'Elm Sailing Club' }),
      );
      expect(await bodiesOf(...months(0, 6, board), ...sister)).toHaveLength(2);
    },
  );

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

  it("does not take in a neighbour's general meeting, which any association would name so", async () => {
    const general = (year: number, organization: string | null) =>
      meeting(12 * (year - 2020), [], { name: `General meeting ${year}`, body: 'General Meeting', organization });
    const own = [2020, 2021, 2022].map((year) => general(year, 'Elm Rowing Club'));
    const neighbour = months(1, 3, strangers, { organization: 'Oak Chess Club' });
    expect(await bodiesOf(...own, general(2023, null))).toEqual(['Elm Rowing Club | General Meeting | 4']);
    expect(await bodiesOf(...own, ...neighbour, general(2023, null))).toContain(
      'Elm Rowing Club | General Meeting | 3',
    );
  });

  it.each([
    ['STATE OF WINNEMAC COUNTY OF ELM', 'County of Elm'],
    ['Town of Oak Vale, County of Elm, State of Winnemac', 'Town of Oak Vale'],
    ['City and County of Elm', 'City and County of Elm'],
    ['Housing Authority of the City of Elm', 'Housing Authority of the City of Elm'],
  ])('under the letterhead %s is %s', async (organization, name) => {
    expect(await bodiesOf(...months(0, 4, board, { organization }))).toEqual([`${name} | Board | 4`]);
  });

  it('has one name in search results', async () => {
    const items = [item(1, 'Weir')];
    const file = await catalogueOf(
      ...months(0, 3, board, { items }),
      meeting(3, board, { items, organization: 'ELM ROWING CLUB' }),
    );
    const { hits } = reading(file, (db) => search(db, 'weir', {}, 10));
    expect(hits.map(({ organization }) => organization)).toEqual(Array(4).fill('Elm Rowing Club'));
  });

  it('is inferred from the text only if the body meets in that place, or its page is titled so', async () => {
    const text = 'Oak Vale Town Council wrote to Elm Park Town Council about the weir.';
    const heldIn = (location: string) =>
      months(0, 4, board, {
        ...unnamed,
        body: 'TOWN COUNCIL',
        items: [item(1, 'Weir', { sections: [section(text)] })],
      }).map((record) => ({ ...record, meeting: { ...record.meeting, location } }));
    expect(await bodiesOf(...heldIn('Corn Hall, Elm Park'))).toEqual(['Elm Park Town Council | Town Council | 4']);
    const downloaded = heldIn('Corn Hall').map((record) => ({
      ...record,
      file: { ...record.file, path: `Minutes - Elm Park Town Council/${record.file.name}` },
    }));
    expect(await bodiesOf(...downloaded)).toEqual(['Elm Park Town Council | Town Council | 4']);
    expect(await bodiesOf(...heldIn('Corn Hall'))).toEqual(['null | Town Council | 4']);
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

  it.each([
    ['elmwood', ['Elm Rowing Club | Board | 7']],
    ['minutes', ['Elm Rowing Club | Board | 4', 'Elm Rowing Club | Office | 3']],
  ])('go on under another name only if files such as 2020-%s show it', async (word, bodies) => {
    const records = Array.from({ length: 7 }, (_, at) =>
      meeting(at, board, { name: `${2020 + at}-${word}`, body: at < 4 ? 'Board' : 'Office' }),
    );
    expect(await bodiesOf(...records)).toEqual(bodies);
  });

  it('include a series that never prints its name', async () => {
    const series = months(0, 5, board, { body: null });
    expect(await bodiesOf(...series)).toEqual(['Elm Rowing Club | Unnamed body | 5']);
    expect(await bodiesOf(...series, meeting(5, board, { body: 'Water Board' }))).toEqual([
      'Elm Rowing Club | Unnamed body | 6',
    ]);
  });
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

it('counts no paper as a meeting, even if it lists the members', async () => {
  const agenda = { more: { documentKind: 'agenda' as const } };
  const items = [item(1, 'Weir', { decisions: [decision(1, 'Postponed.', { outcome: 'postponed' })] })];
  const index = meeting(5, [], { more: { documentKind: 'other' } });
  const held = [meeting(0, board, { items }), ...months(1, 2, board), meeting(4, board, agenda)];
  const file = await catalogueOf(...held, meeting(3, [], agenda), index);
  expect(lines(file, 'SELECT later_meetings FROM open_matters')).toEqual(['2']);
  expect(lines(file, 'SELECT meetings FROM body_years')).toEqual(['3']);
});
