// Makes every request for a page or a file, as each site allows: by its robots.txt, its Crawl-delay and its Retry-After.
import { setTimeout as sleep } from 'node:timers/promises';
import { CookieJar } from 'tough-cookie';
import { type Dispatcher, fetch, type Response } from 'undici';
import { describeNetworkError } from '#pipeline/system/network-errors.ts';
import { proxyDispatcher } from '#pipeline/system/proxy.ts';
import { retryAfter } from '#pipeline/system/retry-after.ts';
import { decoded, isWebAddress } from './address.ts';
import { bytesOf, discard, watches } from './body.ts';
import { DownloadError, statusError } from './failures.ts';
import { checkBeforeProxy, guardedConnector, type Network, rangeOf, systemNetwork } from './guard.ts';
import { type Turn, takeTurn } from './hosts.ts';
import { parseRobots, type Robots } from './robots.ts';

export interface ClientOptions {
  readonly allowPrivateAddresses: boolean;
  readonly signal: AbortSignal;
  readonly network?: Network;
  /** For minutebook's own files, which are checked by their hash. Neither robots.txt nor the guard applies. */
  readonly isOwnFile?: boolean;
  /** How long a server or proxy may keep a request waiting. */
  readonly silenceSeconds?: number;
}

interface Request {
  readonly method?: 'GET' | 'HEAD';
  readonly headers?: Readonly<Record<string, string>>;
}

interface Site {
  readonly dispatcher: Dispatcher;
  robots?: Robots;
  /** Requests in a row that have failed for good. */
  failures: number;
  /** Replies that came too slowly. */
  stalls: number;
  /** Refusals that have lasted since one last passed. */
  refusals: number;
  /** Once set, the site is left alone for the rest of the import. */
  outage?: DownloadError;
}

const agent = 'minutebook';
const limits = {
  redirects: 10,
  retries: 4,
  failures: 3,
  refusals: 10,
  waitSeconds: 120,
  silenceSeconds: 60,
  requestSeconds: 3_600,
  robotsBytes: 2 ** 19,
};

/** The caller reads or discards each response before its next request. */
export class WebClient {
  readonly #options: ClientOptions;
  /** They last for one run. */
  readonly #cookies = new CookieJar();
  readonly #sites = new Map<string, Site>();
  /** By origin, so that a password follows no link or redirect to another site. */
  readonly #passwords = new Map<string, string>();
  /** Those of the addresses that the user gave, if private ones are allowed. */
  readonly #ranges = new Set<Awaited<ReturnType<typeof rangeOf>>>();
  /** The hosts whose robots.txt forbids nothing, by their owner's permission, and the addresses that gave them. */
  readonly #permitted = { hosts: new Set<string>(), addresses: new Set<string>() };
  /** The hosts whose 403 may pass. */
  readonly #refusing = new Set<string>();
  #turn: Turn | undefined;

  constructor(options: ClientOptions) {
    this.#options = options;
  }

  /** A link or redirect of a public site must not fetch from the user's own network, whose files would get its answer. */
  async startAt(given: readonly URL[]): Promise<void> {
    const { allowPrivateAddresses, network = systemNetwork } = this.#options;
    for (const url of allowPrivateAddresses ? given : []) this.#ranges.add(await rangeOf(url, network));
  }

  /** Lifts the bans of robots.txt for the host of this address, and for the hosts that it redirects to. */
  permit(url: URL): void {
    this.#permitted.hosts.add(url.host);
    this.#permitted.addresses.add(url.href);
  }

  /** For a system that now and then answers 403 to a request that it allows. */
  expectRefusals({ host }: URL): void {
    this.#refusing.add(host);
  }

  isPermitted({ host }: URL): boolean {
    return this.#permitted.hosts.has(host);
  }

  /** Why a request for this address would fail, as far as robots.txt and the guard tell. It requests only robots.txt. */
  async refusalOf(url: URL): Promise<DownloadError | null> {
    try {
      await this.#admit(this.#withoutPassword(url), true);
      return null;
    } catch (error) {
      if (error instanceof DownloadError) return error;
      throw error;
    }
  }

  /** Follows redirects. The status is 2xx or 304; anything else rejects with a DownloadError. */
  async request(url: URL, request: Request = {}): Promise<Response> {
    const response = await this.#follow(url, request, !this.#options.isOwnFile);
    if (response.ok || response.status === 304) return response;
    await discard(response);
    throw statusError(response);
  }

  async close(): Promise<void> {
    this.#turn?.end();
    await Promise.all([...this.#sites.values()].map(({ dispatcher }) => dispatcher.destroy()));
  }

  async #follow(start: URL, request: Request, obeysRobots: boolean): Promise<Response> {
    let url = start;
    for (let redirects = 0; redirects <= limits.redirects; redirects++) {
      url = this.#withoutPassword(url);
      if (this.#permitted.addresses.has(start.href)) this.#permitted.hosts.add(url.host);
      const response = await this.#send(await this.#admit(url, obeysRobots), url, request);
      const location = [301, 302, 303, 307, 308].includes(response.status) && response.headers.get('location');
      if (!location) return response;
      await discard(response);
      // Servers send UTF-8 here, and headers are read as Latin-1.
      const next = URL.parse(
        location.replace(/[\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16)}`),
        url.href,
      );
      if (!next || !isWebAddress(next.href)) throw new DownloadError('not_found', 'It redirects to no web address.');
      const pause = secondsToWait(response) ?? 0;
      if (pause > limits.waitSeconds) throw longPause(url, pause);
      if (pause > 0) await sleep(1_000 * pause, null, this.#options);
      url = next;
    }
    throw new DownloadError('sign_in', 'The site redirects without end. It may need cookies or a sign-in.');
  }

  /** Keeps the password for the requests to its origin. */
  #withoutPassword(url: URL): URL {
    if (url.username) {
      const password = Buffer.from(`${decoded(url.username)}:${decoded(url.password)}`);
      this.#passwords.set(url.origin, `Basic ${password.toString('base64')}`);
    }
    return Object.assign(new URL(url), { username: '', password: '' });
  }

  /** A permitted host's robots.txt is read too, for its Crawl-delay. */
  async #admit(url: URL, obeysRobots: boolean): Promise<Site> {
    const site = await this.#siteOf(url);
    if (site.outage) throw site.outage;
    if (obeysRobots && (await this.#robotsOf(site, url)).forbids(url) && !this.isPermitted(url))
      throw new DownloadError('forbidden_by_robots', `The robots.txt of ${url.host} forbids this address.`);
    return site;
  }

  async #siteOf(url: URL): Promise<Site> {
    const known = this.#sites.get(url.origin);
    if (known) return known;
    const { network = systemNetwork, isOwnFile } = this.#options;
    const guard = !isOwnFile && !this.#ranges.has('private') && { connect: guardedConnector(network) };
    const { dispatcher, hasProxy } = await proxyDispatcher(url, { ...guard });
    if (guard && hasProxy) await checkBeforeProxy(url, network, this.#ranges.has('unknown'));
    const site = { dispatcher, failures: 0, stalls: 0, refusals: 0 };
    this.#sites.set(url.origin, site);
    return site;
  }

  /** As RFC 9309 says, a missing file allows everything, and a server error nothing. */
  async #robotsOf(site: Site, { origin }: URL): Promise<Robots> {
    if (site.robots) return site.robots;
    const url = new URL('/robots.txt', origin);
    let text = '';
    try {
      const response = await this.#follow(url, {}, false);
      if (!response.ok) await discard(response);
      if (!response.ok) throw statusError(response);
      text = (await bytesOf(response, limits.robotsBytes)).toString();
    } catch (error) {
      if (!(error instanceof DownloadError)) throw error;
      if (error.code === 'unavailable' || error.code === 'private_address') site.outage = error;
      if (site.outage) throw error;
    }
    site.robots = parseRobots(url, text, agent);
    return site.robots;
  }

  async #send(site: Site, url: URL, request: Request): Promise<Response> {
    const { signal } = this.#options;
    for (let attempt = 0; ; attempt++) {
      this.#turn?.end();
      const turn = await takeTurn(url.host, signal);
      this.#turn = turn;
      const { host } = turn;
      if (host.next > Date.now()) await sleep(host.next - Date.now(), null, { signal });
      const response = await this.#fetch(site, turn, url, request);
      const delay = Math.min(site.robots?.delaySeconds ?? 0, limits.waitSeconds);
      host.next = Date.now() + 1_000 * delay;
      const isError = response instanceof DownloadError;
      const isRefused = !isError && response.status === 403 && this.#refusing.has(url.host);
      if (isRefused && attempt < limits.retries && site.refusals < limits.refusals) {
        host.next = Math.max(host.next, Date.now() + 250 * 2 ** attempt);
        await discard(response);
        continue;
      }
      if (attempt > 0 || (!isError && response.status < 400)) site.refusals = isRefused ? site.refusals + 1 : 0;
      if (!isError && ![429, 502, 503, 504].includes(response.status)) {
        site.failures = 0;
        return response;
      }
      const error = isError ? response : statusError(response);
      const asked = isError ? undefined : secondsToWait(response);
      const pause = asked ?? 2 ** attempt / (isError ? 4 : 1);
      if (pause <= limits.waitSeconds) host.next = Math.max(host.next, Date.now() + 1_000 * pause);
      if (isError) turn.end();
      else await discard(response);
      if (pause > limits.waitSeconds) {
        site.outage = longPause(url, pause);
        throw site.outage;
      }
      if (attempt < (asked !== undefined || (!isError && response.status === 429) ? limits.retries : 1)) continue;
      if (++site.failures >= limits.failures) site.outage = error;
      throw error;
    }
  }

  /** Returns the error of a connection, since that may pass. */
  async #fetch(
    site: Site,
    turn: Turn,
    url: URL,
    { method = 'GET', headers }: Request,
  ): Promise<Response | DownloadError> {
    const { signal, silenceSeconds = limits.silenceSeconds } = this.#options;
    const authorization = this.#passwords.get(url.origin);
    const cookie = await this.#cookies.getCookieString(url.href);
    // `fetch` would add `no-cache` to a conditional request, and many servers then send the whole file.
    const all = {
      'user-agent': agent,
      'cache-control': 'max-age=0',
      ...headers,
      ...(authorization && { authorization }),
      ...(cookie && { cookie }),
    };
    // undici's own timeouts do not apply to a proxy.
    const [silence, milliseconds] = [new AbortController(), 1_000 * silenceSeconds];
    const timer = setTimeout(() => silence.abort(new Error('silence')), milliseconds);
    try {
      const response = await fetch(url, {
        method,
        headers: all,
        dispatcher: site.dispatcher,
        redirect: 'manual',
        signal: AbortSignal.any([signal, silence.signal, AbortSignal.timeout(1_000 * limits.requestSeconds)]),
      });
      for (const each of response.headers.getSetCookie())
        await this.#cookies.setCookie(each, url.href, { ignoreError: true });
      const onStall = (error: DownloadError): void => {
        if (++site.stalls >= limits.failures) site.outage = error;
      };
      watches.set(response, { milliseconds, turn, onStall });
      return response;
    } catch (cause) {
      signal.throwIfAborted();
      if (Object(cause).cause instanceof DownloadError) {
        turn.end();
        throw Object(cause).cause;
      }
      const message = `The server ${url.host} ${describeNetworkError(cause)}.`;
      return new DownloadError('unavailable', message, { cause, host: url.host });
    } finally {
      clearTimeout(timer);
    }
  }
}

/** Hugging Face sends `RateLimit: "resolvers";r=0;t=55` instead of `Retry-After`. */
const secondsToWait = ({ headers }: Response): number | undefined =>
  retryAfter(headers.get('retry-after') ?? /\br=0; ?t=(\d{1,9})/.exec(headers.get('ratelimit') ?? '')?.[1]);

function longPause({ host }: URL, seconds: number): DownloadError {
  const pauseMinutes = Math.ceil(seconds / 60);
  return new DownloadError('unavailable', `The site asks for a pause of ${pauseMinutes} minutes.`, {
    host,
    pauseMinutes,
  });
}
