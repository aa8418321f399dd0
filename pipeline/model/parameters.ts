// Adapts a request's optional parameters to what an endpoint accepts. The request's hash stays the same.
import type { ModelRequest } from './request.ts';

export type Body = ModelRequest['body'];

/** Ollama reads only the older name of the output limit, and ignores the newer one without a word. */
export function withBothLimits(body: Body): Body {
  return 'max_completion_tokens' in body ? { max_tokens: body.max_completion_tokens, ...body } : body;
}

export function without(body: Body, names: ReadonlySet<string>): Body {
  return Object.fromEntries(Object.entries(body).filter(([name]) => !names.has(name)));
}

/**
 * The parameter that a server's error names. OpenAI takes only one name of the limit, and its reasoning models only their
 * default temperature. A temperature that the user chose is never dropped.
 */
export function refusedParameter(body: Body, error: string): string | undefined {
  const optional = [
    'max_tokens',
    'max_completion_tokens',
    'response_format',
    ...(body.temperature === 0 ? ['temperature'] : []),
  ];
  return optional.find((name) => name in body && error.includes(name));
}

export const limitNames: ReadonlySet<string> = new Set(['max_tokens', 'max_completion_tokens']);

/** vLLM refuses a request whose prompt and output limit together exceed the context. Without a limit it uses what is left. */
export function blamesLimit(body: Body, overflowError: string): boolean {
  return [...limitNames].some((name) => name in body) && /max_tokens|completion|output tokens/.test(overflowError);
}
