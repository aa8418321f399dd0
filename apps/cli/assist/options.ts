// The options that name a language model and its endpoint.
import { type Command, InvalidArgumentError, Option } from 'commander';
import { MinutebookError } from '../../../pipeline/errors.ts';
import {
  checkedUrl,
  type ModelSettings,
  modelDefaults,
  type RequestSettings,
  requestSettings,
} from '../../../pipeline/model/settings.ts';

export interface ModelOptions {
  readonly model?: string;
  readonly modelUrl?: string;
  readonly modelTimeout: number;
  readonly modelParameters?: RequestSettings['parameters'];
  readonly chunkSize: number;
  readonly sendConfidential?: true;
}

/** `purpose` is the help text of `--model`. */
export function addModelOptions(command: Command, purpose: string, ...more: Option[]): Command {
  const options = [
    new Option('--model <name>', purpose),
    new Option('--model-url <url>', 'base URL of an OpenAI-compatible API').env('MINUTEBOOK_MODEL_URL'),
    new Option('--model-timeout <seconds>', 'time to wait for an answer')
      .argParser(wholeNumber(1, 86_400))
      .default(modelDefaults.timeoutSeconds),
    new Option('--model-parameters <json>', 'parameters to add to each request').argParser(parametersFrom),
    new Option('--chunk-size <characters>', 'text per request')
      .argParser(wholeNumber(500, 200_000))
      .default(modelDefaults.chunkSize),
    new Option('--send-confidential', 'also send closed items, restricted documents and ID numbers'),
  ];
  for (const option of [...options, ...more]) command.addOption(option.helpGroup('Language model (docs/assist.md):'));
  return command;
}

export const budgetOption = (): Option =>
  new Option('--max-tokens <n>', 'stop when the run has used this many tokens').argParser(wholeNumber(1, 1e12));

export function wholeNumber(min: number, max: number): (text: string) => number {
  return (text) => {
    if (/^\d{1,13}$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new InvalidArgumentError(`It must be a whole number from ${min} to ${max}.`);
  };
}

function parametersFrom(text: string): RequestSettings['parameters'] {
  try {
    return requestSettings.shape.parameters.parse(JSON.parse(text));
  } catch {
    throw new InvalidArgumentError(`It must be a JSON object, such as '{"temperature": null}'.`);
  }
}

export function requestSettingsOf({
  model,
  chunkSize,
  modelParameters = {},
  sendConfidential,
}: ModelOptions): RequestSettings {
  if (!model) throw new MinutebookError('bad_args', 'Name the model with --model NAME.');
  return { model, chunkSize, parameters: modelParameters, sendConfidential: sendConfidential === true };
}

/** Throws `bad_args` without a model or an endpoint. */
export function requireModel(options: ModelOptions): ModelSettings {
  return {
    request: requestSettingsOf(options),
    endpoint: { url: checkedUrl(options.modelUrl), timeoutSeconds: options.modelTimeout },
  };
}

/** Only `--model` turns the model on; the environment alone never does. */
export function optionalModel(options: ModelOptions): ModelSettings | undefined {
  return options.model === undefined ? undefined : requireModel(options);
}
