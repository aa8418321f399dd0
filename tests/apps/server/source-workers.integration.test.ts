// On a server with Redis, the workers read the files of an update.
import { expect, it, onTestFinished } from 'vitest';
import { temporaryKey } from '#apps/server/access-keys.ts';
import { serve } from '#apps/server/serve.ts';
import { runEvents } from '#pipeline/store/records/run-log.ts';
import { defaultConfiguration as configuration } from '#pipeline/system/config/configuration.ts';
import { pdfOf } from '#tests/operations/revisions.ts';
import { meetings } from '#tests/operations/updates/clerk.ts';
import { openCluster } from '#tests/servers/cluster.ts';
import { startCouncilSite } from '#tests/servers/council-site.ts';
import { startRedis } from '#tests/servers/redis.ts';

it('lets the workers read, and reads by itself while there are none', async () => {
  const [redis, council] = await Promise.all([startRedis(), startCouncilSite()]);
  const cluster = await openCluster(redis, null, 'auto');
  const { key, accessKey } = temporaryKey(['admin'], 'Ann');
  const server = await serve({
    ...{ host: '127.0.0.1', port: 0, redis: redis.url, takeFrom: null, publicEndpoint: null, logLevel: 'silent' },
    ...{ store: cluster.address, jobs: 1, configuration, keys: [accessKey], allowPrivateAddresses: true },
  });
  onTestFinished(() => server.close().then(cluster.close).then(redis.kill));
  async function call(path: string, body?: object) {
    const headers = { authorization: `Bearer ${key}`, 'content-type': 'application/json' };
    const method = body ? 'POST' : 'GET';
    return (await fetch(`${server.address}/v1/${path}`, { method, headers, body: JSON.stringify(body) })).json();
  }
  const expectLast = (last: object) =>
    expect.poll(() => call('sources'), { timeout: 90_000 }).toMatchObject({ running: false, places: [{ last }] });

  council.put('2024/december.pdf', (await pdfOf(meetings.december)).bytes);
  await call('source-sheets', { name: 'list.csv', content: btoa(`Adresse;Svar\n${council.url};ja`) });
  await expectLast({ count: 1, problems: [] });

  const worker = await cluster.work('--jobs', '1');
  const january = await pdfOf(meetings.january);
  council.put('2025/january.pdf', january.bytes);
  council.put('2025/broken.pdf', Buffer.from('%PDF-1.4\n%%EOF'));
  await call('updates', {});
  await expectLast({ count: 1, problems: [{ code: 'not_pdf', path: expect.stringContaining('broken') }] });
  expect(await call('source-meetings')).toMatchObject({ meetings: [{ latestMeeting: '2025-01-14' }] });
  const family = worker.family();
  worker.signal('SIGTERM');
  await worker.ended();
  const events = await Array.fromAsync(runEvents(cluster.store));
  const byWorker = events.flatMap((each) => (each.event === 'done' && family.includes(each.worker) ? each.status : []));
  expect(byWorker.toSorted()).toEqual(['failed', 'read']);
});
