// Fetches one file over HTTP. It follows redirects itself, because each host has its own proxy and can be blocked.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Headers, Response } from 'undici';
import { MinutebookError } from '../../errors.ts';
import { describeNetworkError } from '../../network-errors.ts';
import { proxyDispatcher } from '../../proxy.ts';

interface FetchOptions {
  /** Reading stops once there are more. */
  readonly maxBytes: number;
  readonly signal: AbortSignal;
  report(bytes: number): void;
}

interface Answer extends Pick<Response, 'status' | 'headers'> {
  /** Null unless the status is one of success. */
  readonly body: Buffer | null;
}

/** Milliseconds without any data. A slow connection may take as long as it needs. */
const stallTimeout = 60_000;
const maxRedirects = 10;
/** A busy server is asked again so often, if it wants no longer a pause than `maxSeconds`. */
const waiting = { times: 3, usualSeconds: 2, maxSeconds: 30 } as const;

const byHand =
  'Or download the models on another machine, copy their folder here, and set MINUTEBOOK_OCR_MODELS to it.';

export function downloadFailure(
  url: URL,
  reason: string,
  advice = 'Check the connection and HTTPS_PROXY, and try again.',
): MinutebookError {
  return new MinutebookError('store_unavailable', `Downloading ${url} failed: ${reason}.`, {
    advice: `${advice} ${byHand}`,
  });
}

/** Rejects with a MinutebookError, or with the reason of the signal. */
export async function fetchBytes(first: URL, options: FetchOptions): Promise<Buffer> {
  for (let url = first, redirects = 0, waits = 0; ; ) {
    const { status, headers, body } = await ask(url, first, options);
    if (body) return body;
    const location = status >= 300 && status < 400 ? headers.get('location') : null;
    if (location !== null) {
      const next = URL.parse(location, url.href);
      redirects += 1;
      if (redirects > maxRedirects) throw failureAt(url, first, 'redirects it too often');
      if (!next || !/^https?:$/.test(next.protocol)) throw failureAt(url, first, 'redirects it to an invalid address');
      url = next;
      continue;
    }
    if (status !== 429 && status !== 503) throw failureAt(url, first, `answered with HTTP ${status}`);
    const seconds = pauseIn(headers);
    waits += 1;
    if (waits > waiting.times || seconds > waiting.maxSeconds) {
      const advice = `Wait ${Math.max(2, Math.ceil(seconds / 60))} minutes, and try again.`;
      throw failureAt(url, first, `has too many requests just now (HTTP ${status})`, advice);
    }
    await sleep(1000 * seconds, undefined, options).catch(() => options.signal.throwIfAborted());
  }
}

/** Only the host of a redirect is named, since the rest of its address is a signature. */
function failureAt({ host }: URL, first: URL, predicate: string, advice?: string): MinutebookError {
  if (host === first.host) return downloadFailure(first, `the server ${predicate}`, advice);
  const reason = `it is redirected to ${host}, and that server ${predicate}`;
  return downloadFailure(
    first,
    reason,
    advice ?? `Check that your firewall and HTTPS_PROXY allow ${host} too, and try again.`,
  );
}

/** Seconds. Hugging Face sends `RateLimit: "resolvers";r=0;t=55`, and other servers send `Retry-After`. */
function pauseIn(headers: Headers): number {
  const stated = /\bt=(\d{1,9})/.exec(headers.get('ratelimit') ?? '')?.[1] ?? headers.get('retry-after') ?? '';
  const seconds = /^\d{1,9}$/.test(stated) ? Number(stated) : (Date.parse(stated) - Date.now()) / 1000;
  return Number.isNaN(seconds) ? waiting.usualSeconds : Math.max(0, seconds);
}

async function ask(url: URL, first: URL, options: FetchOptions): Promise<Answer> {
  const { fetch } = await import('undici');
  const { dispatcher } = await proxyDispatcher(url, { headersTimeout: stallTimeout, bodyTimeout: stallTimeout });
  const { signal } = options;
  try {
    const response = await fetch(url, {
      dispatcher,
      signal,
      redirect: 'manual',
      headers: { 'user-agent': 'minutebook' },
    });
    const { ok, status, headers } = response;
    return { status, headers, body: ok ? await bodyOf(response, options) : null };
  } catch (error) {
    signal.throwIfAborted();
    throw failureAt(url, first, describeNetworkError(error));
  } finally {
    await dispatcher.destroy();
  }
}

async function bodyOf({ body }: Response, { maxBytes, report }: FetchOptions): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of body ?? []) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes > maxBytes) break;
    report(bytes);
  }
  return Buffer.concat(chunks);
}
