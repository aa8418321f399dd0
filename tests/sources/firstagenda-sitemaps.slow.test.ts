// FirstAgenda by its sitemaps and PDFs, where robots.txt forbids its API.
import { beforeEach, expect, it, vi } from 'vitest';
import { everyText } from '../exports/site/publishing.ts';
import { clerkIn } from '../operations/updates/clerk.ts';
import { danishMeetings, plainPdf, startFirstAgenda } from '../servers/firstagenda.ts';
import { list } from './systems.ts';

const ban = 'User-agent: *\nDisallow: /api';
const passDays = (days: number) => vi.setSystemTime(Date.now() + days * 86_400_000);

// With a clock that is ahead of its files, a store sweeps those away that are still being written.
beforeEach(() => {
  const now = new Date('2026-03-12T09:00');
  vi.useFakeTimers({ now, toFake: ['Date'], shouldAdvanceTime: true, advanceTimeDelta: 1 });
  return () => void vi.useRealTimers();
});

async function start(...names: (keyof ReturnType<typeof danishMeetings>)[]) {
  const all = danishMeetings();
  const meetings = names.map((name) => all[name]);
  const [portal, clerk] = [await startFirstAgenda(meetings), clerkIn()];
  portal.replies['/robots.txt'] = ban;
  const held = () =>
    clerk.column("select h.date || ' ' || b.name from held_meetings h join bodies b on b.id = h.body_id order by 1");
  const shows = (...words: string[]) => words.filter((word) => everyText(clerk.at('site')).includes(word));
  return { ...all, ...clerk, meetings, portal, held, shows };
}

it.each(['', 'sitemap.xml', 'api/agenda/udvalgsliste'])('is recognised at /%s of any host', async (path) => {
  const { portal } = await start('council', 'culture');
  portal.replies['/'] = '<title>Velkommen</title><p><a href="/cookies.pdf">Cookies</a></p>';
  const { entries, codes } = await list(portal.url + path);
  expect([entries.map(({ url }) => url.pathname), codes]).toEqual([
    ['/pdf/GetDagsorden/a1', '/pdf/GetDagsorden/b1'],
    [],
  ]);
  expect(portal.requests.filter(({ url }) => /^\/(?:api|pdf)/.test(url.pathname))).toEqual([]);
});

it.each([
  ['vis?id=b1', {}, ['b1']],
  ['?request.kriterie.udvalgId=kul', {}, ['b1']],
  ['', { from: '2024-02-01' }, ['a1']],
  ['', { maxDocuments: 1 }, ['a1']],
])('chooses at /%s with %o before any download', async (path, options, ids) => {
  const { portal } = await start('culture', 'council');
  const { entries } = await list(portal.url + path, options);
  expect(entries.map(({ url }) => url.pathname.slice(-2))).toEqual(ids);
});

it('is the route if the API is closed, but not during an outage, and names a ban on both', async () => {
  const { portal } = await start('council');
  const listed = async (replies: object) => {
    Object.assign(portal.replies, replies);
    const { entries, codes } = await list(`${portal.url}api/agenda/udvalgsliste`);
    return [entries.length, ...codes];
  };
  expect(await listed({ '/robots.txt': 404, '/api/agenda/udvalgsliste': 403 })).toEqual([1]);
  expect(await listed({ '/api/agenda/udvalgsliste': 500 })).toEqual([0, 'unavailable']);
  expect(await listed({ '/robots.txt': `${ban}\nDisallow: /pdf` })).toEqual([0, 'forbidden_by_robots']);
  expect(await listed({ '/robots.txt': ban, '/sitemap.xml': 404 })).toEqual([0, 'forbidden_by_robots']);
  expect(await listed({ '/sitemap.xml': '', '/Sitemap/ForCommittee/Byr': '<html/>' })).toEqual([0, 'unexpected_reply']);
});

it.each([
  [
    'REFERAT Miljø- og Teknikudvalget - 2026-2029 d. 21- 10-2026 Mødedato',
    'minutes 2026-10-21 Miljø- og Teknikudvalget',
  ],
  ['TILLÆGSDAGSORDEN Byrådet (2022-25) d. 0110-2024', 'agenda 2024-10-01 Byrådet'],
  ['Notat om referat fra Byrådet d. 01-10-2024', ''],
])('takes the kind, the day and the body from "%s"', async (text, facts) => {
  const { portal } = await start('council');
  const { documentKind, date, body } = (await list(portal.url)).entries[0]?.headedBy?.(text)?.supplied ?? {};
  expect([documentKind, date, body].join(' ').trim()).toBe(facts);
});

it('says what --list cannot know, filters by the first line, and downloads nothing twice', async () => {
  const { portal, must, column, update, held, culture } = await start('council', 'culture', 'later');
  expect(await must('import', portal.url, '--list')).toContain('For 3 documents, only the download tells');
  expect(portal.asked()).toEqual([]);

  await must('import', portal.url, '--already-public', '--exclude', 'kultur');
  expect(await held()).toEqual(['2023-03-14 Byrådet', '2026-03-11 Teknikudvalget']);
  expect(await column("select organization || ' ' || path from meetings join documents using (id) order by 1")).toEqual(
    ['Elmeby Kommune Byrådet/2023-03-14 Referat.pdf', 'Elmeby Kommune Teknikudvalget/2026-03-11 Referat.pdf'],
  );
  portal.asked();
  expect([(await update()).problems, portal.asked()]).toEqual([[], []]);
  expect(await must('import', portal.url, '--list')).toMatch(/^(?!.*only the download).*Kulturudvalget: 1/s);

  await must('import', portal.url, '--from', '2022');
  expect(await held()).toContain(`${culture.day} Kulturudvalget`);
});

it('follows an agenda to its minutes, their revision and their retraction, under one lastmod', async () => {
  const { portal, must, update, held, shows, coming, council } = await start('council', 'culture', 'coming');
  await must('import', portal.url, '--already-public');
  await must('publish', '--out', 'site', '--no-pdf');
  portal.asked();
  expect([(await update()).problems, portal.asked(), shows('svømmehallen')]).toEqual([[], [coming.id], []]);

  coming.isHeld = true;
  expect([(await update()).problems, shows('zinktag')]).toEqual([[], ['zinktag']]);

  Object.assign(coming.items[0] ?? {}, { decision: 'Byrådet godkendte et nyt kobbertag.' });
  passDays(1);
  portal.asked();
  expect([(await update()).problems, portal.asked()]).toEqual([[], [coming.id]]);
  expect([shows('zinktag', 'kobbertag'), (await held()).length]).toEqual([['kobbertag'], 3]);

  Object.assign(council, { isHeld: false, lastmod: '2026-03-13' });
  expect([(await update()).problems, shows('cykelstien')]).toEqual([['new taken_down'], []]);
  council.isHeld = true;
  expect([(await update()).problems, shows('cykelstien')]).toEqual([[], ['cykelstien']]);
});

it('takes agendas with --papers, and finds old ones that have become minutes within a week', async () => {
  const { portal, must, update, column, council } = await start('council', 'culture');
  council.isHeld = false;
  await must('import', portal.url, '--already-public');
  const other = clerkIn();
  await other.must('import', portal.url, '--already-public', '--papers');
  const kinds = 'select kind from documents order by 1';
  expect([await column(kinds), await other.column(kinds)]).toEqual([['minutes'], ['agenda', 'minutes']]);
  portal.asked();
  expect([(await update()).problems, portal.asked()]).toEqual([[], []]);
  council.isHeld = true;
  passDays(7);
  expect([(await update()).problems, await column(kinds)]).toEqual([[], ['minutes', 'minutes']]);
});

it("withdraws a meeting that leaves its sitemap, and none while its body's sitemap fails", async () => {
  const { portal, must, update, shows, meetings, coming } = await start('council', 'culture', 'later', 'coming');
  coming.isHeld = true;
  await must('import', portal.url, '--already-public');
  await must('publish', '--out', 'site', '--no-pdf');
  portal.replies['/Sitemap/ForCommittee/Kul'] = 500;
  meetings.pop();
  expect((await update()).problems).toEqual(['new unavailable', 'new taken_down']);
  expect(shows('zinktag', 'søndagen', 'snerydder')).toEqual(['søndagen', 'snerydder']);
  delete portal.replies['/Sitemap/ForCommittee/Kul'];
  meetings.pop();
  await update();
  expect(shows('zinktag', 'søndagen', 'snerydder')).toEqual(['søndagen']);
});

it('doubles no meeting when the route changes, in either direction', async () => {
  const { portal, must, update, held, shows, column } = await start('council', 'culture');
  portal.replies['/robots.txt'] = 404;
  await must('import', portal.url, '--already-public');
  await must('publish', '--out', 'site', '--no-pdf');
  for (const [robots, extension] of [
    [ban, 'pdf'],
    [404, 'tml'],
  ] as const) {
    portal.replies['/robots.txt'] = robots;
    expect((await update()).problems.filter((each) => !each.endsWith('restored'))).toEqual([]);
    expect(await held()).toEqual(['2022-05-03 Kulturudvalget', '2023-03-14 Byrådet']);
    const counted = 'select substr(path, -3) from meetings join documents using (id) where preferred';
    expect([await column(counted), shows('cykelstien', 'søndagen').length]).toEqual([[extension, extension], 2]);
  }
});

it('imports a PDF without such a first line for what its text says', async () => {
  const { portal, must, update, column } = await start('culture');
  portal.replies['/pdf/GetDagsorden/b1'] = plainPdf([
    'Referat af Havnebestyrelsen den 3. maj 2022',
    '1. Ny kaj',
    'Godkendt.',
  ]);
  await must('import', portal.url, '--already-public');
  expect(await column('select date from held_meetings')).toEqual(['2022-05-03']);
  portal.asked();
  expect([(await update()).problems, portal.asked()]).toEqual([[], []]);
});

it('has a lasting gap, by the API, for an item that is only a PDF', async () => {
  const { portal, run, update, held, culture } = await start('culture');
  portal.replies['/robots.txt'] = 404;
  Object.assign(culture.items[1] ?? {}, { isOnlyPdf: true });
  const { code, stdout } = await run('import', portal.url, '--already-public');
  expect([code, stdout, await held()]).toMatchObject([
    8,
    expect.stringMatching(/Item 2 of .* is only a PDF/),
    { length: 1 },
  ]);
  expect(await update()).toMatchObject({ code: 8, problems: ['old incomplete'] });
});
