// What Legistar lists, from invented replies in the shape of the real ones.
import { describe, expect, it } from 'vitest';
import { legistar } from '#sources/systems/legistar.ts';

import { everyText } from '../exports/site/publishing.ts';
import { clerkIn } from '../operations/updates/clerk.ts';
import { plainPdf } from '../servers/firstagenda.ts';
import { startMock } from '../servers/mock.ts';
import { list, listAt, quick, serve } from './systems.ts';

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

  const view = (kind: string, id: unknown) => `/View.ashx?M=${kind}&ID=${id}&GUID=A1`;
  const detail = (id: unknown, ...kinds: string[]) => kinds.map((kind) => `<a href="${view(kind, id)}">x</a>`).join('');

  it("takes from a meeting's page the minutes that the API lacks, or keeps where robots.txt forbids", async () => {
    const files = await serve({ '/robots.txt': () => 'User-agent: *\nDisallow: /' });
    const { url, requests } = await serve({
      '/v1/elm/events': ({ origin }) => [
        event(origin, 1, { EventMinutesFile: `${files.url}/1.pdf` }),
        event(origin, 2, { EventMinutesFile: null }),
        event(origin, 3, { EventMinutesFile: null }),
        event(origin, 4),
        event(origin, 5, { EventMinutesFile: null, EventAgendaStatusName: 'Hidden' }),
        event(origin, 6, { EventMinutesFile: null, EventDate: '2999-01-01' }),
        event(origin, 7, { EventMinutesFile: null, EventBodyName: 'Youth Board' }),
      ],
      '/MeetingDetail.aspx': ({ searchParams }) => {
        const id = searchParams.get('LEGID');
        return id === '3' ? detail(id, 'A') : detail(id, 'A', 'MADA', 'M');
      },
    });
    const { entries, codes } = await list(`${url}/v1/elm/events`, { exclude: ['youth'] });
    expect([entries.map((each) => each.url.href), codes]).toEqual([
      [`${url}/m4.pdf`, url + view('M', 2), url + view('M', 1)],
      [],
    ]);
    expect(requests.flatMap((each) => each.url.searchParams.get('LEGID') ?? [])).toEqual(['1', '2', '3']);
    expect(files.requests.map((each) => each.url.pathname)).toEqual(['/robots.txt']);
  });

  it.each([
    ['the API gets the file', {}, ['M'], 'listed'],
    ['the meeting is hidden', { EventMinutesFile: null, EventAgendaStatusName: 'Hidden' }, ['M'], 'withdrawn'],
    ['the page loses the link', { EventMinutesFile: null }, ['A'], 'withdrawn'],
    ['the page shows an error', { EventMinutesFile: null }, [], 'unknown'],
  ])('knows minutes from a page again when %s', async (_, others, kinds, state) => {
    const { url } = await serve({
      '/v1/elm/events': ({ origin }) => [event(origin, 1, others)],
      '/MeetingDetail.aspx': () => `<p>Details</p>${detail(1, ...kinds)}`,
    });
    const page = `${url}/MeetingDetail.aspx?LEGID=1`;
    const { entries, withdrawn, isComplete } = await list(`${url}/v1/elm/events`, { isFile: (each) => each === page });
    expect(isComplete).toBe(state !== 'unknown');
    expect([entries.map(({ address }) => address), withdrawn?.includes(page)]).toEqual([
      state === 'listed' ? [page] : [],
      state === 'withdrawn',
    ]);
  });

  it('downloads from its page the minutes that are published later, and keeps them through an error page', async () => {
    const day = new Date(Date.now() - 9 * 86_400_000).toISOString();
    let page = detail(2, 'A');
    const { url } = await startMock(({ url: { pathname, origin } }) => {
      const events = [event(origin, 1), event(origin, 2, { EventMinutesFile: null, EventDate: day })];
      const thing = pathname === '/View.ashx' ? 'weir' : 'pond';
      if (pathname === '/v1/elm/events') return { body: events };
      if (pathname === '/MeetingDetail.aspx')
        return { body: `<html>${page}`, headers: { 'content-type': 'text/html' } };
      if (!/^\/(?:View\.ashx|m1\.pdf)$/.test(pathname)) return { status: 404 };
      return { body: plainPdf(['Minutes', `1. The ${thing}`, `RESOLVED that the ${thing} be dredged.`]) };
    });
    const { must, update, at } = clerkIn();
    await must('import', `${url}/v1/elm/events`, '--already-public');
    await must('publish', '--out', 'site', '--no-pdf');
    const hasWeir = () => everyText(at('site')).includes('weir');
    expect(hasWeir()).toBe(false);
    page = detail(2, 'A', 'M');
    expect([(await update()).code, hasWeir()]).toEqual([0, true]);
    page = '<p>Invalid parameters!</p>';
    expect([(await update()).code, hasWeir()]).toEqual([8, true]);
  });

  it('has one gap for pages that fail, and still lists the files of the API', async () => {
    const { url } = await startMock(({ url: { pathname, origin } }) =>
      pathname === '/v1/elm/events'
        ? { body: [1, 2, 3].map((id) => event(origin, id, id > 1 ? { EventMinutesFile: null } : {})) }
        : { status: pathname === '/MeetingDetail.aspx' ? 500 : 404 },
    );
    expect(await list(`${url}/v1/elm/events`)).toMatchObject({ rows: [expect.any(String)], codes: ['unavailable'] });
  });

  it('lists minutes once that two events have', async () => {
    const { url } = await serve({
      '/v1/elm/events': ({ origin }) => [event(origin, 1), event(origin, 1, { EventId: 2 })],
    });
    expect((await list(`${url}/v1/elm/events`)).rows).toEqual(['2024-03-11 Parks Board minutes']);
  });

  it('says what to give if the API does not know the client', async () => {
    const { url } = await serve({});
    expect((await list(`${url}/v1/elm/events`)).gaps).toMatchObject([
      { message: expect.stringContaining('another name') },
    ]);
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

  it("asks only for the body of a body's page", async () => {
    const { url, requests } = await serve({
      '/DepartmentDetail.aspx': () => "<title>City of Elmfield - Parks &amp; Children's Board</title>",
      '/v1/elm/events': () => [],
    });
    const page = new URL('https://elm.legistar.com/DepartmentDetail.aspx?ID=7');
    expect(legistar.locate(page)?.bodyId).toBe(page.href);
    await listAt(
      legistar,
      { root: new URL(`${url}/v1/elm/`), bodyId: `${url}${page.pathname}` },
      { from: '2020-01-01' },
    );
    expect(requests.at(-1)?.url.searchParams.get('$filter')).toBe(
      "(EventDate ge datetime'2020-01-01') and EventBodyName eq 'Parks & Children''s Board'",
    );
  });

  it('asks only for recent or changed meetings in a quick update', async () => {
    const { url, requests } = await serve({ '/v1/elm/events': () => [] });
    const found = await list(`${url}/v1/elm/events`, { quick });
    expect(requests.at(-1)?.url.searchParams.get('$filter')).toBe(
      "EventDate ge datetime'2024-01-01' or EventLastModifiedUtc ge datetime'2024-06-20' or EventMinutesLastPublishedUTC ge datetime'2024-06-20'",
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
