import { describe, expect, it, vi } from 'vitest';
import { type Engine, engines } from '#exports/push/engines.ts';
import { pushLimits } from '#exports/push/limits.ts';
import { withBackoff } from '#exports/push/retry.ts';
import { shrinkingSender } from '#exports/push/shrinking.ts';
import { startMock } from '#tests/servers/mock.ts';

describe('the clients', () => {
  const environment = {
    MINUTEBOOK_OPENSEARCH_USER: 'a',
    MINUTEBOOK_OPENSEARCH_PASSWORD: 'b',
    MINUTEBOOK_MEILISEARCH_KEY: 'c',
  };
  const open = async (engine: Engine, url: string) =>
    (await engines[engine]())(
      { url: new URL(url), index: 'test', environment },
      withBackoff({ retries: 2, minTimeout: 1 }, () => undefined),
    );

  it.each([
    ['opensearch', `Basic ${btoa('a:b')}`],
    ['meilisearch', 'Bearer c'],
  ] as const)('send credentials to %s, and do not retry when they are wrong', async (engine, authorization) => {
    const { url, requests } = await startMock(() => ({ status: 401, body: {} }));
    await expect((await open(engine, url)).open()).rejects.toThrow(`MINUTEBOOK_${engine.toUpperCase()}_`);
    expect(requests).toMatchObject([{ headers: { authorization } }]);
  });

  it.each(['opensearch', 'meilisearch'] as const)('say when the server is not %s', async (engine) => {
    const { url } = await startMock(() => ({ body: '<html>Welcome</html>' }));
    await expect((await open(engine, url)).open()).rejects.toThrow(/does not respond like/);
  });

  it.each(['opensearch', 'meilisearch'] as const)('send smaller requests to %s after two timeouts', async (engine) => {
    const sizes: number[] = [];
    const received: string[] = [];
    const { url } = await startMock(async ({ body }) => {
      const lines = body.match(/.+/g) ?? [];
      if (lines.length > 0) sizes.push(lines.length);
      // The largest requests get no response, and the middle ones that of a proxy.
      if (lines.length > 8) return new Promise<never>(() => undefined);
      if (lines.length > 2) return { status: 504, body: '<h1>Gateway Timeout</h1>' };
      received.push(...lines);
      const items = lines.map((_id) => ({ index: { _index: 'test', _id, status: 201 } }));
      return { body: body ? { items, taskUid: 1 } : engine === 'opensearch' ? { test: {} } : { status: 'succeeded' } };
    });
    using _timeout = vi.spyOn(pushLimits, 'requestTimeout', 'get').mockReturnValue(1_500 as never);
    const send = shrinkingSender(await open(engine, url));
    const ids = Array.from({ length: 36 }, (_, index) => `d${index}`);
    for (const batch of [ids.slice(0, 32), ids.slice(32)])
      expect(await (await send({ upserts: batch.map((id) => `${id}\n`), deletions: [] }))()).toEqual([]);
    // After four successes it tries a larger size once more.
    expect(sizes).toEqual([32, 32, 8, 8, 2, 2, 2, 2, 8, 8, ...Array(14).fill(2)]);
    expect(received).toEqual(ids);
  });

  it.each([
    [1, [64, 64, 64]],
    [2, [16, 16, 16, 16, 64, 64]],
  ])('keep or regain the size of their requests after %i timeouts', async (timeouts, expected) => {
    const sizes: number[] = [];
    const { url, requests } = await startMock(({ body }) => {
      if (requests.length <= timeouts) return { status: 504, body: '<h1>Gateway Timeout</h1>' };
      return { body: { taskUid: sizes.push(body.split('\n').length - 1) } };
    });
    const send = shrinkingSender(await open('meilisearch', url));
    for (const _ of [1, 2, 3]) await send({ upserts: Array(64).fill('{}\n'), deletions: [] });
    expect(sizes).toEqual(expected);
  });

  it('resend only the bulk items that OpenSearch deferred', async () => {
    const done = { index: { _index: 'items', _id: 'a', status: 201 } };
    const responses = [
      [done, { index: { _index: 'items', _id: 'b', status: 429, error: { type: 'rejected' } } }],
      [done],
    ];
    const { url, requests } = await startMock(({ url: { pathname } }) => ({
      body: pathname === '/_bulk' ? { items: responses.shift() } : { items: { settings: {} } },
    }));
    const confirm = await (await open('opensearch', url)).send({ upserts: ['a\n', 'b\n'], deletions: [] });
    expect(await confirm()).toEqual([]);
    expect(requests.flatMap(({ body }) => body || [])).toEqual(['a\nb\n', 'b\n']);
  });
});
