// Makes the requests of an import, as each site allows: by its robots.txt, its Crawl-delay and its Retry-After.
import { setTimeout as sleep } from 'node:timers/promises';
import robots from 'robots-parser';
import { type Dispatcher, fetch, type Response } from 'undici';
import { describeNetworkError } from '../../pipeline/network-errors.ts';
import { proxyDispatcher } from '../../pipeline/proxy.ts';
import { decoded, isWebAddress } from './address.ts';
import { DownloadError, statusError } from './failures.ts';
import { checkBeforeProxy, guardedConnector, type Network, rangeOf, systemNetwork } from './guard.ts';

export interface ClientOptions {
  readonly allowPrivateAddresses: boolean;
  readonly signal: AbortSignal;
  readonly network?: Network;
}

interface Request {
  readonly method?: 'GET' | 'HEAD';
  readonly headers?: Readonly<Record<string, string>>;
}

interface Site {
  readonly dispatcher: Dispatcher;
  robots?: ReturnType<typeof robotsParser>;
  /** The earliest time for its next request. */
  next: number;
  /** Requests in a row that have failed for good. */
  failures: number;
  /** Once set, the site is left alone for the rest of the import. */
  outage?: DownloadError;
}

// Its types describe an ES module, but it is CommonJS.
const robotsParser = robots as unknown as typeof robots.default;

const agent = 'minutebook';
const limits = {
  redirects: 10,
  retries: 4,
  failures: 3,
  waitSeconds: 120,
  silenceSeconds: 60,
  requestSeconds: 3_600,
  robotsBytes: 2 ** 19,
};

/** The caller reads or discards each response before its next request. */
export class WebClient {
  readonly #options: ClientOptions;
  readonly #sites = new Map<string, Site>();
  /** By origin, so that a password follows no link or redirect to another site. */
  readonly #passwords = new Map<string, string>();
  /** Those of the addresses that the user gave, if private ones are allowed. */
  readonly #ranges = new Set<Awaited<ReturnType<typeof rangeOf>>>();

  constructor(options: ClientOptions) {
    this.#options = options;
  }

  /** A link or redirect of a public site must not fetch from the user's own network, whose files would get its answer. */
  async startAt(given: readonly URL[]): Promise<void> {
    const { allowPrivateAddresses, network = systemNetwork } = this.#options;
    for (const url of allowPrivateAddresses ? given : []) this.#ranges.add(await rangeOf(url, network));
  }

  /** Follows redirects. The status is 2xx or 304; anything else rejects with a DownloadError. */
  async request(url: URL, request: Request = {}): Promise<Response> {
    const response = await this.#follow(url, request, true);
    if (response.ok || response.status === 304) return response;
    await discard(response);
    throw statusError(response.status);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#sites.values()].map(({ dispatcher }) => dispatcher.destroy()));
  }

  async #follow(start: URL, request: Request, obeysRobots: boolean): Promise<Response> {
    let url = new URL(start);
    for (let redirects = 0; redirects <= limits.redirects; redirects++) {
      if (url.username) {
        const password = Buffer.from(`${decoded(url.username)}:${decoded(url.password)}`);
        this.#passwords.set(url.origin, `Basic ${password.toString('base64')}`);
      }
      Object.assign(url, { username: '', password: '' });
      const site = await this.#siteOf(url);
      if (site.outage) throw site.outage;
      if (obeysRobots && (await this.#robotsOf(site, url)).isDisallowed(url.href, agent))
        throw new DownloadError('forbidden_by_robots', `The robots.txt of ${url.host} forbids this address.`);
      const response = await this.#send(site, url, request);
      const location = [301, 302, 303, 307, 308].includes(response.status) && response.headers.get('location');
      if (!location) return response;
      await discard(response);
      // Servers send UTF-8 here, and headers are read as Latin-1.
      const next = URL.parse(
        location.replace(/[\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16)}`),
        url.href,
      );
      if (!next || !isWebAddress(next.href)) throw new DownloadError('not_found', 'It redirects to no web address.');
      url = next;
    }
    throw new DownloadError('sign_in', 'The site redirects without end. It may need cookies or a sign-in.');
  }

  async #siteOf(url: URL): Promise<Site> {
    const known = this.#sites.get(url.origin);
    if (known) return known;
    const { network = systemNetwork } = this.#options;
    const timeout = 1_000 * limits.silenceSeconds;
    const guard = !this.#ranges.has('private') && { connect: guardedConnector(network) };
    const options = { headersTimeout: timeout, bodyTimeout: timeout, ...guard };
    const { dispatcher, hasProxy } = await proxyDispatcher(url, options);
    if (guard && hasProxy) await checkBeforeProxy(url, network, this.#ranges.has('unknown'));
    const site = { dispatcher, next: 0, failures: 0 };
    this.#sites.set(url.origin, site);
    return site;
  }

  /** As RFC 9309 says, a missing file allows everything, and a server error nothing. */
  async #robotsOf(site: Site, { origin }: URL): Promise<NonNullable<Site['robots']>> {
    if (site.robots) return site.robots;
    const url = new URL('/robots.txt', origin);
    const pieces: Uint8Array[] = [];
    try {
      const response = await this.#follow(url, {}, false);
      if (!response.ok) await discard(response);
      if (!response.ok) throw statusError(response.status);
      let size = 0;
      for await (const piece of bodyOf(response)) {
        pieces.push(piece);
        size += piece.length;
        if (size > limits.robotsBytes) break;
      }
    } catch (error) {
      if (!(error instanceof DownloadError)) throw error;
      if (error.code === 'unavailable' || error.code === 'private_address') site.outage = error;
      if (site.outage) throw error;
    }
    site.robots = robotsParser(url.href, Buffer.concat(pieces).toString());
    return site.robots;
  }

  async #send(site: Site, url: URL, request: Request): Promise<Response> {
    const { signal } = this.#options;
    for (let attempt = 0; ; attempt++) {
      if (site.next > Date.now()) await sleep(site.next - Date.now(), null, { signal });
      const response = await this.#fetch(site, url, request);
      const delay = Math.min(site.robots?.getCrawlDelay(agent) ?? 0, limits.waitSeconds);
      site.next = Date.now() + 1_000 * delay;
      const isError = response instanceof DownloadError;
      if (!isError && ![429, 502, 503, 504].includes(response.status)) {
        site.failures = 0;
        return response;
      }
      if (!isError) await discard(response);
      const error = isError ? response : statusError(response.status);
      const asked = isError ? undefined : secondsToWait(response);
      if (asked !== undefined && asked > limits.waitSeconds) {
        site.outage = new DownloadError(
          'unavailable',
          `The site asks for a pause of ${Math.ceil(asked / 60)} minutes.`,
        );
        throw site.outage;
      }
      site.next = Math.max(site.next, Date.now() + 1_000 * (asked ?? 2 ** attempt / (isError ? 4 : 1)));
      if (attempt < (asked !== undefined || (!isError && response.status === 429) ? limits.retries : 1)) continue;
      if (++site.failures >= limits.failures) site.outage = error;
      throw error;
    }
  }

  /** Returns the error of a connection, since that may pass. */
  async #fetch(
    { dispatcher }: Site,
    url: URL,
    { method = 'GET', headers }: Request,
  ): Promise<Response | DownloadError> {
    const { signal } = this.#options;
    const authorization = this.#passwords.get(url.origin);
    // `fetch` would add `no-cache` to a conditional request, and many servers then send the whole file.
    const all = {
      'user-agent': agent,
      'cache-control': 'max-age=0',
      ...headers,
      ...(authorization && { authorization }),
    };
    try {
      return await fetch(url, {
        method,
        headers: all,
        dispatcher,
        redirect: 'manual',
        signal: AbortSignal.any([signal, AbortSignal.timeout(1_000 * limits.requestSeconds)]),
      });
    } catch (error) {
      signal.throwIfAborted();
      if (Object(error).cause instanceof DownloadError) throw Object(error).cause;
      return new DownloadError('unavailable', `The server ${url.host} ${describeNetworkError(error)}.`);
    }
  }
}

function secondsToWait({ headers }: Response): number | undefined {
  const after = headers.get('retry-after') || 'none';
  return [Number(after), (Date.parse(after) - Date.now()) / 1_000].find(Number.isFinite);
}

export const discard = async ({ body }: Response): Promise<void> => body?.cancel().catch(() => undefined);

/** Decompressed. */
export async function* bodyOf({ body }: Response): AsyncIterable<Uint8Array> {
  try {
    if (body) yield* body;
  } catch {
    throw brokenOff();
  }
}

export const brokenOff = (): DownloadError => new DownloadError('unavailable', 'The download broke off.');
