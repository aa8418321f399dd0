// What CivicPlus lists, from invented pages in the shape of the real ones.
import { describe, expect, it } from 'vitest';
import { list, quick, serve } from './systems.ts';

it('CivicPlus: gets the other years from the search, and names one that it lacks', async () => {
  const section = (id: number, name: string, years: number[], shown?: number) =>
    `<div class="listing" id="cat${id}"><h2><span>&#9658</span>${name}</h2>
    ${years.map((year) => `<a href="javascript:changeYear(${year}, ${id}, 'a0')">${year}</a>`).join('')}
    <table><tr class="catAgendaRow"><td><p>Regular Meeting</p>
    ${['Agenda/_0203Y?html=true', 'Agenda/_0203Y?packet=true', 'Minutes/_0203Y']
      .map((path) => `<a href="/AgendaCenter/ViewFile/${path.replace('Y', `${shown}-${id}`)}">x</a>`)
      .join('')}</table></div>`;
  const { url } = await serve({
    '/AgendaCenter': () =>
      `<title>Agenda Center • Elmfield, OR • CivicEngage</title>${section(2, 'City Council', [2022, 2021], 2022)}${section(3, 'Tree Board', [2021, 2020], 2021)}`,
    '/AgendaCenter/Search/': ({ searchParams }) =>
      ({
        '02/01/2022': section(2, 'City Council', [], 2022),
        '02/01/2021': section(2, 'City Council', [], 2021) + section(3, 'Tree Board', [], 2021),
      })[searchParams.get('startDate') ?? ''] ?? '<p>None</p>',
  });
  const { rows, gaps, leftOut, entries } = await list(`${url}/AgendaCenter`);
  expect(rows.toSorted()).toEqual([
    '2021-02-03 City Council minutes',
    '2021-02-03 Tree Board minutes',
    '2022-02-03 City Council minutes',
  ]);
  expect([leftOut.length, entries[0]?.supplied?.organization]).toEqual([3, 'Elmfield, OR']);
  expect(gaps).toMatchObject([{ message: expect.stringContaining('2020 for Tree Board') }]);
  const one = await list(`${url}/AgendaCenter/City-Council-2`);
  expect([one.rows.length, one.codes]).toEqual([2, []]);
});

describe('CivicPlus, whose search drops rows', () => {
  const rowOf = (day: string, id: number) =>
    `<tr class="catAgendaRow"><td><a href="/AgendaCenter/ViewFile/Minutes/_${day.replaceAll('/', '')}-${id}">x</a>`;
  const section = (rows: string[]) =>
    `<div id="cat1"><h2>Council</h2><a href="javascript:changeYear(2021, 1)">2021</a><table>${rows.join('')}</table></div>`;
  const centre = (days: string[], most: number, shown: string[] = []) =>
    serve({
      '/AgendaCenter': () => section(shown.map(rowOf)),
      '/AgendaCenter/Search/': ({ searchParams }) => {
        const [start, end] = [searchParams.get('startDate') ?? '', searchParams.get('endDate') ?? ''];
        return section(days.flatMap((day, id) => (day >= start && day <= end ? rowOf(day, id) : [])).slice(0, most));
      },
    });

  it('asks by the month, and in shorter ranges where that gives many', async () => {
    const days = Array.from({ length: 150 }, (_, at) => `03/${10 + (at % 20)}/2021`);
    const { url } = await centre([...days, '12/31/2021'], 120);
    const { entries, codes } = await list(`${url}/AgendaCenter`);
    expect([entries.length, codes]).toEqual([151, []]);
  });

  it.each([
    ['one day may be cut short', Array(130).fill('03/10/2021'), 120, [], /cut its 120 rows/],
    ['the first page shows more', ['03/10/2021', '03/11/2021'], 1, ['03/10/2021', '03/11/2021'], /lacks .* Council/],
    ['a row has no day', ['03/10/2021'], 9, ['03/10/2021', '13/45/2021'], /no valid day/],
  ])('has a gap where %s', async (_, days, most, shown, message) => {
    const { entries, gaps } = await list(`${(await centre(days, most, shown)).url}/AgendaCenter`);
    expect([entries.length > 0, gaps]).toMatchObject([
      true,
      [{ isGap: true, message: expect.stringMatching(message) }],
    ]);
  });

  it('has no gap for a year of which a quick update asks only a part', async () => {
    const { url } = await centre(['03/10/2021'], 9);
    const found = await list(`${url}/AgendaCenter`, { quick: { ...quick, meetingsFrom: '2021-07-04' } });
    expect([found.rows, found.codes]).toEqual([[], []]);
  });
});
