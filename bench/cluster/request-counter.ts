// A TCP proxy that counts the requests to an S3 server, by method and store folder.
import { once } from 'node:events';
import net from 'node:net';
import { freePort } from '#tests/servers/program.ts';

interface RequestCounter {
  readonly url: string;
  /** The requests since the last call. */
  take(): Record<string, number>;
}

export async function countRequests(s3Port: number): Promise<RequestCounter> {
  let counts: Record<string, number> = {};
  // A client waits for each response, so a request line is at the start of a chunk.
  const count = (chunk: Buffer): void => {
    const [, method, url] = /^(GET|PUT|HEAD|DELETE|POST) (\/\S*) HTTP/.exec(chunk.toString('latin1', 0, 2_000)) ?? [];
    if (url === undefined) return;
    const listed = /[?&]prefix=([\w-]*)/.exec(url)?.[1];
    const name = listed === undefined ? `${method} ${url.split('/')[2] ?? ''}` : `LIST ${listed}`;
    counts[name] = (counts[name] ?? 0) + 1;
  };
  const proxy = net.createServer({ noDelay: true }, (client) => {
    const server = net.connect({ port: s3Port, host: '127.0.0.1', noDelay: true });
    client.on('data', count).pipe(server).pipe(client);
    client.on('error', () => server.destroy());
    server.on('error', () => client.destroy());
  });
  const port = await freePort();
  await once(proxy.listen(port, '127.0.0.1').unref(), 'listening');
  return {
    url: `http://127.0.0.1:${port}`,
    take() {
      const taken = counts;
      counts = {};
      return taken;
    },
  };
}
