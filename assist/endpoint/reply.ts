// Classifies what an endpoint or a batch file returned for one request.

import * as z from 'zod';
import { type ModelAnswer, type ModelFailure, modelAnswer } from '#schemas/assist/model.ts';
import type { AnswerShape, Tokens } from '../reading/request.ts';
import { pageAnswer } from '../transcription/prompt.ts';
import { answerIn, isMostlyThinking, message } from './answer-text.ts';
import { type Diagnosis, diagnose, diagnosisAdvice } from './diagnosis.ts';
import { parametersExample } from './settings.ts';
import { isTruncated } from './truncation.ts';

export interface FailedReply {
  readonly failure: ModelFailure;
  /** The server's own message. It is shown but never stored. */
  readonly detail?: string | undefined;
  /** Of an error, even if it came inside a response with status 200. */
  readonly status?: number | undefined;
  /** If there is one, `detail` ends with its advice. */
  readonly diagnosis?: Diagnosis | undefined;
}

/** `tokens` is what the server counted, if it says. */
export type Reply<Answer = ModelAnswer> = ({ readonly answer: Answer } | FailedReply) & {
  readonly tokens?: Tokens | undefined;
};

const choice = z.object({
  finish_reason: z.string().catch(''),
  message: message.nullish(),
  error: z.unknown().optional(),
});
const completion = z.object({
  choices: z.tuple([choice], z.unknown()).optional().catch(undefined),
  error: z.unknown().optional(),
  object: z.unknown().optional(),
  system_fingerprint: z.unknown().optional(),
  usage: z
    .object({
      prompt_tokens: z.int().positive(),
      completion_tokens: z.int().nonnegative().catch(0),
      total_tokens: z.int().catch(0),
      completion_tokens_details: z.object({ reasoning_tokens: z.int() }).optional().catch(undefined),
    })
    .optional()
    .catch(undefined),
});

const maxDetailLength = 300;

/** Servers share no code for it. These are the codes and messages of OpenAI, llama.cpp, vLLM and others. */
const overflow =
  /context[ _](?:length|size|window|limit)|maximum model length|(?:prompt|input) is too long|input token count.{0,30}exceeds|request too large/i;
/** Codes and finish reasons of content filters. Those in capitals are Gemini's. */
const filtered =
  /content[_ ](?:filter(?!_error)|policy|management policy)|was flagged|flagged_input|safety system|^refusal$|PROHIBITED_CONTENT|SAFETY\b|RECITATION|BLOCKLIST|SPII/;
const cutOff = /^(?:length|model_length|max_tokens)$/i;

/** A shorter request may succeed. */
export const isTooLong = (reply: Reply<unknown>): boolean =>
  'failure' in reply && (reply.failure === 'context-overflow' || reply.failure === 'truncated');

/** The failure says nothing about the document. */
export const isEndpointFailure = (failure: ModelFailure | undefined): boolean =>
  failure === 'unreachable' || failure === 'http-error' || failure === 'rate-limited' || failure === 'timeout';

/** Gemini puts an error into a list. */
const unlisted = (body: unknown): unknown => (Array.isArray(body) ? body[0] : body);

export function completionReply(body: unknown, minTokens = 0, isPage = false, shape?: AnswerShape): Reply<unknown> {
  const { data } = completion.safeParse(unlisted(body));
  const { choices: [first] = [], usage, error, system_fingerprint } = data ?? {};
  // Gemini bills thinking as output, but counts it only in the total.
  const tokens = usage && {
    input: usage.prompt_tokens,
    output: Math.max(usage.completion_tokens, usage.total_tokens - usage.prompt_tokens),
  };
  // OpenRouter sends status 200 before its provider has answered.
  const inner = error || first?.error || (data?.object === 'error' && body);
  if (inner) return { ...errorReply(statusOf(inner), { error: inner }), tokens };
  if (!first || first.finish_reason === 'error') {
    const detail = first
      ? 'The provider broke off the answer.'
      : 'The response is not a chat completion. Check the URL.';
    return { failure: 'http-error', status: 500, detail, tokens };
  }
  if (tokens && isTruncated(tokens.input, minTokens, system_fingerprint)) {
    const detail = `The server read only ${tokens.input} tokens of the prompt. With Ollama, raise OLLAMA_CONTEXT_LENGTH.`;
    return { failure: 'context-overflow', detail, tokens };
  }
  if (first.message?.refusal || filtered.test(first.finish_reason)) return { failure: 'refused', tokens };
  if (cutOff.test(first.finish_reason))
    return wasMostlyReasoning(usage, first.message)
      ? { failure: 'truncated', detail: diagnosisAdvice.reasoning, diagnosis: 'reasoning', tokens }
      : { failure: 'truncated', tokens };
  const usual = isPage ? { schema: pageAnswer, lists: ['regions'] } : { schema: modelAnswer, lists: ['items'] };
  const answer = first.message && answerIn(first.message, shape ?? usual);
  return answer ? { answer, tokens } : { failure: 'invalid', tokens };
}

/** Hosted models count their reasoning, and local ones show it. */
function wasMostlyReasoning(
  usage: z.infer<typeof completion>['usage'],
  sent: z.infer<typeof choice>['message'],
): boolean {
  const { prompt_tokens: input = 0, completion_tokens: output = 0, total_tokens: total = 0 } = usage ?? {};
  const counted = usage?.completion_tokens_details?.reasoning_tokens ?? total - input - output;
  return 2 * counted > Math.max(output, total - input) || (!!sent && isMostlyThinking(sent));
}

const statusCode = z.coerce.number().min(400).max(599).optional().catch(undefined);
const reportedError = z.object({ code: statusCode, status: statusCode });

/** The status that an error inside a response with status 200 stands for. */
function statusOf(error: unknown): number {
  const { code, status } = reportedError.safeParse(error).data ?? {};
  const text = JSON.stringify(error);
  return code ?? status ?? (/rate.?limit|quota/i.test(text) ? 429 : text.includes('invalid_request') ? 400 : 500);
}

/** `body` is parsed if it is JSON. */
export function errorReply(status: number | undefined, body: unknown): FailedReply {
  const error = (unlisted(body) as { error?: unknown } | null | undefined)?.error;
  const shown = typeof error === 'object' && error !== null ? error : body;
  const text = typeof shown === 'string' ? shown : JSON.stringify(shown ?? null);
  const detail = `${status ? `HTTP ${status}: ` : ''}${text.replace(/\s+/g, ' ').slice(0, maxDetailLength)}`;
  if (status === 413 || overflow.test(text)) return { failure: 'context-overflow', detail, status };
  const failure = status === 429 ? 'rate-limited' : 'http-error';
  // A web page that speaks of a content filter comes from the office's proxy, and would be the same for any text.
  if (status !== 429 && typeof shown !== 'string' && filtered.test(text)) return { failure: 'refused', detail, status };
  const diagnosis = diagnose(status ?? 0, text, typeof body !== 'string');
  if (diagnosis) return { failure, detail: `${detail} ${diagnosisAdvice[diagnosis]}`, status, diagnosis };
  return { failure, detail: detail + adviceFor(status, text), status };
}

/** Gemini refuses a key with status 400. */
export const refusesKey = ({ failure, status, detail = '', diagnosis }: FailedReply): boolean =>
  failure === 'http-error' &&
  (diagnosis ?? 'key-variable') === 'key-variable' &&
  (status === 401 || status === 403 || (status === 400 && /API[ _]key/i.test(detail)));

function adviceFor(status: number | undefined, error: string): string {
  if (status === 404)
    return " Check the model's name and the URL, which usually ends in /v1, and at Azure in /openai/v1.";
  return error.includes('temperature') ? ` Leave it out with --model-parameters ${parametersExample}.` : '';
}

/** Undefined if the text is not JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
