// The dataset of a running cluster on Redis and MinIO, as other programs read it, and the README's first example.
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { promisify } from 'node:util';
import { Client } from 'minio';
import { expect, it, onTestFinished, vi } from 'vitest';
import { newKey } from '#apps/server/access-keys.ts';
import { program } from '../../apps/command.ts';
import { pdfOf } from '../../operations/revisions.ts';
import { scratchFolder } from '../../scratch.ts';
import { descendantsOf, isGone, until } from '../../servers/cluster.ts';
import { freePort } from '../../servers/program.ts';
import { startRedis } from '../../servers/redis.ts';
import { startS3 } from '../../servers/s3.ts';
import { ask, countsIn, entriesIn, follower, inBucket, mirror, textIn } from './reader.ts';

const root = path.join(import.meta.dirname, '../../..');
const withinAMinute = <Result>(check: () => Promise<Result>) => vi.waitFor(check, { timeout: 60_000, interval: 1_000 });
const clientAt = (port: number, accessKey = '', secretKey = '') =>
  new Client({ endPoint: '127.0.0.1', port, useSSL: false, accessKey, secretKey });

async function killWithChildren({ pid = 0 }: ChildProcess): Promise<void> {
  const family = [pid, ...descendantsOf(pid)];
  for (const each of family) if (!isGone(each)) process.kill(each, 'SIGKILL');
  await until(() => family.every(isGone));
}

/** Passes requests on to S3, but never answers the first that matches `hold`. */
async function relayTo(port: number) {
  const relay = { hold: undefined as RegExp | undefined, url: '' };
  const server = http.createServer((request, response) => {
    const { method, url, headers } = request;
    if (relay.hold?.test(`${method} ${url}`)) relay.hold = undefined;
    else
      request.pipe(
        http
          .request({ host: '127.0.0.1', port, method, path: url, headers }, (reply) =>
            reply.pipe(response.writeHead(reply.statusCode ?? 502, reply.headers)),
          )
          .on('error', () => response.destroy()),
      );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return Object.assign(relay, { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` });
}

it('follows uploads, a mask and a removal within a minute, also after the server was killed while writing', async () => {
  const [redis, s3, port] = await Promise.all([startRedis(), startS3('minio'), freePort()]);
  const [relay, folder] = [await relayTo(s3.port), fs.mkdtempSync(path.join(scratchFolder(), 'cluster-'))];
  const { key, line } = newKey(['write', 'review', 'admin'], 'clerk');
  const env = {
    PATH: process.env.PATH,
    XDG_CACHE_HOME: folder,
    TMPDIR: folder,
    ...redis.environment,
    ...s3.environment,
    MINUTEBOOK_S3_ENDPOINT: relay.url,
    MINUTEBOOK_API_KEYS: line,
  };
  const running: ChildProcess[] = [];
  const start = (...args: string[]): ChildProcess => {
    const common = ['--store', 's3://minutes', '--ocr', 'never', '--jobs', '1'];
    const child = spawn(process.execPath, [program, ...args, ...common], { env, stdio: 'ignore' });
    running.push(child);
    return child;
  };
  onTestFinished(async () => {
    for (const child of running) if (child.signalCode === null) await killWithChildren(child);
    await Promise.all([redis.kill(), s3.kill()]);
    fs.rmSync(s3.folder, { recursive: true, force: true });
  });
  async function api(route: string, method = 'GET', body?: FormData | object) {
    const isJson = body && !(body instanceof FormData);
    const headers = { authorization: `Bearer ${key}`, ...(isJson && { 'content-type': 'application/json' }) };
    const init = { method, headers, body: isJson ? JSON.stringify(body) : (body ?? null) };
    const response = await fetch(`http://127.0.0.1:${port}/v1/${route}`, init as RequestInit);
    const text = await response.text();
    expect(response.ok, text).toBe(true);
    return text;
  }
  async function serve(): Promise<ChildProcess> {
    const server = start('serve', '--port', String(port), '--dataset', 's3://dataset');
    await withinAMinute(() => api('builds'));
    return server;
  }
  async function upload(files: Record<string, Buffer<ArrayBuffer>>): Promise<void> {
    const form = new FormData();
    for (const [name, bytes] of Object.entries(files)) form.append('files', new File([bytes], name));
    const { batch } = JSON.parse(await api('documents?alreadyPublic=true', 'POST', form));
    await api(`batches/${batch}/events`);
  }
  const client = clientAt(s3.port, s3.service.accessKey, s3.service.secretKey);
  const [copy, catchUp] = [path.join(folder, 'copy'), follower(inBucket(client, 'dataset'))];
  const settled = (meetings: number, check: (text: string) => void) =>
    withinAMinute(async () => {
      await mirror(client, 'dataset', copy);
      expect(await countsIn(copy)).toEqual({ meetings, decisions: 2 * meetings });
      check(await textIn(copy));
      expect(await catchUp()).toEqual(entriesIn(copy));
      expect(JSON.parse(await api('overview')).counts.meetings).toBe(meetings);
      expect(JSON.parse(await api('decisions?limit=1')).total).toBe(2 * meetings);
    });

  const server = await serve();
  for (const _ of [1, 2]) start('work');
  const pdfs = await Array.fromAsync({ length: 24 }, (_, at) => {
    const day = new Date(Date.UTC(2022, at, 10)).toLocaleDateString('en-GB', { dateStyle: 'long', timeZone: 'UTC' });
    return pdfOf({
      day,
      sum: 100 + at,
      ...(at === 0 && { kind: 'Draft minutes' }),
      ...(at > 2 && { resident: at > 4 ? 'A resident' : 'Ivo Marsh' }),
    });
  });
  await upload(Object.fromEntries(pdfs.map(({ bytes }, at) => [`minutes-${at}.pdf`, bytes])));
  await upload({ 'signed.pdf': (await pdfOf({ day: '10 January 2022', sum: 975 })).bytes });
  await settled(24, (text) => {
    expect([text.includes('Hester Quill'), text.includes('Ivo Marsh')]).toEqual([true, true]);
    expect([text.includes('£975'), text.includes('£100')]).toEqual([true, false]);
  });

  await api('masks', 'POST', { quote: 'Ivo Marsh' });
  await settled(24, (text) => expect(text).not.toMatch(/Ivo|Marsh/));

  relay.hold = /^PUT \/dataset\/tables\/sections/;
  await api('masks', 'POST', { quote: 'Hester Quill' });
  await until(() => relay.hold === undefined, 60);
  await killWithChildren(server);
  await catchUp();
  await serve();
  await settled(24, (text) => expect(text).not.toMatch(/Hester|Quill|Ivo|Marsh/));

  await api(`documents/${pdfs[23]?.id}`, 'DELETE');
  await settled(23, (text) => expect(text).not.toMatch(/Hester|Quill|Ivo|Marsh|£123/));
});

it('keeps the log of a server that scripts/cluster cannot start, and no data', async () => {
  const folder = fs.mkdtempSync(path.join(scratchFolder(), 'failing-'));
  fs.writeFileSync(path.join(folder, 'versitygw'), '#!/bin/sh\necho No room. >&2; exit 1\n', { mode: 0o755 });
  const env = { ...process.env, TMPDIR: folder, PATH: folder + path.delimiter + process.env.PATH };
  const { code, stderr } = await promisify(execFile)(path.join(root, 'scripts/cluster'), { env }).catch(
    (error) => error,
  );
  const log = /look at (.+\.log)/.exec(stderr)?.[1] ?? '';
  expect([code, fs.readFileSync(log, 'utf8')]).toEqual([1, 'No room.\n']);
  expect(fs.readdirSync(path.dirname(log))).toEqual(['redis.log', 's3.log']);
});

it.each(['versitygw', 'minio'])("runs the README's first example on %s", async (S3_SERVER) => {
  const readme = fs.readFileSync(path.join(root, 'README.md'), 'utf8');
  const [, upload = '', sql = '', shown = ''] =
    /^(curl .+)\n.*\nduckdb -csv -c "\$S3; (.+)"\n```\s+```text\n([^`]+)```/m.exec(readme) ?? [];
  const env = { ...process.env, XDG_CACHE_HOME: scratchFolder(), OCR: 'never', S3_SERVER };
  const cluster = spawn(path.join(root, 'scripts/cluster'), { env, stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(async () => void (cluster.kill() && (await once(cluster, 'exit'))));
  let printed = '';
  cluster.stdout.on('data', (piece) => (printed += piece));
  await until(() => printed.includes('status --store'));
  const variables = printed.match(/export .*/g)?.join('\n');
  await promisify(execFile)('bash', ['-ec', `${variables}\n${upload} --fail --noproxy 127.0.0.1`], { cwd: root });
  const [, accessKey, secretKey, port] =
    /KEY_ID '(\w+)', SECRET '(\w+)', ENDPOINT '127.0.0.1:(\d+)'/.exec(printed) ?? [];
  const copy = path.join(scratchFolder(), 'readme');
  await withinAMinute(async () => {
    await mirror(clientAt(Number(port), accessKey, secretKey), 'dataset', copy);
    expect((await ask(copy, sql.replace('s3://dataset/', ''))).map(String)).toEqual(shown.trim().split('\n').slice(1));
  });
});
