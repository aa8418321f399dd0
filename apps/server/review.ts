// Starts the server for one local user: on loopback, with a key that lasts until it stops.
import { temporaryKey } from './access-keys.ts';
import { type RunningServer, type ServeOptions, serve } from './serve.ts';

export interface ReviewOptions
  extends Pick<
    ServeOptions,
    | 'store'
    | 'jobs'
    | 'configuration'
    | 'catalogue'
    | 'site'
    | 'model'
    | 'modelChoice'
    | 'port'
    | 'portFallback'
    | 'updateEvery'
  > {
  readonly author: string;
}

export interface ReviewServer extends RunningServer {
  /** Opens the app and signs the user in. */
  readonly url: string;
  readonly key: string;
}

export async function serveReview({ author, ...options }: ReviewOptions): Promise<ReviewServer> {
  const { key, accessKey } = temporaryKey(['review', 'write', 'admin'], author);
  const server = await serve({
    ...options,
    keys: [accessKey],
    host: '127.0.0.1',
    loopbackOnly: true,
    // The only user is the operator, who could import the same files on the command line.
    convertUploads: true,
    startsCatalogue: true,
    redis: null,
    takeFrom: null,
    publicEndpoint: null,
    logLevel: 'warn',
    // Interrupted documents resume at the next start, so Ctrl-C need not wait for them.
    limits: { graceSeconds: 1 },
  });
  return { ...server, key, url: `${server.address}/#key=${key}` };
}
