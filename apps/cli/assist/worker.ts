// The part of `minutebook work` that serves the model queue.
import { type Command, Option } from 'commander';
import { demandRedis } from '../../../pipeline/config/services.ts';
import { type ModelSettings, modelDefaults } from '../../../pipeline/model/settings.ts';
import type { Settings } from '../settings.ts';
import { notice, oneLine } from '../terminal.ts';
import { addModelOptions, type ModelOptions, wholeNumber } from './options.ts';

export interface ModelWorkOptions extends ModelOptions {
  readonly store: string;
  readonly modelRate: number;
}

export function addModelWorkOptions(command: Command): void {
  const rate = new Option('--model-rate <n>', 'requests per minute, of all workers together')
    .argParser(wholeNumber(1, 60_000))
    .default(modelDefaults.requestsPerMinute);
  addModelOptions(command, 'also send the documents of `assist --enqueue` to this model', rate);
}

export async function startModelWork(
  model: ModelSettings,
  options: ModelWorkOptions,
  { json, quiet, jobs }: Settings,
): Promise<{ close(): Promise<void> }> {
  const show = (event: { readonly name?: string; readonly message?: string }): void => {
    if (json) notice(JSON.stringify({ time: new Date().toISOString(), kind: 'model', ...event }));
    else if (event.message && !quiet) notice(oneLine(`${event.name ?? 'model'}: ${event.message}`, Infinity));
  };
  const { openModelWorker } = await import('../../../pipeline/model/queue.ts');
  return openModelWorker({
    redis: await demandRedis(),
    address: options.store,
    model,
    jobs,
    requestsPerMinute: options.modelRate,
    onDocument: show,
    onError: (message) => show({ message }),
  });
}
