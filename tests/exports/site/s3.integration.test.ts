import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { siteFiles } from '#exports/site/folder/site-folder.ts';
import { paths } from '#exports/site/paths.ts';
import { listObjects } from '#pipeline/store/objects/s3/bucket.ts';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import { end, fillFolder, minutebook, start } from '#tests/apps/command.ts';
import { startS3 } from '#tests/servers/s3.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { brokenLinks, filesOf } from './publishing.ts';

afterAll(removeFolders);

const s3 = await startS3('minio');
afterAll(async () => {
  await s3.kill();
  fs.rmSync(s3.folder, { recursive: true, force: true });
});

it('publishes an S3 store with its PDFs', async () => {
  const [inbox, out, cache] = [emptyFolder(), emptyFolder(), emptyFolder()];
  const run = (...args: string[]) =>
    minutebook([...args, '--store', 's3://minutes/site', '--json'], inbox, {
      ...s3.environment,
      XDG_CACHE_HOME: cache,
    });
  await fillFolder(inbox, 1);
  expect((await run('import', inbox)).code).toBe(0);
  expect(JSON.parse((await run('publish', '--out', out, '--unreviewed')).stdout)).toMatchObject({ published: 1 });
  expect(filesOf(out, '**/*.pdf')).toHaveLength(1);
  expect(brokenLinks(out)).toEqual([]);
  expect(filesOf(cache, '**/*.site-*')).toHaveLength(1);
});

const requests = openRequests(s3.service);
const { client } = requests;
const namesIn = (prefix: string) =>
  Array.fromAsync(listObjects(requests, 'web', prefix), ({ key }) => key.slice(prefix.length));

async function town(out: string) {
  if (!(await client.bucketExists('web'))) await client.makeBucket('web');
  const folder = emptyFolder();
  fs.mkdirSync(path.join(folder, 'in'));
  await fillFolder(path.join(folder, 'in'), 3);
  const run = (...args: string[]) => minutebook(args, folder, s3.environment);
  const json = async (...args: string[]) => JSON.parse((await run(...args, '--json')).stdout);
  await run('import', 'in', '--already-public');
  const local = async () => {
    await run('publish', '--out', 'local', '--no-pdf', '--no-remember');
    return siteFiles(path.join(folder, 'local'));
  };
  return { folder, run, json, local, publish: ['publish', '--out', out, '--no-pdf'] };
}

it('keeps a website in a bucket current, and touches nothing else there', async () => {
  const { folder, run, json, local, publish } = await town('s3://web/town/');
  await client.putObject('web', 'town/about.html', 'Ours');
  const { files } = await json(...publish);
  expect(await namesIn('town/')).toEqual(['about.html', ...(await local())].sort());
  const typeOf = async (name: string) => (await client.statObject('web', `town/${name}`)).metaData['content-type'];
  expect(await Promise.all(['index.html', 'feed.xml', 'assets/site.css'].map(typeOf))).toEqual([
    'text/html; charset=utf-8',
    'application/atom+xml',
    'text/css; charset=utf-8',
  ]);
  await client.removeObject('web', 'town/feed.xml');
  expect((await json(...publish)).files).toEqual({ written: 1, unchanged: files.written - 1, deleted: 0 });

  expect((await run('import', 's3://web')).stderr).toContain('overlaps the website s3://web/town');

  const { id } = await json('show', '001.pdf');
  expect(await namesIn('town/')).toContain(paths.meeting(id));
  await run('remove', id, '--yes');
  expect(filesOf(folder, `minutes-store/**/meetings/*`)).toEqual([]);
  expect((await run('update')).stdout).toContain('s3://web/town: 2 documents published.');
  expect(await namesIn('town/')).toEqual(['about.html', ...(await local())].sort());
  expect(await namesIn('town/')).not.toContain(paths.meeting(id));
  expect((await run('verify')).code).toBe(0);
});

it('refuses a prefix with a foreign page, or one that overlaps the store or a source', async () => {
  const { run } = await town('');
  await client.putObject('web', 'taken/index.html', 'Theirs');
  await client.putObject('web', 'scans/2024/readme.txt', 'None yet');
  await run('import', 's3://web/scans/2024', '--text-files');
  await run('import', 'in', '--store', 's3://web/archive/store');
  const refusal = async (out: string, ...more: string[]) => (await run('publish', '--out', out, ...more)).stderr;
  expect(await refusal('s3://web/taken', '--no-pdf')).toContain('s3://web/taken/index.html is in the way');
  expect(await namesIn('taken/')).toEqual(['index.html']);
  expect(await refusal('s3://absent/site')).toContain('There is no bucket absent');
  for (const out of ['s3://web', 's3://web/scans/2024/site']) expect(await refusal(out)).toContain('overlaps');
  expect(await refusal('s3://web/archive', '--store', 's3://web/archive/store')).toContain('overlaps');
});

it('finishes a run that was killed half-way, also if a meeting was withdrawn meanwhile', async () => {
  const { folder, run, json, local, publish } = await town('s3://web/killed');
  let pages = 0;
  const relay = http.createServer((request, response) => {
    const { method, headers, url = '' } = request;
    const passed = http.request(new URL(url, s3.service.endpoint), { method, headers }, (reply) => {
      if (method === 'PUT' && /meetings\/.*html/.test(url) && ++pages === 3) running.kill('SIGKILL');
      else reply.pipe(response.writeHead(reply.statusCode ?? 500, reply.headers));
    });
    request.pipe(passed.on('error', () => response.destroy()));
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => relay.close().closeAllConnections());
  const endpoint = `http://127.0.0.1:${(relay.address() as AddressInfo).port}`;
  const running = start(publish, folder, { ...s3.environment, MINUTEBOOK_S3_ENDPOINT: endpoint });
  await end(running);
  const { id } = await json('show', '001.pdf');
  expect(await namesIn('killed/')).toContain(paths.meeting(id));
  expect(await namesIn('killed/')).not.toContain(paths.home);
  await run('publication', '--id', id, '--needs-approval');
  await run(...publish);
  expect(await namesIn('killed/')).toEqual(await local());
});
