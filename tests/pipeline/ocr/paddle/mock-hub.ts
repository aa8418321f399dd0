// A stand-in for Hugging Face on loopback.
import { once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished, vi } from 'vitest';

/** Sets HF_ENDPOINT for this test. `requests` lists the paths that were asked for. */
export async function startHub(respond: http.RequestListener) {
  const requests: string[] = [];
  const server = http.createServer((request, response) => {
    requests.push(request.url ?? '');
    respond(request, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const stop = () => server.close().closeAllConnections();
  vi.stubEnv('HF_ENDPOINT', url);
  onTestFinished(() => {
    stop();
    vi.unstubAllEnvs();
  });
  return { url, requests, server, stop };
}
