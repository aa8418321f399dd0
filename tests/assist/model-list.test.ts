import { expect, it } from 'vitest';
import { listModels } from '#assist/endpoint/model-list.ts';
import { cloudHostOf, type ProviderId, providerAt, providers } from '#assist/endpoint/providers.ts';
import { requireModel } from '#assist/endpoint/settings.ts';
import { type MockResponse, startMock } from '../servers/mock.ts';

const key = 'test-key-5f2a';

async function listed(response: MockResponse) {
  const { url, requests } = await startMock(() => response);
  const models = await listModels({ url: `${url}/v1`, key, timeoutSeconds: 50 }, new AbortController().signal);
  return { models, requests };
}

it('lists the models that can chat, once each and in order', async () => {
  const ids = ['wren-large', 'text-embedding-2', 'lark:8b', 'whisper-1', 'wren-large'];
  const data = [...ids.map((id) => ({ id })), { id: 'scanner', capabilities: { completion_chat: false } }, {}];
  const { models, requests } = await listed({ body: { data } });
  expect(models).toEqual(['lark:8b', 'wren-large']);
  expect(requests).toMatchObject([
    { method: 'GET', url: { pathname: '/v1/models' }, headers: { authorization: `Bearer ${key}` } },
  ]);
});

it.each([{ status: 404 }, { body: '<html>' }, { body: { data: null } }])('has no names for %j', async (response) => {
  expect((await listed(response)).models).toEqual([]);
});

it('reports a refusal without the key, and follows no redirect', async () => {
  const { models } = await listed({ status: 401, body: { error: { message: `Unknown key ${key}` } } });
  expect(models).toMatchObject({ status: 401, detail: expect.stringContaining('Unknown key [key]') });
  const moved = await listed({ status: 307, headers: { location: '/elsewhere' } });
  expect(moved).toMatchObject({ models: { status: 307 }, requests: [{}] });
});

it('gives each provider its own address, which names it again', () => {
  for (const provider of Object.keys(providers) as ProviderId[]) {
    const modelUrl = provider === 'azure' ? 'https://marsh.openai.azure.com' : undefined;
    expect(providerAt(requireModel({ model: 'm', provider, modelUrl }).endpoint.url)).toBe(provider);
  }
});

it('refuses a provider together with another address, for which the key may be meant', () => {
  const options = { model: 'm', provider: 'mistral', modelUrl: 'https://models.example.org/v1' } as const;
  expect(() => requireModel(options)).toThrow('names another address');
  expect(() => requireModel({ model: 'm', provider: 'azure' })).toThrow('--model-url');
});

it('looks for llama.cpp on both of its ports, unless the user names one', () => {
  const [former, present] = ['http://localhost:8080/v1', 'http://localhost:9931/v1'];
  const addresses = [undefined, former, present].map((modelUrl) => {
    const { url, fallbackUrl } = requireModel({ model: 'm', provider: 'llamacpp', modelUrl }).endpoint;
    return [url, fallbackUrl];
  });
  expect(addresses).toEqual([
    [former, present],
    [former, undefined],
    [present, undefined],
  ]);
});

it.each([
  ['wren:120b-cloud', providers.ollama.url, 'ollama.com'],
  ['wren:cloud', 'http://127.0.0.1:11500/v1', 'ollama.com'],
  ['wren:cloud', 'http://office-server:11434/v1', 'ollama.com'],
  ['cloudberry:8b', providers.ollama.url, undefined],
  ['wren-cloud', providers.lmstudio.url, undefined],
  ['wren-cloud', 'https://marsh.openai.azure.com/openai/v1', undefined],
])('knows where %s at %s is passed on to', (model, url, host) => expect(cloudHostOf(model, url)).toBe(host));

it.each([
  ['gemini-3.1-pro-preview', {}, null],
  ['google/gemini-3-flash', {}, null],
  ['gemini-flash-latest', {}, null],
  ['gemini-3-flash', { temperature: 0 }, 0],
  ['gemini-2.5-pro', {}, null],
  ['gemma-3-27b', {}, undefined],
])('leaves the temperature of %s with %j to %s', (model, modelParameters, temperature) =>
  expect(requireModel({ model, provider: 'gemini', modelParameters }).request.parameters.temperature).toBe(temperature),
);
