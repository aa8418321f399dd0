// Sends requests to the configured OpenAI-compatible endpoint, and to no other.
import { type Body, blamesLimit, limitNames, refusedParameter, withBothLimits, without } from './parameters.ts';
import { completionReply, errorReply, isTooLong, type Reply } from './reply.ts';
import { type ModelRequest, withImages, withSchemaInPrompt } from './request.ts';
import { checkedUrl, type Endpoint } from './settings.ts';

/** Rejects only when the signal aborts, or a page cannot be rendered. */
export type ModelClient = (request: ModelRequest, signal: AbortSignal) => Promise<Reply<unknown>>;

/** The client library retries time-outs, 429 and 5xx with backoff, and honours a Retry-After of up to a minute. */
const maxRetries = 2;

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
  const post = async (body: Body, { minTokens, images }: ModelRequest, signal: AbortSignal): Promise<Posted> => {
    try {
      // A signal per request, so that no listeners accumulate on the run's signal.
      const completion = await client.post('/chat/completions', { body, signal: AbortSignal.any([signal]) });
      return { reply: completionReply(completion, minTokens, images !== undefined) };
    } catch (error) {
      signal.throwIfAborted();
      if (error instanceof APIConnectionTimeoutError) return { reply: { failure: 'timeout' } };
      if (error instanceof SyntaxError) return { reply: completionReply(null) };
      if (!(error instanceof APIError)) throw error;
      if (error.status === undefined) return { reply: { failure: 'unreachable' } };
      const text = JSON.stringify(error.error ?? error.message);
      const reply = errorReply(error.status, key ? text.replaceAll(key, '[key]') : text);
      return error.status === 400 || error.status === 422 ? { reply, refusal: text } : { reply };
    }
  };
  /** Parameters that this endpoint does not take. */
  const refused = new Set<string>();
  const ask = async (request: ModelRequest, signal: AbortSignal, hasSchema: boolean): Promise<Reply<unknown>> => {
    let body = without(withBothLimits(request.body), refused);
    for (;;) {
      if (hasSchema || !('response_format' in body)) body = withSchemaInPrompt({ ...request, body });
      const { reply, refusal } = await post(body, request, signal);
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
  return async (planned, signal) => {
    const request = { ...planned, body: await withImages(planned) };
    const hadSchema = needsSchema;
    const first = await ask(request, signal, hadSchema);
    const isInvalid = 'failure' in first && first.failure === 'invalid';
    if (!isInvalid || hadSchema || refused.has('response_format') || !('response_format' in request.body)) return first;
    const second = await ask(request, signal, true);
    needsSchema ||= 'answer' in second;
    const [a, b] = [first.tokens, second.tokens];
    return { ...second, tokens: a && b ? { input: a.input + b.input, output: a.output + b.output } : (a ?? b) };
  };
}

interface Posted {
  readonly reply: Reply<unknown>;
  /** The server's error, if it found the request invalid. */
  readonly refusal?: string;
}
