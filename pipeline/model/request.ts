// Builds the chat completion request for a chunk of a document, and estimates its tokens.
import { hash } from 'node:crypto';
import * as z from 'zod';
import { renderBlocks } from '../../extractors/sources/model/blocks.ts';
import type { Chunk } from '../../extractors/sources/model/chunks.ts';
import { type PromptVersion, requestedAnswers } from '../../schemas/model.ts';
import { sortedJson } from '../config/build.ts';
import { promptOf, promptVersion } from './prompt.ts';
import type { RequestSettings } from './settings.ts';
import { minTokensOf } from './truncation.ts';

export interface Tokens {
  readonly input: number;
  readonly output: number;
}

export interface ModelRequest {
  /** Of the body. */
  readonly hash: string;
  /** Of the same request with version 1 of the prompt, whose answer is still valid. */
  readonly earlierHash?: string;
  readonly body: Readonly<Record<string, unknown>>;
  /** The part of the document that the body holds. */
  readonly text: string;
  readonly estimate: Tokens;
  /** A server that counts fewer prompt tokens has not read the whole prompt. */
  readonly minTokens: number;
}

function instructionsOf(version: PromptVersion): { prompt: string; schema: object } {
  const { $schema: _dialect, ...schema } = z.toJSONSchema(requestedAnswers[version]);
  return { prompt: promptOf(version), schema };
}

const [earlier, current] = [instructionsOf(1), instructionsOf(promptVersion)];
const { prompt, schema } = current;

/** For an endpoint that does not pass `response_format` on to the model. The request's hash stays the same. */
export function withSchemaInPrompt({ body, text }: ModelRequest): ModelRequest['body'] {
  const system = `${prompt}\n\n# JSON Schema of the answer\n${JSON.stringify(schema)}`;
  return {
    ...body,
    messages: [
      { role: 'system', content: system },
      { role: 'user', content: text },
    ],
  };
}

/** The output limit ends a model that repeats itself. */
const defaultParameters = { temperature: 0, max_completion_tokens: 12_000 };

/** See docs/accuracy.md#language-models for how these were measured. */
const bytesPerToken = { instructions: 4, document: 3.4 } as const;
const outputPerDocumentToken = 0.33;

const digest = (value: object): string => hash('sha256', sortedJson(value)).slice(0, 32);

export const settingsHash = (settings: RequestSettings, version: number = promptVersion): string =>
  digest([version, settings]);

/** `all` are the blocks of the whole document. */
export function requestFor(chunk: Chunk, all: Chunk, { model, parameters }: RequestSettings): ModelRequest {
  const content = [
    ...(chunk[0] === all[0] ? [] : ['<continued from an earlier part>']),
    renderBlocks(chunk),
    ...(chunk.at(-1) === all.at(-1) ? [] : ['<continues in a later part>']),
  ].join('\n');
  const bodyWith = ({ prompt, schema }: typeof current): ModelRequest['body'] => {
    const options = {
      ...defaultParameters,
      response_format: { type: 'json_schema', json_schema: { name: 'minutes', strict: true, schema } },
      ...parameters,
    };
    return {
      ...Object.fromEntries(Object.entries(options).filter(([, value]) => value !== null)),
      model,
      messages: [
        { role: 'system', content: prompt },
        { role: 'user', content },
      ],
    };
  };
  const body = bodyWith(current);
  const instructions = (prompt.length + JSON.stringify(schema).length) / bytesPerToken.instructions;
  const document = Buffer.byteLength(content) / bytesPerToken.document;
  const estimate = { input: Math.ceil(instructions + document), output: Math.ceil(document * outputPerDocumentToken) };
  return {
    hash: digest(body),
    earlierHash: digest(bodyWith(earlier)),
    body,
    text: content,
    estimate,
    minTokens: minTokensOf(`${prompt}\n${content}`),
  };
}
