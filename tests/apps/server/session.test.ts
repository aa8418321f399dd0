// Browser sessions, and the checks against requests from other sites.
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { configuredKeys, newKey } from '#apps/server/access-keys.ts';
import { buildServer } from '#apps/server/server.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { testContext } from './context.ts';

const reviewer = newKey(['review', 'write'], 'Åse Holm');
const uploader = newKey(['write'], '');
const keys = await configuredKeys(undefined, { MINUTEBOOK_API_KEYS: `${reviewer.line}\r\n${uploader.line}` });
const store = openMemoryStore();
const open = (limits = {}, loopbackOnly = false) =>
  buildServer({ context: { ...testContext(keys, limits), store }, board: null, logLevel: 'silent', loopbackOnly });
const app = await open();
afterAll(() => app.close());

const host = 'minutes.example';
const fromApp = { host, 'x-minutebook-app': '1' };
const bearer = `Bearer ${reviewer.key}`;
const basic = `Basic ${btoa(`:${reviewer.key}`)}`;
const signIn = (key: string, headers = {}, server = app) =>
  server.inject({
    method: 'POST',
    url: '/v1/session',
    headers: { ...fromApp, authorization: `Bearer ${key}`, ...headers },
  });

const cookieOf = async (server = app) => `minutebook=${(await signIn(reviewer.key, {}, server)).cookies[0]?.value}`;
const cookie = await cookieOf();
const statusWith = async (cookie: string, server = app) =>
  (await server.inject({ url: '/v1/session', headers: { host, cookie } })).statusCode;

describe('signing out', () => {
  it('ends that session on every server of the store, and no other', async () => {
    const [own, other] = [await cookieOf(), await open()];
    onTestFinished(() => other.close());
    expect(await statusWith(own, other)).toBe(200);
    await app.inject({ method: 'DELETE', url: '/v1/session', headers: { ...fromApp, cookie: own } });
    expect([await statusWith(own), await statusWith(own, other), await statusWith(cookie)]).toEqual([401, 401, 200]);
  });

  it('leaves nothing that works as a key, and takes no key for a session', async () => {
    const authorization = `Bearer ${cookie.split('=')[1]}`;
    expect(cookie).not.toContain(reviewer.key);
    expect((await app.inject({ url: '/v1/session', headers: { host, authorization } })).statusCode).toBe(401);
    expect(await statusWith(`minutebook=${reviewer.key}`)).toBe(401);
  });

  it('happens when the key is removed, or after 30 days', async () => {
    const context = { ...testContext(keys.slice(1), {}), store };
    const without = await buildServer({ context, board: null, logLevel: 'silent' });
    onTestFinished(() => without.close());
    expect(await statusWith(cookie, without)).toBe(401);
    vi.setSystemTime(Date.now() + 31 * 86_400_000);
    onTestFinished(() => void vi.useRealTimers());
    expect(await statusWith(cookie)).toBe(401);
  });
});

describe('signing in', () => {
  it('sets a cookie that scripts and other sites cannot use, and signing out clears it', async () => {
    const response = await signIn(reviewer.key, { origin: `https://${host}` });
    expect(response.json()).toEqual({ author: 'Åse Holm', scopes: ['read', 'review', 'write'] });
    expect(response.cookies).toMatchObject([{ name: 'minutebook', httpOnly: true, sameSite: 'Strict', secure: true }]);
    const out = await app.inject({
      method: 'DELETE',
      url: '/v1/session',
      headers: { ...fromApp, cookie: await cookieOf() },
    });
    expect(out.cookies).toMatchObject([{ name: 'minutebook', value: '' }]);
  });

  it('rejects an unknown key without a password dialog, and a key that cannot read', async () => {
    expect(await signIn('wrong', { cookie })).toMatchObject({
      statusCode: 401,
      cookies: [],
      headers: { 'www-authenticate': 'Bearer' },
    });
    expect(await signIn(uploader.key)).toMatchObject({ statusCode: 403, cookies: [] });
  });

  it('is not blocked by wrong keys from the same address, nor is a session by a busy script', async () => {
    const limited = await open({ strangerRequestsPerMinute: 1, requestsPerMinute: 1 });
    onTestFinished(() => limited.close());
    const statuses = [];
    for (const key of ['a', 'b', reviewer.key, reviewer.key])
      statuses.push((await signIn(key, {}, limited)).statusCode);
    expect(statuses).toEqual([401, 429, 200, 429]);
    expect((await limited.inject({ url: '/v1/session', headers: { host, cookie } })).statusCode).toBe(200);
  });
});

describe('a change', () => {
  const url = `/v1/documents/${'a'.repeat(64)}/retry`;
  const codeFor = async (headers: Record<string, string>) =>
    (await app.inject({ method: 'POST', url, headers })).json().code;

  it.each([
    ['the app', { ...fromApp, cookie, origin: `http://${host}` }],
    [
      'the app behind a proxy',
      { ...fromApp, cookie, origin: 'https://outer.example', 'sec-fetch-site': 'same-origin' },
    ],
    ['a bearer key on any host and origin', { host, authorization: bearer, origin: 'https://other.example' }],
    ['a program with Basic credentials', { authorization: basic }],
  ])('from %s reaches its route', async (_name, headers) => {
    expect(await codeFor(headers)).toBe('not_found');
  });

  it.each([
    ['a form', { host, cookie }],
    ['another origin', { ...fromApp, cookie, origin: 'https://other.example' }],
    ['a sandboxed frame', { ...fromApp, cookie, origin: 'null' }],
    ['another port', { ...fromApp, cookie, 'sec-fetch-site': 'same-site' }],
    ['a cookie beside a wrong bearer key', { host, cookie, authorization: 'Bearer wrong' }],
    ['another site with cached Basic credentials', { authorization: basic, 'sec-fetch-site': 'cross-site' }],
  ])('from %s is rejected', async (_name, headers) => {
    expect(await codeFor(headers)).toBe('bad_origin');
  });
});

it('accepts only loopback host names under review', async () => {
  const local = await open({}, true);
  onTestFinished(() => local.close());
  const hosts = ['localhost:9000', '127.0.0.1:8470', host, 'localhost.example', '127.0.0.1.example:8470'];
  const responses = await Promise.all(hosts.map((host) => local.inject({ url: '/healthz', headers: { host } })));
  expect(responses.map(({ statusCode }) => statusCode)).toEqual([200, 200, 403, 403, 403]);
});

it('serves the decoders of pdf.js, but not its script engine or other files', async () => {
  expect((await app.inject('/pdfjs/wasm/jbig2.wasm')).headers['content-type']).toBe('application/wasm');
  for (const file of ['wasm/quickjs-eval.wasm', 'build/pdf.sandbox.mjs', 'package.json', 'wasm/..%2fpackage.json'])
    expect([400, 403, 404], file).toContain((await app.inject(`/pdfjs/${file}`)).statusCode);
});
