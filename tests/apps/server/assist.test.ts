import { expect, it, onTestFinished } from 'vitest';
import { buildServer } from '#apps/server/server.ts';
import { answerTo, archiveOf, decisionsOf, minutes, missed, settings } from '#tests/assist/samples.ts';
import { withBoundary } from '#tests/protected.ts';
import { completion, startScriptedModel } from '#tests/servers/model.ts';
import { granted, testContext } from './context.ts';

async function siteWith(url?: string) {
  const { store, rebuilder, id, record } = await archiveOf(minutes());
  const [reviewer, reader] = [await granted('review'), await granted('read', 'write')];
  const model = url ? { request: settings, endpoint: { url, timeoutSeconds: 50 } } : undefined;
  const app = await buildServer({
    context: { ...testContext([...reviewer.known, ...reader.known]), ...withBoundary(store), rebuilder, model },
    board: null,
    logLevel: 'silent',
  });
  onTestFinished(() => app.close());
  const address = await app.listen({ host: '127.0.0.1', port: 0 });
  const call = async (method: string, { key } = reviewer) => {
    const route = method === 'GET' ? '/v1/model' : `/v1/documents/${id}/assist`;
    const response = await fetch(address + route, { method, headers: { authorization: `Bearer ${key}` } });
    return response.json();
  };
  return { call, record, reader };
}

it.each(['/v1/ask', '/v1/ask/events'])('lets no public or reading key spend the budget at %s', async (url) => {
  using model = await startScriptedModel(() => completion(''));
  const keys = [await granted('public'), await granted('read', 'write')];
  const endpoint = { url: model.url, timeoutSeconds: 50 };
  const context = { ...testContext(keys.flatMap(({ known }) => known)), model: { request: settings, endpoint } };
  const app = await buildServer({ context, board: null, logLevel: 'silent' });
  onTestFinished(() => app.close());
  for (const { key } of keys) {
    const headers = { authorization: `Bearer ${key}` };
    expect((await app.inject({ method: 'POST', url, headers, body: { question: 'Who?' } })).statusCode).toBe(403);
  }
  expect(model.received).toEqual([]);
});

it('lets a reviewer ask the model once, and revert its answer', async () => {
  using model = await startScriptedModel((text, earlier) => completion(earlier > 1 ? answerTo(text) : ''));
  const { call, record, reader } = await siteWith(model.url);
  expect(await call('GET')).toEqual({
    model: { name: 'scripted', host: new URL(model.url).host, sendConfidential: false },
  });
  expect(await call('POST', reader)).toMatchObject({ status: 403 });
  expect(await call('POST')).toMatchObject({ status: 502, code: 'model_failed' });
  expect(await Promise.all([call('POST'), call('POST')])).toContainEqual({ status: 'applied', message: null });
  expect(model.received).toHaveLength(3);
  expect(decisionsOf(await record())).toContain(missed);
  expect(await call('DELETE')).toMatchObject({ status: 'reverted' });
  expect(decisionsOf(await record())).not.toContain(missed);
});

it('offers nothing without a model', async () => {
  const { call } = await siteWith();
  expect(await call('GET')).toEqual({ model: null });
  expect(await call('POST')).toMatchObject({ status: 404, detail: expect.stringContaining('--model') });
});
