// robots.txt holds for previews and imports, unless the user states a permission for that one source.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { clerkIn } from '../operations/updates/clerk.ts';
import { plainPdf } from '../servers/firstagenda.ts';
import { startMock } from '../servers/mock.ts';
import { link, page, siteOf } from './site.ts';
import { list, serve } from './systems.ts';

const noRobots = 'User-agent: *\nDisallow: /';

/** `asked` gives the paths since its last call, apart from robots.txt. */
async function startFileHost(robots = noRobots) {
  const { url, requests } = await startMock(({ url: { pathname } }) => ({
    body:
      pathname === '/robots.txt'
        ? robots
        : plainPdf(['Minutes', '1. The pond', `RESOLVED that ${pathname} be dredged.`]),
  }));
  const asked = () => requests.splice(0).flatMap(({ url }) => (url.pathname === '/robots.txt' ? [] : url.pathname));
  return { url, asked };
}

/** Each client of Legistar has `count` minutes on the file host. */
async function startClients(files: string, count: number) {
  const events = ({ pathname }: URL) =>
    Array.from({ length: count }, (_, EventId) => ({
      EventId,
      EventBodyName: 'Parks Board',
      EventDate: `2024-03-${10 + EventId}`,
      EventAgendaFile: null,
      EventMinutesFile: `${files}/${pathname.split('/')[2]}${EventId}.pdf`,
    }));
  const { url } = await serve({ '/v1/elm/events': events, '/v1/oak/events': events });
  return { elm: `${url}/v1/elm/events`, oak: `${url}/v1/oak/events` };
}

it('promises no file that robots.txt forbids, and says once what to do', async () => {
  const files = await startFileHost();
  const { elm } = await startClients(files.url, 13);
  const { run, must } = clerkIn();
  const listed = await run('import', elm, '--list');
  expect([listed.code, listed.stdout.trim()]).toEqual([2, '0 documents would be taken. Nothing was downloaded.']);
  expect(listed.stderr).toMatch(/forbids 13 documents.*Ask the publisher.*save the documents.*--with-permission/s);
  const imported = await run('import', elm, '--already-public', '--json');
  expect(JSON.parse(imported.stdout).failedDownloads).toMatchObject([{ address: elm, code: 'forbidden_by_robots' }]);
  expect(await must('import', elm, '--list', '--with-permission')).toContain('13 documents would be taken');
  expect(files.asked()).toEqual([]);
});

it('keeps a permission for one source, although another has the same hosts', async () => {
  const files = await startFileHost();
  const { elm, oak } = await startClients(files.url, 1);
  const { run, must, update, at } = clerkIn();
  const addSheet = (rows: string) => {
    fs.writeFileSync(at('sources.csv'), `address;answer;Tilladelse\r\n${rows}`);
    return run('sources', 'add', 'sources.csv');
  };
  expect((await run('import', elm, oak, '--with-permission')).stderr).toContain('is for one web address');
  expect((await addSheet(`${elm};yes;perhaps`)).stderr).toContain('must be yes or no');
  await must('import', elm, '--with-permission', '--already-public');
  expect(files.asked()).toEqual(['/elm0.pdf']);
  await addSheet(`${elm};yes;\r\n${oak};yes;`);
  expect((await must('sources')).match(/owner's permission/g)).toHaveLength(1);
  expect((await update()).problems).toEqual(['new forbidden_by_robots']);
  expect(files.asked()).not.toContain('/oak0.pdf');
  await addSheet(`${elm};yes;Nej\r\n${oak};yes;Ja`);
  expect((await update()).problems).toEqual(['new forbidden_by_robots']);
  expect(files.asked()).toEqual(['/oak0.pdf']);
});

it('ends a permission with an import that lacks it, although that gets nothing', async () => {
  const files = await startFileHost();
  const { elm } = await startClients(files.url, 1);
  const { run, must, update } = clerkIn();
  await must('import', elm, '--with-permission', '--already-public');
  files.asked();
  expect((await run('import', elm)).code).toBe(2);
  expect(await must('sources')).toMatch(/^(?!.*owner's permission, so).*already public/s);
  expect([(await update()).code !== 0, files.asked()]).toEqual([true, []]);
});

it('covers neither a site nor a portal that the page links to', async () => {
  const files = await startFileHost();
  const { elm } = await startClients(files.url, 1);
  const links = [
    link('/own.pdf', 'Minutes 1 May 2024'),
    link(`${files.url}/a.pdf`, 'Minutes 2 May 2024'),
    link(elm, 'More minutes'),
  ];
  const site = await siteOf({ '/robots.txt': noRobots, '/list': page('Minutes', links.join('')) });
  const { paths, gaps } = await site.list('/list', { withPermission: true });
  expect([paths, files.asked()]).toEqual([['/own.pdf'], []]);
  expect(gaps).toMatchObject([
    { isGap: true, message: expect.stringContaining('2 documents'), advice: expect.stringContaining('covers only') },
  ]);
});

it('does not cover the host of an attachment that an agenda system names', async () => {
  const files = await startFileHost();
  const type = 'https://schema.oparl.org/1.1/';
  const auxiliaryFile = { id: '1', name: 'Erlass', accessUrl: `${files.url}/1.pdf` };
  const { url } = await serve({
    '/oparl/body/1': ({ origin }) => ({ type: `${type}Body`, name: 'Ulmenau', meeting: `${origin}/meetings` }),
    '/meetings': () => [
      { type: `${type}Meeting`, start: '2024-03-11', agendaItem: [{ auxiliaryFile }] },
      {
        type: `${type}Meeting`,
        start: '2024-04-11',
        auxiliaryFile: { ...auxiliaryFile, accessUrl: `${files.url}/2.pdf` },
      },
    ],
  });
  const found = await list(`${url}/oparl/body/1`, { papers: true, withPermission: true });
  expect([found.rows, found.codes]).toEqual([[], ['forbidden_by_robots']]);
});

it('says once that the files are forbidden where their redirects lead', async () => {
  const files = await startFileHost();
  const days = [1, 2, 3];
  const site = await siteOf({
    '/list': page('Minutes', days.map((day) => link(`/${day}.pdf`, `Minutes ${day} May 2024`)).join('')),
  });
  for (const day of days) site.route(`/${day}.pdf`, { status: 302, headers: { location: `${files.url}/${day}.pdf` } });
  const { stdout } = await clerkIn().run('import', `${site.origin}/list`, '--already-public', '--json');
  expect(JSON.parse(stdout).failedDownloads).toMatchObject([{ message: expect.stringContaining('3 documents') }]);
  expect(files.asked()).toEqual([]);
});

it('lists a portal that forbids all robots only with permission, and keeps its pauses', async () => {
  const times: number[] = [];
  const { url } = await startMock(({ url: { pathname } }) => {
    if (pathname === '/robots.txt') return { body: `${noRobots}\nCrawl-delay: 0.2` };
    times.push(Date.now());
    return { body: [] };
  });
  const [address, from] = [`${url}/api/v2/PublicPortal/ListArchivedMeetings`, `${new Date().getFullYear()}-01-01`];
  expect([(await list(address)).codes, times]).toEqual([['forbidden_by_robots'], []]);
  expect((await list(address, { from, withPermission: true })).codes).toEqual([]);
  expect(Number(times[1]) - Number(times[0])).toBeGreaterThan(150);
});
