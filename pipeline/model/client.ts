// Sends requests to the configured OpenAI-compatible endpoint, and to no other.
import { completionReply, errorReply, type Reply } from './reply.ts';
import type { ModelRequest } from './request.ts';
import { checkedUrl, type Endpoint } from './settings.ts';

/** Rejects only when the signal aborts. */
export type ModelClient = (request: ModelRequest, signal: AbortSignal) => Promise<Reply>;

/** The client library retries time-outs, 429 and 5xx with backoff, and honours a Retry-After of up to a minute. */
const maxRetries = 2;

export async function openClient({ url, timeoutSeconds }: Endpoint): Promise<ModelClient> {
  // The library would replace an empty URL with its own default.
  const baseURL = checkedUrl(url);
  const { OpenAI, APIError, APIConnectionTimeoutError } = await import('openai');
  const { Agent, fetch } = await import('undici');
  // The built-in fetch gives up after five minutes, which a model on a CPU often exceeds.
  const dispatcher = new Agent({ headersTimeout: 0, bodyTimeout: 0 });
  const key = process.env.MINUTEBOOK_MODEL_KEY?.trim();
  const headers = {
    'content-type': 'application/json',
    accept: 'application/json',
    ...(key && { authorization: `Bearer ${key}` }),
  };
  const client = new OpenAI({
    baseURL,
    apiKey: 'replaced below',
    logLevel: 'off',
    maxRetries,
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
  return async ({ body }, signal) => {
    try {
      // A signal per request, so that no listeners accumulate on the run's signal.
      return completionReply(await client.post('/chat/completions', { body, signal: AbortSignal.any([signal]) }));
    } catch (error) {
      signal.throwIfAborted();
      if (error instanceof APIConnectionTimeoutError) return { failure: 'timeout' };
      if (error instanceof SyntaxError) return completionReply(null);
      if (!(error instanceof APIError)) throw error;
      if (error.status === undefined) return { failure: 'unreachable' };
      const text = JSON.stringify(error.error ?? error.message);
      return errorReply(error.status, key ? text.replaceAll(key, '[key]') : text);
    }
  };
}
