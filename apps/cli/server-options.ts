// What the commands `serve` and `review` share.

import { type Command, Option } from 'commander';
import { choiceOf, type ModelOptions, requireModel } from '#assist/endpoint/settings.ts';
import { stopSignals } from '#pipeline/system/stop-signals.ts';
import type { ServeOptions } from '../server/serve.ts';
import { addModelOptions, choiceOptions } from './assist/options.ts';
import { localPath, wholeNumber } from './options.ts';

const maxPort = 65_535;

export const siteOption = (): Option =>
  new Option(
    '--site <dir>',
    'folder in which the Publish page builds the website (default: a temporary one)',
  ).argParser(localPath);

export const datasetOption = (): Option =>
  new Option('--dataset <place>', 'folder or s3://bucket/prefix in which to keep the public dataset current');

export const portFrom: (text: string) => number = wholeNumber(0, maxPort);

/** Stopping a server or worker is normal, so the exit code is 0. A second signal kills the process. */
export function untilStopped(): Promise<void> {
  return new Promise((resolve) => {
    for (const signal of stopSignals) process.once(signal, () => resolve());
  });
}

export function addServerModelOptions(command: Command): void {
  const choice = choiceOptions(
    'no upload is sent unasked',
    "estimate the tokens and cost of the store's documents, and exit",
  );
  addModelOptions(command, 'let reviewers send documents to this model; uploads follow --model-reads', ...choice);
}

export function serverModelOf(options: ModelOptions): Pick<ServeOptions, 'model' | 'modelChoice'> {
  return {
    model: (options.model ?? options.provider) === undefined ? undefined : requireModel(options),
    modelChoice: choiceOf(options),
  };
}
