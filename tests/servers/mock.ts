// Starts an HTTP server on a free loopback port, for behaviour that no installable server shows.
import { once } from 'node:events';
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { freePort } from './program.ts';

export interface MockRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: http.IncomingHttpHeaders;
  readonly body: string;
}

export interface MockResponse {
  readonly status?: number;
  readonly headers?: http.OutgoingHttpHeaders;
  /** An object is sent as JSON, unless it is bytes. */
  readonly body?: string | object;
}

/** The server stops when the test ends. */
export async function startMock(respond: (request: MockRequest) => MockResponse | Promise<MockResponse>) {
  const port = await freePort();
  const url = `http://127.0.0.1:${port}`;
  const requests: MockRequest[] = [];
  const server = http.createServer(async (incoming, outgoing) => {
    const { method = '', headers } = incoming;
    const request = { method, headers, url: new URL(url + incoming.url), body: await text(incoming).catch(() => '') };
    requests.push(request);
    const { status = 200, body = '', ...response } = await respond(request);
    const isPlain = typeof body === 'string' || body instanceof Uint8Array;
    if (!isPlain) outgoing.setHeader('content-type', 'application/json');
    outgoing.writeHead(status, response.headers).end(isPlain ? body : JSON.stringify(body));
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { url, requests };
}
