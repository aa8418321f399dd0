// A relay on loopback in front of a search engine, with which a test can interrupt a push.
import { once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';

/** Passes all requests on. `onWrite` is called before each that changes documents. */
export async function startRelay(target: string) {
  const server = http.createServer((request, response) => {
    const { method, headers, url = '' } = request;
    if (method !== 'GET' && /documents(?!\/fetch)/.test(url)) relay.onWrite();
    const onward = http.request(target + url, { method, headers }, (reply) =>
      reply.pipe(response.writeHead(reply.statusCode ?? 502, reply.headers)),
    );
    request.on('error', () => onward.destroy()).pipe(onward.on('error', () => response.destroy()));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const relay = { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, onWrite: (): unknown => null };
  return relay;
}
