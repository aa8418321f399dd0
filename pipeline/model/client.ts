// Sends requests to the configured OpenAI-compatible endpoint, and to no other.
import { setTimeout as sleep } from 'node:timers/promises';
import { type Body, blamesLimit, limitNames, refusedParameter, withBothLimits, without } from './parameters.ts';
import { completionReply, errorReply, isTooLong, type Reply } from './reply.ts';
import { type ModelRequest, withImages, withSchemaInPrompt } from './request.ts';
import { checkedUrl, type Endpoint } from './settings.ts';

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

/** Rejects only when the signal aborts, the meter rejects, or a page cannot be rendered. */
export type ModelClient = (request: ModelRequest, signal: AbortSignal, meter?: Meter) => Promise<Reply<unknown>>;

const unmetered: Meter = (body, post) => post(body);

/** Of time-outs, lost connections, 408, 409, 429 and 5xx. */
const maxRetries = 2;
/** In milliseconds. */
const retryPauses = { first: 500, longest: 60_000 } as const;

export async function openClient({ url, timeoutSeconds, key: given }: Endpoint): Promise<ModelClient> {
  // The library would replace an empty URL with its own default.
  const baseURL = checkedUrl(url);
  const { OpenAI, APIError, APIConnectionTimeoutError } = await import('openai');
  const { Agent, fetch } = await import('undici');
  // The built-in fetch gives up after five minutes, which a model on a CPU often exceeds.
  const dispatcher = new Agent({ headersTimeout: 0, bodyTimeout: 0 });
  const key = (given ?? process.env.MINUTEBOOK_MODEL_KEY)?.trim();
  const headers = {
    'content-type': 'application/json',
    accept: 'application/json',
    ...(key && { authorization: `Bearer ${key}` }),
  };
  const client = new OpenAI({
    baseURL,
    apiKey: 'replaced below',
    logLevel: 'off',
    // The library's own retries would bypass the meter.
    maxRetries: 0,
    timeout: timeoutSeconds * 1000,
    // Replacing the headers keeps OPENAI_* variables out of the request. A redirect would send the text elsewhere.
    async fetch(address, init) {
      const response = await fetch(String(address), {
        method: 'POST',
        body: String(init?.body),
        signal: init?.signal ?? null,
        headers,
        redirect: 'manual',
        dispatcher,
      });
      // Reading the body here puts it under the time-out and the retries.
      return new Response((await response.text()) || null, { status: response.status, headers: [...response.headers] });
    },
  });
  const postOnce = async (body: Body, { minTokens, images }: ModelRequest, signal: AbortSignal): Promise<Posted> => {
    try {
      // A signal per request, so that no listeners accumulate on the run's signal.
      const completion = await client.post('/chat/completions', { body, signal: AbortSignal.any([signal]) });
      return { reply: completionReply(completion, minTokens, images !== undefined) };
    } catch (error) {
      signal.throwIfAborted();
      if (error instanceof APIConnectionTimeoutError)
        return { reply: { failure: 'timeout' }, mayBeBilled: true, retryAfter: 0 };
      if (error instanceof SyntaxError) return { reply: completionReply(null), mayBeBilled: true };
      if (!(error instanceof APIError)) throw error;
      if (error.status === undefined)
        return { reply: { failure: 'unreachable' }, mayBeBilled: wasConnected(error), retryAfter: 0 };
      const text = JSON.stringify(error.error ?? error.message);
      const reply = errorReply(error.status, key ? text.replaceAll(key, '[key]') : text);
      if (error.status === 400 || error.status === 422) return { reply, refusal: text };
      if (error.status < 500 && ![408, 409, 429].includes(error.status)) return { reply };
      return { reply, retryAfter: 1000 * Number(error.headers?.get('retry-after')) || 0 };
    }
  };
  const post = async (body: Body, request: ModelRequest, signal: AbortSignal, meter: Meter): Promise<Posted> => {
    for (let retries = 0; ; retries += 1) {
      const posted = await meter(body, (admitted) => postOnce(admitted, request, signal));
      if (posted.retryAfter === undefined || retries === maxRetries) return posted;
      const isHonoured = posted.retryAfter > 0 && posted.retryAfter <= retryPauses.longest;
      await sleep(isHonoured ? posted.retryAfter : retryPauses.first * 2 ** retries, null, { signal });
    }
  };
  /** Parameters that this endpoint does not take. */
  const refused = new Set<string>();
  const ask = async (
    request: ModelRequest,
    signal: AbortSignal,
    meter: Meter,
    hasSchema: boolean,
  ): Promise<Reply<unknown>> => {
    let body = without(withBothLimits(request.body), refused);
    for (;;) {
      if (hasSchema || !('response_format' in body)) body = withSchemaInPrompt({ ...request, body });
      const { reply, refusal } = await post(body, request, signal, meter);
      if (refusal === undefined) return reply;
      if (isTooLong(reply)) {
        if (!blamesLimit(body, refusal)) return reply;
        body = without(body, limitNames);
      } else {
        const name = refusedParameter(body, refusal);
        if (name === undefined) return reply;
        body = without(body, refused.add(name));
      }
    }
  };
  /** Whether the endpoint is known to ignore `response_format`. Others show it by an answer that breaks the schema. */
  let needsSchema = new URL(baseURL).hostname === 'api.anthropic.com';
  return async (planned, signal, meter = unmetered) => {
    const request = { ...planned, body: await withImages(planned) };
    const hadSchema = needsSchema;
    const first = await ask(request, signal, meter, hadSchema);
    const isInvalid = 'failure' in first && first.failure === 'invalid';
    if (!isInvalid || hadSchema || refused.has('response_format') || !('response_format' in request.body)) return first;
    const second = await ask(request, signal, meter, true);
    needsSchema ||= 'answer' in second;
    const [a, b] = [first.tokens, second.tokens];
    return { ...second, tokens: a && b ? { input: a.input + b.input, output: a.output + b.output } : (a ?? b) };
  };
}

/** Whether the connection broke after it was made. */
function wasConnected(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  return (
    ('code' in error && ['ECONNRESET', 'UND_ERR_SOCKET'].includes(String(error.code))) || wasConnected(error.cause)
  );
}

interface Posted extends Exchange {
  /** Set if a retry may succeed: the milliseconds that the server asks to wait, or 0. */
  readonly retryAfter?: number;
  /** The server's error, if it found the request invalid. */
  readonly refusal?: string;
}
