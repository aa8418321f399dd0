// Which model is asked, how, and where. There is no default endpoint.
import * as z from 'zod';
import { MinutebookError } from '../errors.ts';

/** Everything besides the document and the prompt that shapes a request. */
export const requestSettings = z.strictObject({
  model: z.string().min(1),
  /** Characters of the document per request. */
  chunkSize: z.int().positive(),
  /** Added to the request body; null removes a parameter. */
  parameters: z.record(z.string(), z.unknown()),
  /** Also sends closed items, restricted documents and identity numbers. */
  sendConfidential: z.boolean(),
});
export type RequestSettings = z.infer<typeof requestSettings>;

export interface Endpoint {
  /** The base URL, to which `/chat/completions` is appended. */
  readonly url: string;
  readonly timeoutSeconds: number;
  /** Replaces MINUTEBOOK_MODEL_KEY. An empty one sends no key. */
  readonly key?: string | undefined;
}

export interface ModelSettings {
  readonly request: RequestSettings;
  readonly endpoint: Endpoint;
}

export const modelDefaults = {
  /** About a dozen pages. With the prompt and the answer, that fits a context of 32,000 tokens. */
  chunkSize: 36_000,
  timeoutSeconds: 600,
  requestsPerMinute: 60,
} as const;

/** Throws `bad_args` unless there is a usable URL. Messages never repeat it, as it may hold a secret. */
export function checkedUrl(text: string | undefined): string {
  const url = URL.parse(text ?? '');
  if (url === null || !['http:', 'https:'].includes(url.protocol))
    throw new MinutebookError(
      'bad_args',
      'The model needs an endpoint: set --model-url or MINUTEBOOK_MODEL_URL to the base URL of an OpenAI-compatible API, such as http://localhost:8080/v1.',
    );
  if (url.username || url.password || url.search)
    throw new MinutebookError(
      'bad_args',
      'The model URL cannot have credentials or a query. Put the key in MINUTEBOOK_MODEL_KEY.',
    );
  return url.origin + url.pathname.replace(/(?:\/chat\/completions)?\/?$/, '');
}
