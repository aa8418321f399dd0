// What other programs get from a server on MinIO: the manual's example, the bucket alone, and failures in the feed.
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { Client } from 'minio';
import { expect, it, onTestFinished, vi } from 'vitest';
import { sha256 } from '#tests/pipeline/samples.ts';
import { startS3 } from '#tests/servers/s3.ts';
import { newFolder } from '#tests/upgrade/frozen-store.ts';
import { makePdf, minutebook, minutesLines } from '../command.ts';
import { openSite, type Site } from './site.ts';

const store = 's3://minutes/town';

/** Runs the manual's example on a file, and returns the JSON that it prints. */
async function runExample(site: Site, file: Uint8Array) {
  const page = fs.readFileSync(path.join(import.meta.dirname, '../../../docs/operating.md'), 'utf8');
  const [, example = ''] = /`upload\.mjs`:\s+```js\n(.*?)\n```/s.exec(page) ?? [];
  expect(example.split('\n')).toHaveLength(10);
  const cwd = newFolder();
  fs.writeFileSync(path.join(cwd, 'upload.mjs'), example.replace('http://127.0.0.1:8080', site.url));
  fs.writeFileSync(path.join(cwd, 'minutes.pdf'), file);
  const env = { KEY: site.key('read', 'write') };
  return JSON.parse((await promisify(execFile)(process.execPath, ['upload.mjs'], { cwd, env })).stdout);
}

it('gives a reader of the bucket the corrected record, and a reader of the feed the failure', async () => {
  const s3 = await startS3('minio');
  const environment = { ...s3.environment, XDG_CACHE_HOME: newFolder() };
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
  const site = await openSite({ redis: null, store });
  onTestFinished(async () => {
    await site.close();
    await s3.kill();
    fs.rmSync(s3.folder, { recursive: true, force: true });
  });
  const { endpoint, accessKey, secretKey } = s3.service;
  const client = new Client({ endPoint: endpoint.hostname, port: +endpoint.port, useSSL: false, accessKey, secretKey });
  const stored = async (key: string) => JSON.parse(await text(await client.getObject('minutes', `town/${key}`)));
  const cli = (...args: string[]) => minutebook([...args, '--store', store], undefined, environment);

  const pdf = await makePdf([{ lines: minutesLines(1) }]);
  const key = `current/${sha256(pdf)}.json`;
  const record = await runExample(site, pdf);
  expect(record).toMatchObject({ type: 'minutes', id: sha256(pdf) });
  const before = await stored(key);
  expect(await stored(before.record)).toEqual(record);

  const [corrections, reviewer] = [`/v1/documents/${record.id}/corrections`, { key: site.key('review') }];
  const { revision } = (await site.ask(corrections, reviewer)).json() as { revision: string };
  const body = { revision, edits: [{ op: 'set', fact: 'location', values: { value: 'Quay' } }] };
  expect((await site.ask(corrections, { ...reviewer, method: 'POST', body })).status).toBe(200);
  const place = async () => (await stored((await stored(key)).record)).meeting.location;
  expect(await place()).toBe('Quay');

  await client.putObject('minutes', `town/${key}`, JSON.stringify(before));
  expect(await cli('verify')).toMatchObject({ code: 10, stdout: expect.stringContaining(`${key}: It does not name`) });
  await client.removeObject('minutes', `town/${key}`);
  expect(await cli('verify')).toMatchObject({ code: 0, stdout: expect.stringContaining('1 document without a key') });
  await cli('verify', '--repair');
  expect(await place()).toBe('Quay');

  const broken = Buffer.from('%PDF-1.7\nnothing more');
  const { code } = await runExample(site, broken);
  const current = await stored(`current/${sha256(broken)}.json`);
  expect([current.record, await stored(current.failure)]).toMatchObject([null, { type: 'failure', code }]);
  const feed = (query: string, scope: 'read' | 'public') => site.ask(`/v1/changes${query}`, { key: site.key(scope) });
  expect((await feed('?failures=true', 'read')).json()).toMatchObject({
    changes: [{ op: 'upsert' }, { op: 'failure', document: sha256(broken), failure: { code } }],
  });
  expect((await cli('changes', '--failures')).stdout).toContain(`${code}  minutes.pdf`);
  for (const scope of ['read', 'public'] as const)
    expect(String((await feed('', scope)).bytes)).not.toContain(sha256(broken));
  expect((await feed('?failures=true', 'public')).status).toBe(400);

  await site.ask(`/v1/documents/${record.id}`, { method: 'DELETE', key: site.key('admin') });
  await expect(stored(key)).rejects.toMatchObject({ code: 'NoSuchKey' });
});
