// Gets the reply to a request from an OpenAI-compatible endpoint, with retries and fallbacks.
import { setTimeout as sleep } from 'node:timers/promises';
import { type ModelRequest, type Tokens, withImages } from '../reading/request.ts';
import { type HttpResponse, type NoResponse, openConnection } from './connection.ts';
import { adaptedBody, type Body, restrictedFurther, unrestricted } from './parameters.ts';
import { completionReply, errorReply, type FailedReply, parseJson, type Reply } from './reply.ts';
import { maxRetries, retryPause } from './retries.ts';
import type { Endpoint } from './settings.ts';
import type { OnSilence } from './silence.ts';

/** The result of one HTTP request. */
export interface Exchange {
  /** Its `tokens` are those of this request alone, thinking included. */
  readonly reply: Reply<unknown>;
  /** The request may have been worked on although no tokens were reported, as after a time-out or a lost connection. */
  readonly mayBeBilled?: boolean;
}

/**
 * Every HTTP request must go through the meter, also a retry or a fallback. It checks masks, budget and rate, so it may
 * wait, lower the output limit in the body, or reject. The client passes a rejection on, and sends nothing more.
 */
export type Meter = <Result extends Exchange>(body: Body, post: (body: Body) => Promise<Result>) => Promise<Result>;

/** Is told before the client waits for the provider's rate limit, or for an overload that lasts. */
export type OnQuota = (milliseconds: number, reply: FailedReply) => void;

/** Rejects only when the signal aborts, a callback throws, or a page cannot be rendered. */
export type ModelClient = (
  request: ModelRequest,
  signal: AbortSignal,
  meter?: Meter,
  onQuota?: OnQuota,
  onSilence?: OnSilence,
) => Promise<Reply<unknown>>;

/** In milliseconds. The first two pauses after a server error are shorter. */
const longPause = 2_000;
/** Milliseconds without an answer after which the user is told. */
const longSilence = 60_000;

const unmetered: Meter = (body, post) => post(body);

export async function openClient(endpoint: Endpoint): Promise<ModelClient> {
  const { post, explained } = await openConnection(endpoint);
  let known = unrestricted;
  return async (planned, signal, meter = unmetered, onQuota = undefined, onSilence = undefined) => {
    const initial = known;
    let [restrictions, retries] = [initial, 0];
    let tokens: Tokens | undefined;
    let request = { ...planned, body: await withImages(planned, restrictions.maxImages) };
    /** Whether the fallbacks say something about the endpoint, and not only about this request. */
    let isGeneral = true;
    let hasTimedOut = false;
    const watchedPost = async (body: Body): Promise<HttpResponse | NoResponse> => {
      const until = new Date(Date.now() + Math.min(endpoint.timeoutSeconds * 1000, 2 ** 31)).toISOString();
      const [silence, ended] = [{ until, isLastTry: retries >= maxRetries.other }, new AbortController()];
      const timer = setTimeout(() => onSilence?.(silence, ended.signal), hasTimedOut ? 0 : longSilence);
      const response = await post(body, signal).finally(() => {
        clearTimeout(timer);
        ended.abort();
      });
      hasTimedOut = 'failure' in response && response.failure === 'timeout';
      return response;
    };
    for (;;) {
      const body = adaptedBody(request, restrictions, endpoint.url);
      const { reply, response } = await meter(body, async (admitted) =>
        exchangeOf(await watchedPost(admitted), planned),
      );
      tokens = sum(tokens, reply.tokens);
      if ('answer' in reply) {
        if (isGeneral && restrictions !== initial) known = restrictions;
        return { ...reply, tokens };
      }
      const further = 'text' in response && restrictedFurther(restrictions, body, reply, response.text);
      if (further) {
        if (further.maxImages < restrictions.maxImages)
          request = { ...planned, body: await withImages(planned, further.maxImages) };
        restrictions = further;
        isGeneral &&= reply.failure !== 'context-overflow';
        continue;
      }
      const pause = retryPause(reply, response, retries++);
      const failed = { ...explained(reply), tokens };
      if (pause === null) return failed;
      if (reply.failure === 'rate-limited' || (reply.diagnosis === 'overloaded' && pause >= longPause))
        onQuota?.(pause, failed);
      await sleep(pause, null, { signal });
    }
  };
}

const sum = (a: Tokens | undefined, b: Tokens | undefined): Tokens | undefined =>
  a && b ? { input: a.input + b.input, output: a.output + b.output } : (a ?? b);

function exchangeOf(
  response: HttpResponse | NoResponse,
  { minTokens, images, shape }: ModelRequest,
): Exchange & { readonly response: HttpResponse | NoResponse } {
  if ('failure' in response) {
    const { failure, detail, diagnosis, wasSent } = response;
    return { response, reply: { failure, detail, diagnosis }, mayBeBilled: wasSent };
  }
  const body = parseJson(response.text) ?? response.text;
  if (response.status >= 300) return { response, reply: errorReply(response.status, body) };
  const reply = completionReply(body, minTokens, images !== undefined, shape);
  return { response, reply, mayBeBilled: 'failure' in reply && (reply.status ?? 0) >= 500 };
}
