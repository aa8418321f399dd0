// An HTTP server on loopback in a thread of its own, so that it answers while a test waits for a program.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

interface Response {
  readonly status?: number;
  readonly headers?: Record<string, string>;
  readonly body: string | Buffer;
}

/** `respond` is copied as text, so it can use only its arguments. */
export async function serveInThread<Data>(
  data: Data,
  respond: (data: Data, request: { url: string; body: Buffer }, load: NodeJS.Require) => Response,
) {
  const source = `
    const { parentPort, workerData } = require('node:worker_threads');
    const server = require('node:http').createServer(async (request, response) => {
      const sent = { url: request.url, body: await require('node:stream/consumers').buffer(request) };
      const { status = 200, headers, body } = (${respond})(workerData, sent, require);
      response.writeHead(status, headers).end(body);
    });
    server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));`;
  const worker = new Worker(source, { eval: true, workerData: data, execArgv: [] });
  const [port] = await once(worker, 'message');
  return { url: `http://127.0.0.1:${port}`, [Symbol.asyncDispose]: async () => void (await worker.terminate()) };
}
