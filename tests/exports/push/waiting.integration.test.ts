// What `push` does when it cannot send everything: the engine is down, or a meeting's versions have no order.
import { expect, it, onTestFinished } from 'vitest';
import { lockOutput } from '#operations/updates/lock.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { end, start } from '#tests/apps/command.ts';
import { clerkIn, meetings } from '#tests/operations/updates/clerk.ts';
import { until } from '#tests/servers/cluster.ts';
import { startMock } from '#tests/servers/mock.ts';
import { indexContent, searchEnvironment, startEngine } from '#tests/servers/search.ts';

it('follows through an outage without keeping its lock, and names unordered versions', async () => {
  const engine = await startEngine.meilisearch();
  onTestFinished(engine.close);
  const { save, run, at, root } = clerkIn(searchEnvironment);
  await Promise.all([save('in/a.pdf', {}), save('in/b.pdf', { sum: 90 }), save('in/c.pdf', meetings.january)]);
  await run('import', 'in', '--already-public', '--ocr', 'never');
  let isDown = true;
  const proxy = await startMock(async ({ method, url, headers, body }) => {
    if (isDown) return { status: 503, body: {} };
    const { authorization = '', 'content-type': type = 'application/json' } = headers;
    const init = { method, body: body || null, headers: { authorization, 'content-type': type } };
    const response = await fetch(engine.url + url.pathname + url.search, init);
    return { status: response.status, body: await response.text(), headers: { 'content-type': 'application/json' } };
  });
  const push = ['push', '--to', 'meilisearch', '--url', proxy.url];
  const following = start([...push, '--follow'], root, searchEnvironment);
  onTestFinished(() => void following.kill('SIGKILL'));
  let printed = '';
  following.stdout.on('data', (piece) => (printed += piece));
  await until(() => proxy.requests.length > 0);
  const store = await openFolderStore(at('minutes-store'), { create: false });
  const place = `${proxy.url}/minutebook-items`;
  const lock = await lockOutput(store, { kind: 'index', place }, AbortSignal.timeout(60_000));
  isDown = false;
  await lock?.[Symbol.asyncDispose]();
  await until(() => printed.includes('is up to date'));
  expect(Object.keys(await indexContent('meilisearch', engine.url, 'minutebook-items'))).toHaveLength(3);
  following.kill('SIGTERM');
  await end(following);

  expect(await run(...push, '--quiet')).toMatchObject({
    code: 8,
    stderr: expect.stringMatching(/(?=.*a\.pdf)(?=.*b\.pdf).*neither is public/),
  });
  expect(await run(...push, '--all', '--index', 'all')).toMatchObject({ code: 0 });
});
