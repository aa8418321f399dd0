// The options that name a language model and its endpoint.
import { type Command, InvalidArgumentError, Option } from 'commander';
import { cloudHostOf, providers } from '#assist/endpoint/providers.ts';
import {
  type ModelOptions,
  modelDefaults,
  parametersExample,
  type RequestSettings,
  requestSettings,
} from '#assist/endpoint/settings.ts';
import { modelReads, type Price, transcribedPages } from '#schemas/assist/model-choice.ts';
import { chooses } from '../intake/question.ts';
import { canAsk } from '../ocr-models.ts';
import { wholeNumber } from '../options.ts';
import { type Settings, settingsOf } from '../settings.ts';
import { notice } from '../terminal.ts';

/** `purpose` is the help text of `--model`. */
export function addModelOptions(command: Command, purpose: string, ...more: Option[]): Command {
  const options = [
    new Option('--model <name>', purpose),
    new Option('--provider <name>', 'the service or program that runs the model').choices(Object.keys(providers)),
    new Option('--model-url <url>', 'base URL of any other OpenAI-compatible API').env('MINUTEBOOK_MODEL_URL'),
    new Option('--model-timeout <seconds>', 'time to wait for an answer')
      .argParser(wholeNumber(1, 86_400))
      .default(modelDefaults.timeoutSeconds),
    new Option('--model-parameters <json>', 'parameters to add to each request').argParser(parametersFrom),
    new Option('--chunk-size <characters>', 'text per request')
      .argParser(wholeNumber(500, 200_000))
      .default(modelDefaults.chunkSize),
    new Option('--send-confidential', 'also send closed items, restricted documents and identity numbers'),
  ];
  for (const option of [...options, ...more]) command.addOption(option.helpGroup('Language model (docs/assist.md):'));
  return command.hook('preAction', () => noteCloudModel(command.optsWithGlobals()));
}

const readsQuestion = `Which meetings should the model read?
  all       Every one. This is the most accurate, and a typical meeting takes 7,500 input and 1,300 output tokens.
  sample    A few of each template. The offline reader learns from them, and reads the rest.
  doubtful  Those graded fair or poor. This misses misread meetings that are graded good.`;

/** These options of `assist` say what is read, or send nothing. */
const selections = ['dryRun', 'modelReads', 'all', 'where', 'askAgain', 'responses', 'revert'];

/** A `preAction` hook. Only the user of a terminal is asked; without an answer, the command is refused. */
export async function askModelReads(command: Command): Promise<void> {
  const options = command.opts();
  const namesModel = options.model !== undefined || options.enqueue;
  if (!namesModel || selections.some((name) => options[name] !== undefined) || !canAsk(settingsOf(command))) return;
  notice(readsQuestion);
  const answer = await chooses('Your answer', {
    all: /^a(?:ll)?$/i,
    sample: /^s(?:ample)?$/i,
    doubtful: /^d(?:oubtful)?$/i,
  });
  if (answer) command.setOptionValue('modelReads', answer);
}

function noteCloudModel({ model = '', provider, modelUrl, quiet, json }: ModelOptions & Partial<Settings>): void {
  const host = cloudHostOf(model, (provider && providers[provider].url) || modelUrl || '');
  if (host && !quiet && !json) notice(`${model} runs at ${host}. The minutes that it reads leave this computer.`);
}

/** `byDefault` and `dryRun` complete the help of `--model-reads` and `--dry-run`. */
export function choiceOptions(byDefault: string, dryRun: string): Option[] {
  return [
    new Option(
      '--model-reads <which>',
      `all (recommended), a sample of each template, or those graded fair or poor; default: ${byDefault}`,
    ).choices(modelReads.options),
    new Option('--learn-profiles', 'let the offline reader learn from the answers; this also changes other meetings'),
    new Option(
      '--transcribe <pages>',
      'send scanned pages as images, which cannot be filtered for closed business',
    ).choices(transcribedPages.options),
    new Option('--dry-run', `${dryRun}; sends nothing`),
    ...budgetOptions(),
  ];
}

export const budgetOptions = (): Option[] => [
  priceOption(),
  new Option('--max-cost <amount>', 'stop at this cost; needs --price').argParser(amountFrom),
  new Option('--max-tokens <n>', 'stop at this many tokens').argParser(wholeNumber(1, 1e12)),
];

export const priceOption = (): Option =>
  new Option('--price <in,out>', 'price of a million input and output tokens, such as 2.50,10').argParser(priceFrom);

export const rateOption = (): Option =>
  new Option('--model-rate <n>', 'requests per minute, of all workers together')
    .argParser(wholeNumber(1, 60_000))
    .default(modelDefaults.requestsPerMinute);

function amountFrom(text: string): number {
  if (/^(?:\d{1,9}(?:\.\d{1,9})?|\.\d{1,9})$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Write each amount with a decimal point and without a currency, such as 2.50.');
}

/** PowerShell passes an unquoted 3,15 as "3 15". */
function priceFrom(text: string): Price {
  const [input, output, ...more] = text.trim().split(/[, ]{1,3}/);
  if (input && output && more.length === 0) return { input: amountFrom(input), output: amountFrom(output) };
  throw new InvalidArgumentError('It must be two amounts with decimal points, for input and output, such as 2.50,10.');
}

function parametersFrom(text: string): RequestSettings['parameters'] {
  try {
    return requestSettings.shape.parameters.parse(JSON.parse(text));
  } catch {
    throw new InvalidArgumentError(`It must be a JSON object, such as ${parametersExample}.`);
  }
}
