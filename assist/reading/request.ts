// Builds the chat completion request for a chunk of a document, and estimates its tokens.
import { hash } from 'node:crypto';
import * as z from 'zod';
import { renderBlocks } from '#extractors/annotators/model/blocks.ts';
import type { Chunk } from '#extractors/annotators/model/chunks.ts';
import { sortedJson } from '#pipeline/system/config/build.ts';
import { type PromptVersion, requestedAnswers } from '#schemas/assist/model.ts';
import { earlierPrompt, earlierVersions } from '../earlier/prompts.ts';
import type { RequestSettings } from '../endpoint/settings.ts';
import { minTokensOf } from '../endpoint/truncation.ts';
import { prompt as currentPrompt, promptVersion } from './prompt.ts';

export interface Tokens {
  readonly input: number;
  readonly output: number;
}

export interface ModelRequest {
  /** Of the body with the default output limit, because no limit changes an answer that is complete. */
  readonly hash: string;
  /** The same request with each earlier version of the prompt, newest first. Their answers are still valid. */
  readonly earlier?: readonly { readonly version: PromptVersion; readonly hash: string }[];
  /** Of a page, whose `hash` covers the output limit: the hash with the default one. An answer to that is valid too. */
  readonly defaultHash?: string;
  readonly body: Readonly<Record<string, unknown>>;
  /** The part of the document that the body holds. */
  readonly text: string;
  /** Default: those for the facts of a text. */
  readonly instructions?: Instructions;
  /** Default: that of the facts of a text, or with `images` of a page. */
  readonly shape?: AnswerShape;
  /** Only for the transcription of a page: renders at most so many JPEG files, in base64, with a text that describes them. */
  readonly images?: (max: number) => Promise<{ readonly jpegs: readonly string[]; readonly text: string }>;
  readonly estimate: Tokens;
  /** A server that counts fewer prompt tokens has not read the whole prompt. */
  readonly minTokens: number;
}

/** What an answer is checked against. It must have one of the `lists`. */
export interface AnswerShape {
  readonly schema: z.ZodObject;
  readonly lists: readonly string[];
}

interface Instructions {
  readonly prompt: string;
  /** The JSON Schema of the answer. */
  readonly schema: object;
}

export function instructionsFor(prompt: string, answer: z.ZodType): Instructions {
  const { $schema: _dialect, ...schema } = z.toJSONSchema(answer);
  return { prompt, schema };
}

const current = instructionsFor(currentPrompt, requestedAnswers[promptVersion]);
const earlier = earlierVersions.map((version) => ({
  version,
  ...instructionsFor(earlierPrompt(version), requestedAnswers[version]),
}));

const messagesOf = (system: string, content: unknown): object[] => [
  { role: 'system', content: system },
  { role: 'user', content },
];

/** The content of each message: a text, or a list of parts. */
export const contentsOf = ({ messages }: ModelRequest['body']): (string | object[])[] =>
  (messages as { content: string | object[] }[]).map(({ content }) => content);

/** Claude takes at most 16 unions in a schema. An object whose fields can all be null need not be nullable itself. */
function withFewerUnions(format: unknown): unknown {
  return JSON.parse(JSON.stringify(format), (_key, value) =>
    value?.anyOf?.[0]?.type === 'object' && value.anyOf[1]?.type === 'null' ? value.anyOf[0] : value,
  );
}

/** The body as it is sent. The request's hash stays the same, so stored answers are still found. */
export async function withImages(request: ModelRequest, maxImages = Infinity): Promise<ModelRequest['body']> {
  const { images, instructions = current } = request;
  const format = request.body.response_format;
  const body = format ? { ...request.body, response_format: withFewerUnions(format) } : request.body;
  if (images === undefined) return body;
  const { jpegs, text } = await images(maxImages);
  const parts = jpegs.map((jpeg) => ({
    type: 'image_url',
    image_url: { url: `data:image/jpeg;base64,${jpeg}`, detail: 'high' },
  }));
  return { ...body, messages: messagesOf(instructions.prompt, [...parts, { type: 'text', text }]) };
}

/** For an endpoint that does not pass `response_format` on to the model. The request's hash stays the same. */
export function withSchemaInPrompt({ body, instructions = current }: ModelRequest): ModelRequest['body'] {
  const system = `${instructions.prompt}\n\n# JSON Schema of the answer\n${JSON.stringify(instructions.schema)}`;
  return { ...body, messages: messagesOf(system, contentsOf(body).at(-1)) };
}

/** The output limit ends a model that repeats itself. */
const defaultParameters = { temperature: 0, max_completion_tokens: 12_000 };

/** Fitted to a large model's answers for real minutes. */
const bytesPerToken = { instructions: 4, document: 3.4 } as const;
const outputTokens = { fixed: 500, perDocumentToken: 0.23 } as const;

export const digest = (value: object): string => hash('sha256', sortedJson(value)).slice(0, 32);

export const settingsHash = (settings: RequestSettings, version: number = promptVersion): string =>
  digest([version, settings]);

export const instructionTokens = ({ prompt, schema }: Instructions): number =>
  (prompt.length + JSON.stringify(schema).length) / bytesPerToken.instructions;

export function bodyOf(
  { prompt, schema }: Instructions,
  content: string,
  { model, parameters }: RequestSettings,
): ModelRequest['body'] {
  const options = {
    ...defaultParameters,
    response_format: { type: 'json_schema', json_schema: { name: 'minutes', strict: true, schema } },
    ...parameters,
  };
  return {
    ...Object.fromEntries(Object.entries(options).filter(([, value]) => value !== null)),
    model,
    messages: messagesOf(prompt, content),
  };
}

export function withDefaultLimit({ max_tokens: _limit, ...body }: ModelRequest['body']): ModelRequest['body'] {
  return { ...body, max_completion_tokens: defaultParameters.max_completion_tokens };
}

/** For a text of so many bytes, sent in so many requests. */
export function estimateFor(bytes: number, requests = 1): Tokens {
  const document = bytes / bytesPerToken.document;
  return {
    input: Math.ceil(requests * instructionTokens(current) + document),
    output: Math.ceil(requests * outputTokens.fixed + document * outputTokens.perDocumentToken),
  };
}

/** `all` are the blocks of the whole document. */
export function requestFor(chunk: Chunk, all: Chunk, settings: RequestSettings): ModelRequest {
  const content = [
    ...(chunk[0] === all[0] ? [] : ['<continued from an earlier part>']),
    renderBlocks(chunk),
    ...(chunk.at(-1) === all.at(-1) ? [] : ['<continues in a later part>']),
  ].join('\n');
  const body = bodyOf(current, content, settings);
  return {
    hash: digest(withDefaultLimit(body)),
    earlier: earlier.flatMap((each) => {
      const asSent = bodyOf(each, content, settings);
      return Array.from(new Set([asSent, withDefaultLimit(asSent)].map(digest)), (hash) => ({
        version: each.version,
        hash,
      }));
    }),
    body,
    text: content,
    estimate: estimateFor(Buffer.byteLength(content)),
    minTokens: minTokensOf(`${current.prompt}\n${content}`),
  };
}

/** A request about invented minutes, to test an endpoint. */
export function testRequest(settings: RequestSettings): ModelRequest {
  const text = '#1 Minutes of the Garden Club, 4 March 2031\n#2 {b} 1. New gate\n#3 It was agreed to buy the gate.';
  return { ...requestFor([], [], settings), text, body: bodyOf(current, text, settings) };
}
