// Several councils in one archive, from a sheet to a website in a bucket.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { siteFiles } from '#exports/site/folder/site-folder.ts';
import { paths } from '#exports/site/paths.ts';
import { listObjects } from '#pipeline/store/objects/s3/bucket.ts';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import { end, makePdf, start } from '#tests/apps/command.ts';
import { until } from '#tests/servers/cluster.ts';
import { startCouncilSite } from '#tests/servers/council-site.ts';
import { startS3 } from '#tests/servers/s3.ts';
import { minutes, type Wording } from '../revisions.ts';
import { clerkIn } from './clerk.ts';

async function startCouncil(name: string) {
  const site = await startCouncilSite();
  return {
    ...site,
    name,
    /** Gives the page of the meeting on the website. */
    async meet(day: string, subject: NonNullable<Wording['subject']>): Promise<string> {
      const bytes = await makePdf([{ lines: minutes({ day, subject }).with(0, name) }]);
      site.put(`2025/${subject}.pdf`, bytes, { row: day });
      return paths.meeting(hash('sha256', bytes));
    },
  };
}

it('publishes two councils while a third hangs, and mends a killed update', async () => {
  const s3 = await startS3('minio');
  onTestFinished(() => s3.kill().then(() => fs.rmSync(s3.folder, { recursive: true, force: true })));
  const requests = openRequests(s3.service);
  await requests.client.makeBucket('web');
  const online = () => Array.fromAsync(listObjects(requests, 'web', 'region/'), ({ key }) => key.slice(7));
  const slow = await startCouncil('Marlow End Parish Council');
  const oak = await startCouncil('Oakby Town Council');
  const elm = await startCouncil('Elmfield Parish Council');
  const { at, root, must, update, column } = clerkIn(s3.environment);
  const rows = [slow, oak, elm].map(({ url, name }) => `${url},${name},already-public`);
  fs.writeFileSync(at('councils.csv'), ['address,organisation,answer', ...rows].join('\n'));
  expect(await must('sources', 'add', 'councils.csv')).toContain('3 sources added');
  await slow.meet('6 January 2025', 'shelter');
  const withdrawn = await oak.meet('7 January 2025', 'shelter');
  await elm.meet('8 January 2025', 'shelter');
  await oak.meet('4 February 2025', 'clock');
  expect(await update()).toMatchObject({ code: 0, sources: [{ count: 1 }, { count: 2 }, { count: 1 }] });
  await must('publish', '--out', 's3://web/region', '--no-pdf');
  expect(await online()).toContain(withdrawn);

  oak.fail('2025/shelter.pdf', 410);
  const prompt = [await oak.meet('4 March 2025', 'pond'), await elm.meet('5 March 2025', 'pond')];
  const late = [await slow.meet('3 March 2025', 'pond'), await slow.meet('3 February 2025', 'clock')];
  slow.route('/files/2025/clock.pdf', (_, response) => response.writeHead(200).write('%PDF-'));
  const running = start(['update', '--jobs', '1'], root, s3.environment);
  const ended = end(running);
  onTestFinished(() => void running.kill('SIGKILL'));
  await until(async () => {
    const pages = await online();
    return prompt.every((page) => pages.includes(page)) && !pages.includes(withdrawn);
  }, 55);
  running.kill('SIGKILL');
  expect((await ended).signal).toBe('SIGKILL');

  slow.fail('2025/clock.pdf', null);
  expect((await update()).states).toBe('updated updated updated updated');
  await must('publish', '--out', 'local', '--no-pdf', '--no-remember');
  const pages = await online();
  expect(pages).toEqual(siteFiles(at('local')).toSorted());
  expect([...prompt, ...late, withdrawn].filter((page) => !pages.includes(page))).toEqual([withdrawn]);
  expect(await column("SELECT organization || ' ' || count(*) FROM held_meetings GROUP BY organization")).toEqual([
    `${elm.name} 2`,
    `${slow.name} 3`,
    `${oak.name} 3`,
  ]);

  elm.outage(true);
  await update();
  const { places } = JSON.parse(await must('sources', '--json'));
  expect(places.slice(0, 3)).toMatchObject([
    { place: elm.url, latestMeeting: '2025-03-05' },
    { place: slow.url, latestMeeting: '2025-03-03', isSilent: true },
    { place: oak.url, latestMeeting: '2025-03-04' },
  ]);
});
