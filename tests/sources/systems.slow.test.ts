// What each agenda system lists, from invented replies in the shape of the real ones.
import { expect, it } from 'vitest';
import { bodiesOf, isWanted } from '#sources/filters.ts';
import type { WebContext } from '#sources/source.ts';
import { bodyInTitle } from '#sources/systems/body-names.ts';
import { firstAgenda } from '#sources/systems/firstagenda.ts';
import { portalsOf } from '#sources/systems/portals.ts';
import { sitePage } from '../servers/council-site.ts';
import { danishMeetings, startFirstAgenda } from '../servers/firstagenda.ts';
import { startMock } from '../servers/mock.ts';

import { list, listAt, serve } from './systems.ts';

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
