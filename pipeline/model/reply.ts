// Classifies what an endpoint or a batch file returned for one request.
import * as z from 'zod';
import { type ModelAnswer, type ModelFailure, modelAnswer } from '../../schemas/model.ts';
import type { Tokens } from './request.ts';
import { pageAnswer } from './transcription/prompt.ts';
import { isTruncated } from './truncation.ts';

export interface FailedReply {
  readonly failure: ModelFailure;
  /** The server's own message. It is shown but never stored. */
  readonly detail?: string | undefined;
  /** Of an `http-error`. */
  readonly status?: number | undefined;
}

/** `tokens` is what the server counted, if it says. */
export type Reply<Answer = ModelAnswer> = ({ readonly answer: Answer } | FailedReply) & {
  readonly tokens?: Tokens | undefined;
};

const choice = z.object({
  finish_reason: z.string().nullish(),
  message: z.object({ content: z.string().nullish(), refusal: z.string().nullish() }),
});
const completion = z.object({
  choices: z.tuple([choice], z.unknown()),
  system_fingerprint: z.unknown().optional(),
  usage: z
    .object({
      prompt_tokens: z.int().positive(),
      completion_tokens: z.int().nonnegative().catch(0),
      total_tokens: z.int().catch(0),
    })
    .optional()
    .catch(undefined),
});

const maxDetailLength = 300;

/** Servers share no code for it. These are the codes and messages of OpenAI, llama.cpp, vLLM and others. */
const overflow = /context[ _](?:length|size|window)|maximum model length|(?:prompt|input) is too long/i;

/** A shorter request may succeed. */
export const isTooLong = (reply: Reply<unknown>): boolean =>
  'failure' in reply && (reply.failure === 'context-overflow' || reply.failure === 'truncated');

/** The failure says nothing about the document. */
export const isEndpointFailure = (failure: ModelFailure | undefined): boolean =>
  failure === 'unreachable' || failure === 'http-error' || failure === 'rate-limited' || failure === 'timeout';

export function completionReply(body: unknown, minTokens = 0, isPage = false): Reply<unknown> {
  const { data } = completion.safeParse(body);
  if (!data) return { failure: 'http-error', detail: 'The response is not a chat completion.' };
  const [{ finish_reason: reason, message }] = data.choices;
  const { usage } = data;
  // Gemini bills thinking as output, but counts it only in the total.
  const tokens = usage && {
    input: usage.prompt_tokens,
    output: Math.max(usage.completion_tokens, usage.total_tokens - usage.prompt_tokens),
  };
  if (tokens && isTruncated(tokens.input, minTokens, data.system_fingerprint)) {
    const detail = `The server read only ${tokens.input} tokens of the prompt. With Ollama, raise OLLAMA_CONTEXT_LENGTH.`;
    return { failure: 'context-overflow', detail, tokens };
  }
  if (message.refusal || reason === 'content_filter') return { failure: 'refused', tokens };
  if (reason === 'length') return { failure: 'truncated', tokens };
  // A server that does not enforce the schema may put reasoning or a code fence around the object.
  const text = message.content?.split('</think>').at(-1) ?? '';
  const answer = (isPage ? pageAnswer : modelAnswer).safeParse(
    parseJson(text.slice(text.indexOf('{'), text.lastIndexOf('}') + 1)),
  ).data;
  return answer ? { answer, tokens } : { failure: 'invalid', tokens };
}

export function errorReply(status: number | undefined, error: unknown): FailedReply {
  const text = typeof error === 'string' ? error : JSON.stringify(error ?? null);
  const detail = `${status ? `HTTP ${status}: ` : ''}${text.slice(0, maxDetailLength)}`;
  if (status === 429) return { failure: 'rate-limited', detail };
  if (status === 413 || overflow.test(text)) return { failure: 'context-overflow', detail };
  if (text.includes('content_filter')) return { failure: 'refused', detail };
  const advice = text.includes('temperature') ? ` Leave it out with --model-parameters '{"temperature": null}'.` : '';
  return { failure: 'http-error', detail: detail + advice, status };
}

/** Undefined if the text is not JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
