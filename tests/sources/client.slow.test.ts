// The download client keeps to the standards, also over HTTPS and behind a proxy. All servers are on loopback.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import tls from 'node:tls';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { retryAfter } from '#pipeline/system/retry-after.ts';
import { bytesOf } from '#sources/web/body.ts';
import { WebClient } from '#sources/web/client.ts';
import { sentNameOf } from '#sources/web/responses.ts';
import { parseRobots } from '#sources/web/robots.ts';
import { startCouncilSite } from '../servers/council-site.ts';

afterEach(() => void vi.unstubAllEnvs());

async function get(address: string, silenceSeconds = 10) {
  const client = new WebClient({ allowPrivateAddresses: true, signal: new AbortController().signal, silenceSeconds });
  try {
    await client.startAt([new URL(address)]);
    const response = await client.request(new URL(address));
    return { name: sentNameOf(response), text: String(await bytesOf(response, 1_000)) };
  } finally {
    await client.close();
  }
}

async function listen(server: net.Server) {
  const sockets: net.Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket.on('error', () => undefined)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return (server.address() as net.AddressInfo).port;
}

async function useProxy(proxy: http.Server) {
  const url = `http://127.0.0.1:${await listen(proxy)}`;
  for (const [name, value] of Object.entries({ http_proxy: url, https_proxy: url, no_proxy: 'none.invalid' }))
    for (const spelling of [name, name.toUpperCase()]) vi.stubEnv(spelling, value);
}

it.each([
  ['User-agent: *\nDisallow: /%7Eclerk', '/~clerk/a.pdf', true],
  ['User-agent: *\nDisallow: /~clerk', '/%7eclerk/a.pdf', true],
  ['User-agent: *\nDisallow: /a/b', '/a%2Fb', false],
  ['User-agent: *\nDisallow: /møder', '/m%C3%B8der', true],
  ['User-agent: minutebook\nSitemap: https://a.example/s.xml\nUser-agent: other\nDisallow: /', '/a', true],
])('reads %j, for %s', (text, path, isForbidden) => {
  const origin = 'https://a.example';
  expect(parseRobots(new URL('/robots.txt', origin), text, 'minutebook').forbids(new URL(path, origin))).toBe(
    isForbidden,
  );
});

it('reads Retry-After as seconds or as a date', () => {
  expect(['120', 'Sun, 06 Nov 1994 08:49:37 GMT', 'soon', '', null].map(retryAfter)).toEqual([
    120,
    0,
    undefined,
    undefined,
    undefined,
  ]);
  expect(retryAfter(new Date(Date.now() + 3_600_000).toUTCString())).toBeGreaterThan(3_000);
});

it('waits before a redirect as Retry-After says, and keeps its cookie', async () => {
  const site = await startCouncilSite();
  site.route('/a', { status: 302, headers: { location: '/b', 'retry-after': '1', 'set-cookie': 'visitor=1' } });
  site.route('/b', ({ headers }, response) => response.end(headers.cookie));
  const started = Date.now();
  expect((await get(`${site.origin}/a`)).text).toBe('visitor=1');
  expect(Date.now() - started).toBeGreaterThan(950);
});

it.each([
  ["filename*=UTF-8''100%2525%20m%C3%B8de.pdf", '100%25 møde.pdf'],
  ['filename="m%C3%B8de.pdf"', 'møde.pdf'],
])('decodes %s once', async (parameter, name) => {
  const site = await startCouncilSite();
  site.route('/a', { headers: { 'content-disposition': `attachment; ${parameter}` } });
  expect((await get(`${site.origin}/a`)).name).toBe(name);
});

it('downloads over HTTPS only from a trusted server, also through a proxy', async () => {
  const command =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -subj /CN=test -addext subjectAltName=IP:127.0.0.1';
  const pem = String(execFileSync('openssl', command.split(' '), { stdio: ['ignore', 'pipe', 'ignore'] }));
  const port = await listen(https.createServer({ key: pem, cert: pem }, (_, response) => response.end('minutes')));
  const address = `https://127.0.0.1:${port}/a.pdf`;
  await expect(get(address)).rejects.toThrow(/untrusted TLS certificate/);
  const trusted = tls.getCACertificates();
  tls.setDefaultCACertificates([pem.slice(pem.indexOf('-----BEGIN CERTIFICATE'))]);
  onTestFinished(() => tls.setDefaultCACertificates(trusted));
  expect((await get(address)).text).toBe('minutes');
  const tunnels: unknown[] = [];
  await useProxy(
    http.createServer().on('connect', ({ url }, socket) => {
      tunnels.push(url);
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      socket.pipe(net.connect(port, '127.0.0.1').on('error', () => undefined)).pipe(socket);
    }),
  );
  expect((await get(address)).text).toBe('minutes');
  expect(new Set(tunnels)).toEqual(new Set([`127.0.0.1:${port}`]));
});

it.each<[string, string, http.RequestListener]>([
  ['does not answer', 'http', () => undefined],
  ['opens no tunnel', 'https', () => undefined],
  ['stops sending', 'http', (_, response) => void response.write('min')],
  [
    'only drips',
    'http',
    (_, response) => {
      const timer = setInterval(() => response.write('m'), 50);
      response.on('close', () => clearInterval(timer));
    },
  ],
])('gives up on a proxy that %s', async (_, scheme, respond) => {
  const { host } = new URL((await startCouncilSite()).origin);
  await useProxy(http.createServer(respond).on('connect', () => undefined));
  await expect(get(`${scheme}://${host}/a.pdf`, 0.3)).rejects.toMatchObject({ code: 'unavailable' });
});
