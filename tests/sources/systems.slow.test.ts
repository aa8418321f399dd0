// What each agenda system lists, from invented replies in the shape of the real ones.
import { describe, expect, it } from 'vitest';
import { acquireConverter } from '../../pipeline/formats/converter.ts';
import { statusColumn } from '../../schemas/edits/supplied.ts';
import { bodiesOf, isWanted } from '../../sources/filters.ts';
import { listAddress } from '../../sources/list-address.ts';
import type { WebContext } from '../../sources/source.ts';
import { bodyInTitle } from '../../sources/systems/body-names.ts';
import { portalsOf } from '../../sources/systems/portals.ts';
import { WebClient } from '../../sources/web/client.ts';
import { sitePage } from '../servers/council-site.ts';
import { danishMeetings, startFirstAgenda } from '../servers/firstagenda.ts';
import { type MockResponse, startMock } from '../servers/mock.ts';

async function list(address: string, options: Partial<WebContext> = {}) {
  const client = new WebClient({ allowPrivateAddresses: true, signal: new AbortController().signal });
  await client.startAt([new URL(address)]);
  const converter = await acquireConverter();
  try {
    const context = { client, converter, depth: 3, maxDocuments: 5_000, isFile: () => false, ...options };
    const listing = await listAddress(new URL(address), context);
    const rows = listing.entries.map(({ kind, day, body, supplied }) =>
      [day, body, kind, supplied?.extra?.[statusColumn]?.replace('published', '')].filter(Boolean).join(' '),
    );
    return { ...listing, rows, codes: listing.gaps.map(({ code }) => code) };
  } finally {
    await Promise.all([converter.release(), client.close()]);
  }
}

/** Answers by path, with JSON or a page. */
const serve = (routes: Record<string, (url: URL) => MockResponse['body']>) =>
  startMock(({ url }) => {
    const body = routes[url.pathname]?.(url);
    const headers = typeof body === 'string' ? { 'content-type': 'text/html; charset=utf-8' } : {};
    return body === undefined ? { status: 404 } : { body, headers };
  });

const quick = { meetingsFrom: '2024-01-01', changedFrom: '2024-06-20' };

it.each([
  ['https://elmfield.legistar.com/Calendar.aspx', 'Legistar https://webapi.legistar.com/v1/elmfield/'],
  ['https://webapi.legistar.com/v1/elmfield/bodies', 'Legistar https://webapi.legistar.com/v1/elmfield/'],
  ['https://elmfield.portal.civicclerk.com/?category_id=7', 'CivicClerk https://elmfield.api.civicclerk.com/v1/ 7'],
  ['https://elmfield.primegov.com/public/portal', 'PrimeGov https://elmfield.primegov.com/'],
  ['https://example.org/AgendaCenter/City-Council-2', 'CivicPlus https://example.org/AgendaCenter 2'],
  ['https://dagsordener-referater.elmeby.dk/', 'FirstAgenda https://dagsordener-referater.elmeby.dk/'],
  ['https://example.org/webservice/oparl/v1.0/system', 'OParl https://example.org/webservice/oparl/v1.0/system'],
  ['https://elmfield.legistar.com/View.ashx?M=M&ID=1', undefined],
  ['https://example.org/AgendaCenter/ViewFile/Minutes/_02222022-449', undefined],
  ['https://www.primegov.com/', undefined],
  ['https://example.org/oparl/files/1.pdf', undefined],
])('recognises %s without a request', (address, key) => {
  expect(portalsOf({} as WebContext)(new URL(address))?.key.trim()).toBe(key);
});

describe('Legistar', () => {
  const event = (origin: string, id: number, others = {}) => ({
    EventId: id,
    EventBodyName: 'Parks Board',
    EventDate: `2024-03-${String(10 + (id % 19))}T00:00:00`,
    EventInSiteURL: `${origin}/MeetingDetail.aspx?LEGID=${id}`,
    EventAgendaFile: `${origin}/a${id}.pdf`,
    EventAgendaStatusName: 'Final',
    EventMinutesFile: `${origin}/m${id}.pdf`,
    EventMinutesStatusName: 'Final',
    ...others,
  });
  const attachment = (origin: string, name: string, isShown: boolean) => ({
    MatterAttachmentName: name,
    MatterAttachmentHyperlink: `${origin}/${name}.pdf`,
    MatterAttachmentShowOnInternetPage: isShown,
  });

  it('gives minutes with their facts, papers on request, and nothing hidden', async () => {
    const { url, requests } = await serve({
      '/v1/elm/events': ({ origin }) => [
        event(origin, 1, { EventMinutesStatusName: 'Draft' }),
        event(origin, 2, { EventAgendaStatusName: 'Hidden' }),
        event(origin, 3, { EventAgendaStatusName: 'Deferred', EventMinutesFile: null }),
      ],
      '/v1/elm/events/1/eventitems': ({ origin }) => [
        { EventItemMatterAttachments: [attachment(origin, 'Minutes', true), attachment(origin, 'Advice', false)] },
      ],
      '/v1/elm/events/3/eventitems': () => [],
      '/Calendar.aspx': () => '<title>City of Elmfield - Calendar</title>',
    });
    const found = await list(`${url}/v1/elm/events`);
    expect([found.rows, found.codes]).toEqual([['2024-03-11 Parks Board minutes draft'], []]);
    expect(found.entries[0]?.supplied).toMatchObject({ organization: 'City of Elmfield', date: '2024-03-11' });
    expect(requests.filter(({ url }) => url.pathname.endsWith('eventitems'))).toEqual([]);
    expect(found.covers?.({ day: '2024-03-11', kind: 'attachment' })).toBe(false);
    const all = await list(`${url}/v1/elm/events`, { papers: true });
    expect(all.rows).toEqual([
      '2024-03-13 Parks Board agenda cancelled',
      '2024-03-11 Parks Board minutes draft',
      '2024-03-11 Parks Board agenda',
      '2024-03-11 Parks Board attachment',
    ]);
    expect(all.withdrawn).toEqual([`${url}/Advice.pdf`, `${url}/m2.pdf`, `${url}/a2.pdf`]);
  });

  it('reads every page, takes the newest, and reports the rest', async () => {
    const { url } = await serve({
      '/v1/elm/events': ({ origin, searchParams }) =>
        Array.from({ length: 1_200 }, (_, id) => event(origin, id))
          .slice(Number(searchParams.get('$skip')))
          .slice(0, 1_000),
    });
    expect((await list(`${url}/v1/elm/events`)).entries).toHaveLength(1_200);
    const capped = await list(`${url}/v1/elm/events`, { maxDocuments: 1 });
    expect([capped.rows, capped.codes]).toEqual([['2024-03-28 Parks Board minutes'], ['incomplete']]);
  });

  it('asks only for recent or changed meetings in a quick update', async () => {
    const { url, requests } = await serve({ '/v1/elm/events': () => [] });
    const found = await list(`${url}/v1/elm/events`, { quick });
    expect(requests.at(-1)?.url.searchParams.get('$filter')).toBe(
      "EventDate ge datetime'2024-01-01' or EventLastModifiedUtc ge datetime'2024-06-20'",
    );
    expect([found.codes, found.covers?.({ day: '2023-12-31' }), found.covers?.({ day: '2024-01-01' })]).toEqual([
      [],
      false,
      true,
    ]);
  });

  it.each([
    ['an object', () => ({ Message: 'Moved' }), /unexpected form/],
    ['a page', () => '<h1>Maintenance</h1>', /not JSON/],
    ['a renamed field', ({ origin }: URL) => [event(origin, 1, { EventMinutesFile: undefined })], /EventMinutesFile/],
    [
      'an address of a local file',
      ({ origin }: URL) => [event(origin, 1, { EventMinutesFile: 'file:///m.pdf' })],
      /form/,
    ],
    ['no day', ({ origin }: URL) => [event(origin, 1, { EventDate: '2024-02-31' })], /EventDate/],
    ['one page again and again', ({ origin }: URL) => Array(1_000).fill(event(origin, 1)), /repeats/],
    ['too much', () => ' '.repeat(33 * 2 ** 20), /larger than 32 MB/],
    ['nothing', () => [], /lists no minutes/],
  ])('fails clearly on %s', async (_, reply, message) => {
    const { url } = await serve({ '/v1/elm/events': reply });
    const { gaps, isComplete } = await list(`${url}/v1/elm/events`);
    expect([gaps, isComplete]).toMatchObject([[{ message: expect.stringMatching(message) }], false]);
  });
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
      searchParams.get('startDate') === '01/01/2021' ? section(2, 'City Council', [], 2021) : '<p>None</p>',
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
