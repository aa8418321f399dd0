// A loopback proxy that disturbs chosen requests to a server of the test.
import { once } from 'node:events';
import http from 'node:http';
import { freePort } from './program.ts';

/** `cut` ends a response 5 bytes early, `stall` sends none, and `empty 404` is the proxy's own answer. */
type Fault = 'cut' | 'stall' | 'empty 404';

export async function startProxy(port: number) {
  let disturbance: { fault: Fault; pattern: RegExp; times: number } | null = null;
  const server = http.createServer((request, response) => {
    const { method, url: path, headers } = request;
    const fault = disturbance?.pattern.test(`${method} ${path}`) && disturbance.times-- > 0 && disturbance.fault;
    if (fault === 'stall') return;
    if (fault === 'empty 404') return void response.writeHead(404).end();
    const sent = http.request({ host: '127.0.0.1', port, method, path, headers, agent: false }, (answer) => {
      response.writeHead(answer.statusCode ?? 500, answer.headers);
      if (fault !== 'cut') return void answer.pipe(response);
      answer.once('data', (piece) => {
        response.write(piece.subarray(0, -5));
        setTimeout(() => response.destroy(), 50);
      });
    });
    request.pipe(sent.on('error', () => response.destroy()));
  });
  const own = await freePort();
  await once(server.listen(own, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${own}`,
    /** Until the result is disposed of. `pattern` is for the method and path. */
    disturb(fault: Fault, pattern: RegExp, times = Infinity): Disposable {
      disturbance = { fault, pattern, times };
      return {
        [Symbol.dispose]() {
          disturbance = null;
        },
      };
    },
    close: () => server.close().closeAllConnections(),
  };
}
