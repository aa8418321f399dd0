// Passwords, TLS, ACLs, full memory, cluster mode and failover, on real servers.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { pipeline } from 'node:stream';
import tls from 'node:tls';
import { inspect } from 'node:util';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { queueLimits } from '#pipeline/jobs/queue/limits.ts';
import { demandFitRedis } from '#pipeline/jobs/queue/redis.ts';
import { storedRecord } from '#pipeline/store/records/repository.ts';
import { end, fillFolder, start } from '#tests/apps/command.ts';
import { openSite } from '#tests/apps/server/site.ts';
import { emptyFolder, removeFolders } from '#tests/exports/exporting.ts';
import { type Cluster, localPdf, type Ocr, openCluster, recordsIn, until } from '#tests/servers/cluster.ts';
import { freePort } from '#tests/servers/program.ts';
import { type RedisChoice, type RedisServer, startRedis } from '#tests/servers/redis.ts';

afterAll(removeFolders);

async function server(choice: RedisChoice = {}): Promise<RedisServer> {
  const redis = await startRedis({ program: 'valkey-server', ...choice });
  onTestFinished(redis.kill);
  return redis;
}

const at = (redis: RedisServer, url: string): RedisServer => ({
  ...redis,
  url: new URL(url),
  environment: { MINUTEBOOK_REDIS_URL: url },
});

async function clusterOn(redis: RedisServer, ocr: Ocr = 'never'): Promise<Cluster> {
  const cluster = await openCluster(redis, null, ocr);
  onTestFinished(cluster.close);
  return cluster;
}

async function enqueueOne(cluster: Cluster): Promise<void> {
  const folder = emptyFolder();
  await fillFolder(folder, 1);
  await cluster.run('enqueue', folder);
}

/** Forwards each new connection to the server that `target` returns. */
async function proxy(listener: net.Server, target: () => RedisServer): Promise<number> {
  const port = await freePort();
  listener.on(listener instanceof tls.Server ? 'secureConnection' : 'connection', (socket: net.Socket) =>
    pipeline(socket, net.connect(target().port, '127.0.0.1'), socket, () => undefined),
  );
  await once(listener.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => void listener.close());
  return port;
}

describe.each(['redis-server', 'valkey-server'] as const)('the start-up check on %s', (program) => {
  it.each([
    ['a wrong password', '--requirepass right', ':hunter2@', /password .* is wrong/],
    ['a missing password', '--requirepass right', '', /needs a password/],
    ['full memory', '--maxmemory 1', '', /out of memory/],
    ['forbidden scripts', '--user app on >hunter2 ~* +@all -@scripting', 'app:hunter2@', /lacks a permission/],
    ['forbidden keys', '--user app on >hunter2 ~other* +@all', 'app:hunter2@', /lacks a permission/],
  ])('names %s', async (_, args, login, message) => {
    const { url } = await server({ program, args: args.split(' ') });
    const error = await demandFitRedis(new URL(`redis://${login}${url.host}`)).catch((error: unknown) => error);
    expect(error).toMatchObject({ code: 'queue_unavailable', message: expect.stringMatching(message) });
    expect(inspect(error, { depth: 9 })).not.toContain('hunter2');
  });

  it('refuses cluster mode', async () => {
    const { url } = await server({
      program,
      args: ['--cluster-enabled', 'yes', '--cluster-port', String(await freePort())],
    });
    await expect(demandFitRedis(url)).rejects.toThrow(/cluster mode/);
  });
});

it('sends SNI, names an untrusted certificate, and connects once it is trusted', async () => {
  const folder = emptyFolder();
  const request = 'req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=localhost';
  execFileSync('openssl', request.split(' '), { cwd: folder, stdio: 'ignore' });
  const [key, cert] = ['key', 'cert'].map((name) => fs.readFileSync(path.join(folder, name)));
  // Without SNI, this server has no certificate.
  const listener = tls.createServer();
  listener.addContext('localhost', { key, cert });
  const redis = await server();
  const url = `rediss://localhost:${await proxy(listener, () => redis)}`;
  await expect(demandFitRedis(new URL(url))).rejects.toThrow(/untrusted TLS certificate/);
  const doctor = await end(start(['doctor'], folder, { MINUTEBOOK_REDIS_URL: url, NODE_EXTRA_CA_CERTS: 'cert' }));
  expect(doctor.stdout).toMatch(/good +queue/);
});

it('processes a scan and counts workers as a user without CLIENT commands', async () => {
  const redis = await server({
    args: '--user app on >secret ~minutebook-* +@all -@dangerous +info -client'.split(' '),
  });
  const cluster = await clusterOn(at(redis, `redis://app:secret@${redis.url.host}`), 'auto');
  expect(await cluster.intake.queue.workers()).toBe(0);
  const scan = path.join(import.meta.dirname, '../../../fixtures/golden-scans/da-association-agenda');
  const { id } = await cluster.intake.accept(localPdf(path.join(scan, 'source.pdf'), 'source.pdf'), {
    priority: 'bulk',
  });
  const worker = await cluster.work('--jobs', '1');
  await until(async () => (await cluster.intake.queue.workers()) === 1 && worker.said().includes('"queue":"emit"'));
  const expected = JSON.parse(fs.readFileSync(path.join(scan, 'expected.json'), 'utf8'));
  const record = await storedRecord(cluster.store, id, cluster.intake.build.version);
  expect(worker.said()).toContain('"queue":"ocr"');
  expect(record?.items).toMatchObject(expected.items.map(({ title }: { title: string }) => ({ title })));
  worker.signal('SIGTERM');
  await worker.ended();
  expect(await cluster.intake.queue.workers()).toBe(0);
});

it('is not ready on a demoted primary, and continues on the new one', async () => {
  const [old, promoted] = await Promise.all([server(), server()]);
  let primary = old;
  const redis = at(old, `redis://127.0.0.1:${await proxy(net.createServer(), () => primary)}`);
  const cluster = await clusterOn(redis);
  const site = await openSite({ redis, store: cluster.address, limits: { depthSeconds: 0 } });
  onTestFinished(site.close);
  const worker = await cluster.work('--jobs', '1');
  expect((await site.ask('/readyz')).status).toBe(200);
  await old.send('REPLICAOF', '127.0.0.1', String(promoted.port));
  expect((await site.ask('/readyz')).status).toBe(503);
  await expect(demandFitRedis(redis.url)).rejects.toThrow(/read-only replica/);
  await until(() => worker.said().includes('read-only replica'));
  primary = promoted;
  await until(async () => (await site.ask('/readyz')).status === 200);
  await enqueueOne(cluster);
  await until(async () => (await recordsIn(cluster.store)) === 1);
});

it('reports a revoked permission without a busy loop, and continues when it is restored', async () => {
  const redis = await server({ args: '--user app on >secret ~* +@all'.split(' ') });
  const cluster = await clusterOn(at(redis, `redis://app:secret@${redis.url.host}`));
  const worker = await cluster.work('--jobs', '1');
  const started = Date.now();
  await redis.send('ACL', 'SETUSER', 'app', '-@scripting');
  await until(() => worker.said().includes('lacks a permission'));
  const refusals = Number(/NOPERM:count=(\d+)/.exec(String(await redis.send('INFO', 'errorstats')))?.[1]);
  expect(refusals).toBeLessThan(20 * (1 + (Date.now() - started) / queueLimits.probeMilliseconds));
  await redis.send('ACL', 'SETUSER', 'app', '+@all');
  await enqueueOne(cluster);
  await until(async () => (await recordsIn(cluster.store)) === 1);
});
