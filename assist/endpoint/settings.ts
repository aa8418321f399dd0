// Which model is asked, how, and where. There is no default endpoint.

import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type ModelChoice, modelChoice } from '#schemas/assist/model-choice.ts';
import { azureHost, type Provider, type ProviderId, providers } from './providers.ts';

/** In double quotes, because the Windows command prompt knows no others. */
export const parametersExample = String.raw`"{\"temperature\": null}"`;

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
  /** Takes the requests if nothing listens at `url`. */
  readonly fallbackUrl?: string | undefined;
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
      'The model needs an endpoint: name a --provider, or set --model-url or MINUTEBOOK_MODEL_URL to the base URL of an OpenAI-compatible API, such as http://localhost:11434/v1.',
    );
  if (url.username || url.password || [...url.searchParams.keys()].some((name) => name !== 'api-version'))
    throw new MinutebookError(
      'bad_args',
      'The model URL cannot have credentials, or a query other than api-version. Put the key in MINUTEBOOK_MODEL_KEY.',
    );
  const path = url.pathname.replace(/(?:\/chat\/completions|\/responses)?\/?$/, '');
  // Azure's portal shows the address of a resource, of a project in it, or of its Responses API.
  const isResource = /^(?:\/api\/projects\/[^/]+)?$/.test(path) && azureHost.test(url.hostname);
  if (isResource || (isAzure(url) && path === '/openai')) return `${url.origin}/openai/v1`;
  // Dated versions belong to Azure's older API.
  if (path.endsWith('/openai/v1') && /^\?api-version=\d/.test(url.search)) return url.origin + path;
  return url.origin + path + (url.search || (azureDeployment.test(path) ? `?api-version=${azureVersion}` : ''));
}

const azureDeployment = /\/openai\/deployments\//;
/** A deployment answers 404 without a version. This is the first stable one with structured output. */
const azureVersion = '2024-10-21';

/** A gateway in front of Azure has another host, but keeps the path or the query. */
export const isAzure = ({ hostname, pathname, search }: URL): boolean =>
  azureHost.test(hostname) || search !== '' || /\/openai\/(?:v1|deployments)\//.test(pathname);

/** The options of the commands and of the library. */
export interface ModelOptions extends ModelChoice {
  readonly model?: string | undefined;
  readonly provider?: ProviderId | undefined;
  readonly modelUrl?: string | undefined;
  readonly modelKey?: string | undefined;
  readonly modelTimeout?: number | undefined;
  readonly modelParameters?: RequestSettings['parameters'] | undefined;
  readonly chunkSize?: number | undefined;
  readonly sendConfidential?: boolean | undefined;
  readonly dryRun?: boolean | undefined;
  readonly requests?: string | undefined;
}

export interface ModelPlan {
  readonly request: RequestSettings;
  /** Null if nothing may be sent. */
  readonly endpoint: Endpoint | null;
  readonly choice: ModelChoice;
  readonly requestFile?: string | undefined;
}

/** Throws `bad_args` for a cost limit without a price. */
export function choiceOf(options: ModelChoice): ModelChoice {
  if (options.maxCost !== undefined && !options.price)
    throw new MinutebookError(
      'bad_args',
      '--max-cost needs --price IN,OUT: what a million tokens cost at your provider.',
    );
  return modelChoice.parse(options);
}

/** Google warns that Gemini may repeat itself endlessly below its default temperature. */
const needsOwnTemperature = /gemini/i;

function requestSettingsOf(options: ModelOptions): RequestSettings {
  const { model, chunkSize = modelDefaults.chunkSize, modelParameters = {}, sendConfidential = false } = options;
  if (!model) throw new MinutebookError('bad_args', 'Name the model with --model NAME.');
  const parameters = { ...(needsOwnTemperature.test(model) && { temperature: null }), ...modelParameters };
  return { model, chunkSize, parameters, sendConfidential };
}

/** Two addresses are refused, because the key in the environment may be meant for either of them. */
function addressOf({ provider, modelUrl }: ModelOptions): Pick<Endpoint, 'url' | 'fallbackUrl'> {
  if (provider === undefined) return { url: checkedUrl(modelUrl) };
  const { name, url, formerUrl }: Provider = providers[provider];
  if (url === null && !modelUrl)
    throw new MinutebookError(
      'bad_args',
      `${name} has no common address. Give that of your resource with --model-url.`,
    );
  if (url !== null && modelUrl && ![url, formerUrl].includes(checkedUrl(modelUrl)))
    throw new MinutebookError(
      'bad_args',
      `--provider ${provider} stands for ${url}, but --model-url or MINUTEBOOK_MODEL_URL names another address. Use only one of them, and check that MINUTEBOOK_MODEL_KEY is the API key for it.`,
    );
  if (url === null || modelUrl) return { url: checkedUrl(modelUrl) };
  // The former address comes first, so that a command keeps reaching the server that it reached before.
  return formerUrl ? { url: formerUrl, fallbackUrl: url } : { url };
}

/** Throws `bad_args` without a model or an endpoint. */
export function requireModel(options: ModelOptions): ModelSettings {
  const { modelKey: key, modelTimeout: timeoutSeconds = modelDefaults.timeoutSeconds } = options;
  return { request: requestSettingsOf(options), endpoint: { ...addressOf(options), timeoutSeconds, key } };
}

/** Nothing is chosen for the user: reading all costs money, and reading less misses decisions unnoticed. */
export function withReads(choice: ModelChoice, byDefault?: ModelChoice['modelReads']): ModelChoice {
  const modelReads = choice.modelReads ?? byDefault;
  if (modelReads) return { ...choice, modelReads };
  throw new MinutebookError(
    'bad_args',
    'Say what the model is to read: --model-reads all (recommended), sample or doubtful. Add --dry-run to see the cost first.',
  );
}

/** An estimate needs no endpoint, and the model's name only to find stored answers. It is for all, if none are chosen. */
export function planOf(options: ModelOptions, byDefault?: ModelChoice['modelReads']): ModelPlan {
  const { dryRun, requests, model = dryRun ? 'unnamed' : undefined } = options;
  const chosen = choiceOf(options);
  const route =
    !dryRun && requests === undefined
      ? requireModel(options)
      : { request: requestSettingsOf({ ...options, model }), endpoint: null, requestFile: requests };
  return { ...route, choice: withReads(chosen, byDefault ?? (dryRun ? 'all' : undefined)) };
}

/** Only an option turns the model on; the environment alone never does. */
export function wantsModel(options: ModelOptions): boolean {
  const { model, provider, modelReads, learnProfiles, transcribe, price, maxCost, dryRun } = options;
  return (
    dryRun === true ||
    learnProfiles === true ||
    (model ?? provider ?? modelReads ?? transcribe ?? price ?? maxCost) !== undefined
  );
}
