// What each agenda system lists, from invented replies in the shape of the real ones.
import { describe, expect, it } from 'vitest';
import { bodiesOf, isWanted } from '#sources/filters.ts';
import type { WebContext } from '#sources/source.ts';
import { bodyInTitle } from '#sources/systems/body-names.ts';
import { firstAgenda } from '#sources/systems/firstagenda.ts';
import { portalsOf } from '#sources/systems/portals.ts';
import { sitePage } from '../servers/council-site.ts';
import { danishMeetings, startFirstAgenda } from '../servers/firstagenda.ts';
import { type MockResponse, startMock } from '../servers/mock.ts';

import { list, listAt, quick, serve } from './systems.ts';

it.each([
  ['https://elmfield.legistar.com/Calendar.aspx', 'Legistar https://webapi.legistar.com/v1/elmfield/'],
  ['https://webapi.legistar.com/v1/elmfield/bodies', 'Legistar https://webapi.legistar.com/v1/elmfield/'],
  ['https://elmfield.portal.civicclerk.com/?category_id=7', 'CivicClerk https://elmfield.api.civicclerk.com/v1/ 7'],
  ['https://elmfield.primegov.com/public/portal', 'PrimeGov https://elmfield.primegov.com/'],
  ['https://example.org/AgendaCenter/City-Council-2', 'CivicPlus https://example.org/AgendaCenter 2'],
  ['https://dagsordener-referater.elmeby.dk/', 'FirstAgenda https://dagsordener-referater.elmeby.dk/'],
  ['https://example.org/webservice/oparl/v1.0/system', 'OParl https://example.org/webservice/oparl/v1.0/system'],
  ['https://udvalg.elmeby.dk/vis?Referat-Byraadet&id=a1', 'FirstAgenda https://udvalg.elmeby.dk/ a1'],
  ['https://elmfield.moderngov.co.uk/', 'ModernGov https://elmfield.moderngov.co.uk/'],
  ['https://example.org/democracy/mgWebService.asmx?WSDL', 'ModernGov https://example.org/democracy/'],
  ['https://example.org/ieListMeetings.aspx?CommitteeId=7', 'ModernGov https://example.org/ 7'],
  ['https://example.org/mgConvert2PDF.aspx?ID=1', undefined],
  ['https://example.org/mgUserInfo.aspx?UID=1', undefined],
  ['https://elmfield.legistar.com/View.ashx?M=M&ID=1', undefined],
  ['https://example.org/AgendaCenter/ViewFile/Minutes/_02222022-449', undefined],
  ['https://www.primegov.com/', undefined],
  ['https://example.org/oparl/files/1.pdf', undefined],
])('recognises %s without a request', (address, key) => {
  expect(portalsOf({} as WebContext)(new URL(address))?.key.trim()).toBe(key);
});

it('names the outage of a host that is named like FirstAgenda', async () => {
  const { url } = await startMock(({ url }) => ({ status: url.pathname === '/robots.txt' ? 404 : 500 }));
  const location = { ...firstAgenda.locate(new URL('https://dagsordener.elmeby.dk/')), root: new URL(url) };
  expect((await listAt(firstAgenda, location)).codes).toEqual(['unavailable']);
});

it.each([
  ['Kulturudvalget', ['Kulturudvalget']],
  ['Referater fra Kulturudvalget', ['Kulturudvalget']],
  ['Byråd og udvalg', ['Byrådet', 'Kulturudvalget']],
  ['Byrådet og udvalgene', ['Byrådet', 'Kulturudvalget']],
  ['Dagsordener og referater', ['Byrådet', 'Kulturudvalget']],
])('takes from a portal what the page "%s" that links to it is about', async (heading, bodies) => {
  const { council, culture } = danishMeetings();
  const portal = await startFirstAgenda([council, culture]);
  const { url } = await serve({ '/politik/side': () => sitePage(heading, `<a href="${portal.url}">Se referater</a>`) });
  const { entries, leftOut, otherLists } = await list(`${url}/politik/side`);
  expect(entries.map(({ body }) => body)).toEqual(bodies);
  expect([leftOut.length, otherLists]).toEqual(bodies.length > 1 ? [0, []] : [1, [portal.url]]);
});

it('CivicClerk: follows its pages, keeps the local day, and takes nothing unpublished', async () => {
  const event = (day: number, files: object[], others = {}) => ({
    eventName: 'Library Board Meeting',
    startDateTime: `2024-05-${day}T23:30:00Z`,
    categoryName: 'City Council',
    isPublished: 'Published',
    minutesFile: { fileName: null },
    publishedFiles: files.map((file, at) => ({ fileId: 10 * day + at, type: 'Minutes', name: 'Minutes', ...file })),
    ...others,
  });
  const { url } = await serve({
    '/v1/Events': ({ origin, searchParams }) =>
      searchParams.has('$skip')
        ? {
            value: [
              event(13, [{}], { isDeleted: true }),
              event(14, [{ name: 'Minutes 04/09/2024' }], { categoryName: 'General' }),
            ],
          }
        : {
            value: [
              event(10, [
                {},
                { type: 'Agenda Packet', name: 'Packet with minutes' },
                { name: 'Notice of Cancellation' },
              ]),
              event(11, [{}], { isPublished: 'Unpublished' }),
              event(12, [{ publishOn: '2999-01-01T00:00:00Z' }]),
            ],
            '@odata.nextLink': `${origin}/v1/Events?$skip=3`,
          },
  });
  const { rows, entries, withdrawn } = await list(`${url}/v1/Events`);
  expect(rows).toEqual(['2024-05-14 Library Board minutes', '2024-05-10 City Council minutes']);
  expect(entries.map(({ supplied }) => supplied?.date)).toEqual([undefined, '2024-05-10']);
  expect(entries[1]?.address).toBe(`${url}/v1/Meetings/GetMeetingFileStream(fileId=100,plainText=false)`);
  expect(withdrawn).toHaveLength(3);
});

it('PrimeGov: reads all years, and takes one format of each document', async () => {
  const file = (templateId: number, templateName: string, compileOutputType = 1, publishStatus = 1) => ({
    id: templateId + compileOutputType,
    ...{ templateId, templateName, compileOutputType, publishStatus },
  });
  const meetings = [
    {
      date: 'Oct 1, 2021',
      title: 'City Council Meeting',
      documentList: [file(1, 'HTML Journal', 3), file(1, 'Journal')],
    },
    { date: 'Jan 5, 2021', title: 'Arts Commission - Cancelled', documentList: [file(2, 'Agenda')] },
    {
      date: 'Dec 9, 2009',
      title: 'Special Arts Commission',
      documentList: [file(3, 'Summary Minutes'), file(4, 'Minutes', 1, 0)],
    },
  ];
  const path = '/api/v2/PublicPortal/List';
  const { url, requests } = await serve({
    [`${path}ArchivedMeetings`]: ({ searchParams }) =>
      meetings.filter(({ date }) => date.endsWith(searchParams.get('year') ?? '?')),
    [`${path}UpcomingMeetings`]: () => [],
  });
  const { rows, entries } = await list(`${url}${path}ArchivedMeetings?year=2021`, { papers: true });
  expect(rows).toEqual([
    '2021-10-01 City Council minutes',
    '2021-01-05 Arts Commission agenda cancelled',
    '2009-12-09 Arts Commission minutes',
  ]);
  expect(entries[0]?.address).toBe(`${url}/Public/CompiledDocument?meetingTemplateId=1&compileOutputType=1`);
  await list(`${url}${path}UpcomingMeetings`, { from: '2021-06-01' });
  expect(requests.at(-1)?.url.search).toBe('?year=2021');
});

it('PrimeGov: takes one edition of the minutes, sees it published again, and outlasts a bad year', async () => {
  let publishDate = '2024-03-20T10:00:00';
  const names = ['HTM Minutes', 'Summary Minutes', 'Draft Minutes', 'Minutes', 'Housing Authority Minutes'];
  const documentList = () =>
    names.map((templateName, id) => ({
      id,
      templateId: id,
      templateName,
      compileOutputType: 1,
      publishStatus: 1,
      publishDate,
    }));
  const { url } = await serve({
    '/api/v2/PublicPortal/ListUpcomingMeetings': () => [],
    '/api/v2/PublicPortal/ListArchivedMeetings': ({ search }) =>
      ({
        '?year=2025': '<h1>Error</h1>',
        '?year=2024': [{ date: 'soon' }, { date: 'Mar 5, 2024', title: 'City Council', documentList: documentList() }],
      })[search] ?? [],
  });
  const look = () => list(`${url}/api/v2/PublicPortal/ListArchivedMeetings`, { from: '2024-01-01' });
  const { entries, codes } = await look();
  expect(entries.map(({ name }) => name)).toEqual(['2024-03-05 Minutes', '2024-03-05 Housing Authority Minutes']);
  expect(codes).toEqual(['unexpected_reply', 'unexpected_reply']);
  publishDate = '2024-04-02T09:00:00';
  const [again] = (await look()).entries;
  expect([again?.address === entries[0]?.address, again?.stamp === entries[0]?.stamp]).toEqual([true, false]);
});

it.each([
  ['Cancelled - Regular Planning Commission Meeting (Hybrid)', 'Planning Commission'],
  ['Board of Supervisors Special Meeting', 'Board of Supervisors'],
  ['Budget Workshop', undefined],
  ['Joint Council and School Board Meeting', undefined],
])('finds the body of "%s"', (title, body) => expect(bodyInTitle(title)).toBe(body));

describe('OParl', () => {
  const type = (name: string) => `https://schema.oparl.org/1.1/${name}`;
  const file = (origin: string, name: string, others = {}) => {
    const id = `${origin}/files/${encodeURIComponent(name)}`;
    return { id, name, accessUrl: `${id}.pdf`, ...others };
  };
  const meeting = (origin: string, day: number, others: object) => ({
    ...{ id: `${origin}/m/${day}`, type: type('Meeting'), name: 'Rat (öffentlich/nicht öffentlich)' },
    ...{ start: `2023-06-${day}T19:00:00+02:00`, organization: [`${origin}/rat`], ...others },
  });
  const server = (meetings: (url: URL) => MockResponse['body']) =>
    serve({
      '/start': ({ origin }) => ({ type: type('System'), body: `${origin}/bodies` }),
      '/bodies': ({ origin }) => [{ type: type('Body'), name: 'Stadt Ulmenau', meeting: `${origin}/meetings` }],
      '/rat': () => '{"name": "Rat der\nStadt"}',
      '/meetings': meetings,
      '/oparl/system': ({ origin }) => ({ type: type('System'), body: `${origin}/bodies` }),
    });

  it('judges files by their names, and takes nothing closed or deleted', async () => {
    const { url } = await server(({ origin, search }) =>
      search
        ? {
            data: [
              meeting(origin, 13, { name: 'Rat (nicht öffentlich)', resultsProtocol: file(origin, 'Protokoll') }),
              meeting(origin, 16, { agendaItem: [{ auxiliaryFile: [file(origin, 'TOP 1 Protokollauszug')] }] }),
              meeting(origin, 14, {
                resultsProtocol: file(origin, 'Protokoll Eröffnung'),
                agendaItem: [
                  { public: false, auxiliaryFile: [file(origin, 'Protokoll TOP 1')] },
                  { public: true, auxiliaryFile: [file(origin, 'Protokoll TOP 2'), file(origin, 'Letztes Protokoll')] },
                ],
              }),
              { id: `${origin}/m/15`, type: type('Meeting'), deleted: true },
            ],
            links: [],
          }
        : {
            data: [
              meeting(origin, 11, {
                resultsProtocol: file(origin, 'Anwesenheit (Protokoll)'),
                verbatimProtocol: file(origin, 'T A G E S O R D N U N G ö'),
                auxiliaryFile: {
                  a: file(origin, 'Niederschrift öffentlich'),
                  b: file(origin, 'Niederschrift nö'),
                  c: file(origin, 'Niederschrift Word', { masterFile: file(origin, 'Niederschrift öffentlich').id }),
                },
              }),
              meeting(origin, 12, { resultsProtocol: file(origin, 'Protokoll alt', { deleted: true }) }),
            ],
            links: { next: `${origin}/meetings?page=2` },
          },
    );
    const { entries, withdrawn, codes } = await list(`${url}/oparl/system`);
    expect(entries.map(({ name }) => name)).toEqual([
      '2023-06-14 Protokoll Eröffnung',
      '2023-06-14 Protokoll TOP 2',
      '2023-06-11 Niederschrift öffentlich',
    ]);
    expect(entries[0]?.supplied).toMatchObject({ organization: 'Stadt Ulmenau', body: 'Rat der Stadt' });
    expect([withdrawn?.length, codes]).toEqual([4, []]);
  });

  it('asks for changes in a quick update, and for everything once a meeting is deleted', async () => {
    let isDeleted = false;
    const { url, requests } = await server(({ origin }) => ({ data: [meeting(origin, 11, { deleted: isDeleted })] }));
    expect((await list(`${url}/oparl/system`, { quick })).covers?.({ day: '2024-06-01' })).toBe(false);
    expect(requests.at(-1)?.url.search).toBe('?modified_since=2024-06-20T00:00:00%2B00:00');
    isDeleted = true;
    expect((await list(`${url}/oparl/system`, { quick })).covers?.({ day: '2020-06-01' })).toBe(true);
  });

  it('keeps what it has when a list runs in a circle', async () => {
    const { url } = await server(({ origin, href }) => ({
      data: [meeting(origin, 11, { resultsProtocol: file(origin, 'Protokoll') })],
      links: { next: href },
    }));
    expect(await list(`${url}/oparl/system`)).toMatchObject({
      rows: [expect.any(String)],
      codes: ['unexpected_reply'],
    });
  });

  it('loses only a part to a closed committee, a closed body, a bad meeting and a page that repeats', async () => {
    const { url } = await startMock(({ url: { pathname, origin, searchParams } }) => {
      const held = (day: number, committee: string) =>
        meeting(origin, day, {
          organization: [`${origin}/${committee}`],
          resultsProtocol: file(origin, `Protokoll ${day}`),
        });
      const bodies = ['closed', 'meetings'].map((path) => ({
        type: type('Body'),
        name: path,
        meeting: `${origin}/${path}`,
      }));
      const body = {
        '/oparl/system': { type: type('System'), body: `${origin}/bodies` },
        '/bodies': { data: bodies, links: { next: `${origin}/bodies?page=${Number(searchParams.get('page')) + 1}` } },
        '/meetings': [held(11, 'closed'), { type: 'Other' }, held(12, 'broken'), held(13, 'rat')],
        '/rat': { name: 'Rat' },
      }[pathname];
      return body ? { body } : { status: { '/closed': 401, '/broken': 500 }[pathname] ?? 404 };
    });
    const { entries, gaps } = await list(`${url}/oparl/system`);
    expect(entries.map(({ day, supplied }) => [day, supplied?.body])).toEqual([
      ['2023-06-13', 'Rat'],
      ['2023-06-11', undefined],
    ]);
    expect(gaps.map(({ address, code }) => `${address.replace(url, '')} ${code}`)).toEqual([
      '/bodies?page=1 unexpected_reply',
      '/closed sign_in',
      '/meetings unexpected_reply',
      '/broken unavailable',
    ]);
  });

  it('is recognised by its reply at any address', async () => {
    const { url } = await server(({ origin }) => [meeting(origin, 11, { resultsProtocol: file(origin, 'Protokoll') })]);
    expect((await list(`${url}/start`)).rows).toEqual(['2023-06-11 Rat der Stadt minutes']);
  });
});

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

it("FirstAgenda: takes one meeting from that meeting's link", async () => {
  const { council, culture } = danishMeetings();
  const portal = await startFirstAgenda([council, culture]);
  expect(await list(`${portal.url}vis?id=${culture.id}`)).toMatchObject({
    rows: ['2022-05-03 Kulturudvalget minutes'],
    codes: [],
  });
});

it('FirstAgenda: lists the other committees beside one of another form', async () => {
  const Moeder = [{ Id: 'a', Dato: '2023-03-14', Afsluttet: true }, { Id: 'b' }];
  const { url } = await serve({
    '/api/agenda/udvalgsliste': () => ({ Udvalg: { a: [{ Id: 7 }, { Id: '1', Navn: 'Byrådet', Moeder }] } }),
  });
  expect(await list(`${url}/api/agenda/udvalgsliste`)).toMatchObject({
    rows: ['2023-03-14 Byrådet minutes'],
    codes: ['unexpected_reply'],
  });
});

it.each([
  ['links to', (portal: string) => `<p><a href="${portal}">Dagsordener og referater</a></p>`],
  ['frames', (portal: string) => `<iframe src="${portal}"></iframe>`],
])('finds FirstAgenda from a page that %s it', async (_, markup) => {
  const portal = await startFirstAgenda([danishMeetings().council]);
  const { url } = await serve({ '/politik': () => sitePage('Politik', markup(portal.url)) });
  const { rows, codes, entries } = await list(`${url}/politik`);
  expect([rows, codes]).toEqual([['2023-03-14 Byrådet minutes'], []]);
  expect(entries[0]?.supplied?.organization).toBe('Elmeby Kommune');
});

it('leaves in what a filter cannot judge, and tells a whole name from a part', () => {
  const entry = { address: 'https://example.org/youth/1.pdf', name: 'Minutes, spring 2019', body: 'Youth Council' };
  const wanted = [
    { from: '2019-06-01' },
    { excludeBodies: ['Council'] },
    { exclude: ['example'] },
    { onlyMinutes: true },
  ];
  const unwanted = [
    { from: '2020-01-01' },
    { excludeBodies: ['youth council'] },
    { exclude: ['COUNCIL'] },
    { exclude: ['/youth/'] },
  ];
  expect([...wanted, ...unwanted].map((filters) => Number(isWanted(entry, filters))).join('')).toBe('11110000');
  expect([{}, { onlyMinutes: true }].map((filters) => isWanted({ ...entry, kind: 'agenda' }, filters))).toEqual([
    true,
    false,
  ]);
  expect(bodiesOf([entry, { ...entry, name: 'Minutes' }])[0]?.years).toEqual([
    { year: 2019, count: 1 },
    { year: null, count: 1 },
  ]);
});
