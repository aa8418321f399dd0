// Adapts a request to what an endpoint accepts. The request's hash stays the same.

import { contentsOf, type ModelRequest, withSchemaInPrompt } from '../reading/request.ts';
import { providerAt } from './providers.ts';
import type { FailedReply } from './reply.ts';
import { isAzure } from './settings.ts';

export type Body = ModelRequest['body'];

/** What an endpoint has shown that it does not take. */
export interface Restrictions {
  /** Names of parameters, and `system` for the system message. */
  readonly refused: readonly string[];
  readonly maxImages: number;
}

export const unrestricted: Restrictions = { refused: [], maxImages: Infinity };

export const limitNames = ['max_tokens', 'max_completion_tokens'];

/**
 * The names of the output limit, in the order in which to try them. OpenAI's reasoning models refuse the older one,
 * Mistral refuses the newer one, and Ollama ignores it. OpenAI and Gemini refuse both together.
 */
const limitNamesAt = (url: string): string[] =>
  providerAt(url) === 'openai' || isAzure(new URL(url)) ? limitNames.toReversed() : limitNames;

export function adaptedBody(request: ModelRequest, { refused }: Restrictions, url: string): Body {
  // Only the user sets the older name, so it replaces the default.
  const { max_completion_tokens: usual, max_tokens: limit = usual, ...others } = request.body;
  const limitName = limitNamesAt(url).find((name) => !refused.includes(name));
  const all = { ...others, ...(limitName && { [limitName]: limit }) };
  // Anthropic has documented that it ignores `response_format`.
  const repeatsSchema = new URL(url).hostname === 'api.anthropic.com';
  const kept = Object.fromEntries(
    Object.entries(all).filter(([name, value]) => value !== undefined && !refused.includes(name)),
  );
  const body = repeatsSchema || !('response_format' in kept) ? withSchemaInPrompt({ ...request, body: kept }) : kept;
  if (!refused.includes('system')) return body;
  const [system, user] = contentsOf(body);
  const content = Array.isArray(user) ? [{ type: 'text', text: system }, ...user] : `${system}\n\n# Document\n${user}`;
  return { ...body, messages: [{ role: 'user', content }] };
}

/** What else to try after the server's `error` about this body, or null. */
export function restrictedFurther(
  known: Restrictions,
  body: Body,
  reply: FailedReply,
  error: string,
): Restrictions | null {
  const without = (...names: string[]): Restrictions => ({ ...known, refused: [...known.refused, ...names] });
  const { failure, status = 0, diagnosis } = reply;
  if (diagnosis && diagnosis !== 'overloaded') return null;
  const hasSchema = 'response_format' in body;
  // Some servers accept the schema, but then ignore it or garble the answer.
  if (failure === 'invalid') return hasSchema ? without('response_format') : null;
  if (status < 400 || (failure !== 'http-error' && failure !== 'context-overflow')) return null;
  const content = contentsOf(body).at(-1);
  const images = Array.isArray(content) ? content.filter((part) => 'image_url' in part).length : 0;
  const maxImages = images > 1 && fewerImages(images, reply, error);
  if (maxImages) return { ...known, maxImages };
  if (failure === 'context-overflow') {
    // vLLM counts the output limit against the context. Without a limit it uses what is left.
    const blamesLimit = limitNames.some((name) => name in body) && /max_tokens|completion|output tokens/.test(error);
    return blamesLimit && status !== 429 ? without(...limitNames) : null;
  }
  const isBadRequest = status === 400 || status === 422;
  const name = isBadRequest && refusedPart(body, error);
  if (name) return without(name);
  // A refusal of the schema has no common wording. Ollama gives it status 500, and OpenRouter 404.
  const blamesSchema =
    isBadRequest || /schema|grammar|response_format|structured output|requested parameters/i.test(error);
  return hasSchema && blamesSchema ? without('response_format') : null;
}

/**
 * An endpoint may want the other name of the limit. Reasoning models take only their default temperature, and Gemma no
 * system message. A temperature that the user chose is never dropped.
 */
function refusedPart(body: Body, error: string): string | undefined {
  if (contentsOf(body).length > 1 && /developer instruction|system (?:role|message)|support 'system'/i.test(error))
    return 'system';
  const limit = limitNames.find((name) => name in body && error.includes(name));
  return limit ?? (body.temperature === 0 && /temperature|greedy sampling/i.test(error) ? 'temperature' : undefined);
}

/** The number that the error allows, or else half. Null if the error is about something else. */
function fewerImages(sent: number, { failure, status }: FailedReply, error: string): number | null {
  const half = Math.ceil(sent / 2);
  if (failure === 'context-overflow') return status === 413 ? half : null;
  if (!/image/i.test(error) || !/too many|at most|max|exceed|up to|limit|only|multi|more than/i.test(error))
    return null;
  const counts = Array.from(error.matchAll(/\b[1-9]\d?\b/g), Number).filter((count) => count < sent);
  return counts.length > 0 ? Math.max(...counts) : half;
}
