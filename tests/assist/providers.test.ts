import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Meter, openClient } from '#assist/endpoint/client.ts';
import { checkedUrl } from '#assist/endpoint/settings.ts';
import { testRequest } from '#assist/reading/request.ts';
import { pageRequest } from '#assist/transcription/request.ts';
import type { PageModel } from '#schemas/pages.ts';
import { completion, type Scripted, startScriptedModel } from '../servers/model.ts';
import { answerTo, settings } from './samples.ts';

const { signal } = new AbortController();
const good = completion(answerTo(''), {}, 9000);
const refusal = (message: string, status = 400): Scripted => ({ status, body: { error: { message } } });

afterEach(() => void vi.unstubAllEnvs());

/** `script` gets the body of the request as JSON. */
async function serverOf(script: (body: string, earlier: number) => Scripted = () => good) {
  const server = await startScriptedModel((_, earlier) =>
    script(JSON.stringify(server.received[earlier]?.body), earlier),
  );
  onTestFinished(server[Symbol.dispose]);
  return server;
}

async function ask(url: string, key?: string) {
  return (await openClient({ url, key, timeoutSeconds: 50 }))(testRequest(settings), signal);
}

describe('a fallback', () => {
  it.each<[string, Scripted]>([
    ['response_format', refusal('The compiled grammar is too large.')],
    ['response_format', refusal('Request contains an invalid argument.', 422)],
    ['response_format', refusal('invalid JSON schema in format', 500)],
    ['response_format', refusal('No endpoints found that can handle the requested parameters.', 404)],
    ['response_format', { body: { error: { code: 400, message: 'Provider returned error' } } }],
    ['response_format', completion('', {}, 9000)],
    ['temperature', refusal('top_p must be 1 when using greedy sampling.')],
    ['system', refusal('Developer instruction is not enabled for this model')],
  ])('leaves out %s from then on, and passes the meter: %#', async (name, refused) => {
    const { url, received } = await serverOf((body) => (body.includes(`"${name}"`) ? refused : good));
    const client = await openClient({ url, timeoutSeconds: 50 });
    const meter = vi.fn((body, post) => post(body));
    for (const _ of [1, 2])
      expect(await client(testRequest(settings), signal, meter as Meter)).toHaveProperty('answer');
    expect([received.length, meter.mock.calls.length]).toEqual([3, 3]);
    expect(JSON.stringify(received[2]?.body)).toMatch(/You index meeting minutes.*Garden Club/);
    expect(JSON.stringify(received[2]?.body)).toContain('additionalProperties');
  });

  it('that did not help is not kept', async () => {
    const { url, received } = await serverOf((_, earlier) => (earlier < 2 ? refusal('Not today') : good));
    const client = await openClient({ url, timeoutSeconds: 50 });
    expect(await client(testRequest(settings), signal)).toMatchObject({ failure: 'http-error', status: 400 });
    await client(testRequest(settings), signal);
    expect(received.map(({ body }) => 'response_format' in body)).toEqual([true, false, true]);
  });

  it.each<[number, string, number[]]>([
    [8, 'Total number of images exceeds the maximum allowed of 8.', [9, 7, 7]],
    [1, 'At most 1 image(s) may be provided in one request.', [9, 1, 1]],
    [4, 'Too many images.', [9, 5, 3, 3]],
  ])('sends at most %d images of a page', async (max, message, counts) => {
    const count = (body: string) => body.split('base64,').length - 1;
    const blank = completion({ rotation: 0, regions: [] });
    const { url, received } = await serverOf((body) => (count(body) > max ? refusal(message) : blank));
    const images = [{ box: [0, 0, 792, 612], pixelWidth: 3300, pixelHeight: 2550 }];
    const page = { number: 1, width: 792, height: 612, images } as unknown as PageModel;
    const request = pageRequest('file', page, settings, async (views) => views.map(() => 'AAAA'));
    const client = await openClient({ url, timeoutSeconds: 50 });
    for (const _ of [1, 2]) expect(await client(request, signal)).toHaveProperty('answer');
    const bodies = received.map(({ body }) => JSON.stringify(body));
    expect(bodies.map(count)).toEqual(counts);
    expect(bodies.map((body) => body.match(/Image \d+: x/g)?.length)).toEqual(counts);
  });
});

it.each([{ error: { code: 502 } }, { error: { code: 429, message: 'Try again in 20ms.' } }, '{"choices":['])(
  'repeats a request after status 200 with %j',
  async (body) =>
    expect(await ask((await serverOf((_, earlier) => (earlier ? good : { body }))).url)).toHaveProperty('answer'),
);

it.each([
  ['sk-proj-Zq81********************7fKd', '[key]'],
  ['Zq81mmT0', '[key]'],
  ['sk-...7fKd', 'sk-...[key]'],
  ['*****Kd', '[key]'],
])('does not show the part %s of the key', async (echo, shown) => {
  const { url } = await serverOf(() => refusal(`Wrong key for this project: ${echo}.`, 401));
  expect(await ask(url, 'sk-proj-Zq81mmT0aa55BBcc7fKd')).toMatchObject({
    detail: expect.stringContaining(`Wrong key for this project: ${shown}.`),
  });
});

describe('Azure', () => {
  it.each([
    ['/', '/openai/v1'],
    ['/openai/v1/', '/openai/v1'],
    ['/api/projects/minutes', '/openai/v1'],
    ['/api/projects/minutes/openai/v1/responses', '/api/projects/minutes/openai/v1'],
    ['/openai/v1/chat/completions?api-version=2024-10-21', '/openai/v1'],
    ['/openai/v1?api-version=preview', '/openai/v1?api-version=preview'],
    ['/openai/responses?api-version=2025-04-01-preview', '/openai/v1'],
    ['/openai/deployments/reader', '/openai/deployments/reader?api-version=2024-10-21'],
    ['/models/chat/completions?api-version=2024-05-01-preview', '/models?api-version=2024-05-01-preview'],
  ])('takes the address %s', (given, base) => {
    const origin = 'https://marsh.openai.azure.com';
    expect([checkedUrl(origin + given), checkedUrl(origin + base)]).toEqual([origin + base, origin + base]);
  });

  it('takes no key in the address', () =>
    expect(() => checkedUrl('http://localhost/v1?api-version=1&api-key=secret')).toThrow('MINUTEBOOK_MODEL_KEY'));

  it('gets the version and its own key header, unlike other servers', async () => {
    const { url, received } = await serverOf();
    const path = '/openai/deployments/reader/chat/completions?api-version=2025-01-01-preview';
    await ask(new URL(path, url).href, 'own-key');
    await ask(url, 'own-key');
    expect(received.map(({ url, headers }) => [url, headers['api-key']])).toEqual([
      [path, 'own-key'],
      ['/v1/chat/completions', undefined],
    ]);
  });
});

it('uses the fallback address only if nothing listens at the first', async () => {
  const [first, second] = [await serverOf(), await serverOf()];
  const endpoint = { url: first.url, fallbackUrl: second.url, timeoutSeconds: 50 };
  const answered = async () => 'answer' in (await (await openClient(endpoint))(testRequest(settings), signal));
  expect([await answered(), second.received.length]).toEqual([true, 0]);
  first[Symbol.dispose]();
  expect([await answered(), second.received.length]).toEqual([true, 1]);
});

describe('a proxy', () => {
  it.each<[string | undefined, boolean]>([
    ['', true],
    ['.example,10.0.0.0/8', true],
    ['.example, 127.0.0.1', false],
    ['127.0.0.0/24', false],
    [undefined, false],
  ])('with NO_PROXY=%s is used for loopback: %s', async (exempt, isUsed) => {
    const [model, proxy] = [await serverOf(), await serverOf()];
    vi.stubEnv('no_proxy', undefined).stubEnv('NO_PROXY', exempt);
    vi.stubEnv('http_proxy', `clerk:secret@${new URL(proxy.url).host}`);
    expect(await ask(model.url)).toHaveProperty('answer');
    expect(model.received).toHaveLength(isUsed ? 0 : 1);
    expect(proxy.received.map(({ headers }) => headers['proxy-authorization'])).toEqual(
      isUsed ? [`Basic ${btoa('clerk:secret')}`] : [],
    );
  });

  it('that refuses the tunnel is named, without its password', async () => {
    const proxy = http.createServer().on('connect', (_, socket) => socket.end('HTTP/1.1 407 Who\r\n\r\n'));
    vi.stubEnv('no_proxy', '').stubEnv('NO_PROXY', '');
    vi.stubEnv('https_proxy', `http://clerk:secret@${await hostOf(proxy)}`);
    const reply = await ask((await serverOf()).url.replace('http', 'https'));
    expect(reply).toMatchObject({ failure: 'unreachable', detail: expect.stringMatching(/407.*HTTPS_PROXY/) });
    expect(JSON.stringify(reply)).not.toContain('secret');
  });
});

async function hostOf(server: http.Server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

it('says that a server does not use TLS', async () =>
  expect(await ask((await serverOf()).url.replace('http', 'https'))).toMatchObject({
    detail: expect.stringContaining('Try http://'),
  }));

it('names a certificate that is not trusted, and does not try again', async () => {
  const command = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout - -subj /CN=office';
  const pem = execFileSync('openssl', command.split(' '), { stdio: ['ignore', 'pipe', 'ignore'] });
  const onConnection = vi.fn();
  const host = await hostOf(https.createServer({ key: pem, cert: pem }).on('connection', onConnection));
  expect(await ask(`https://${host}/v1`)).toMatchObject({
    diagnosis: 'certificate',
    detail: expect.stringMatching(/NODE_USE_SYSTEM_CA.*NODE_EXTRA_CA_CERTS/),
  });
  expect(onConnection).toHaveBeenCalledOnce();
});
