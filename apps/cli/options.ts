// Options that several commands share.

import { InvalidArgumentError, Option } from 'commander';
import { isAddress } from '#pipeline/system/local-paths.ts';

/** Where records are kept unless the user says otherwise. The portable program sets the variable. */
export const storeOption = (): Option =>
  new Option('--store <place>', 'store folder or s3://bucket/prefix').default(
    process.env.MINUTEBOOK_STORE || './minutes-store',
  );

export const strictOption = (): Option =>
  new Option('--strict', 'exit with 8 not only for a lost page, but also for a picture that gave no text');

export const noSplitOption = (): Option => new Option('--no-split', 'keep a file with several meetings as one record');

export const noRememberOption = (): Option => new Option('--no-remember', 'do not let `minutebook update` repeat this');

export const noTaggerOption = (): Option =>
  new Option('--no-tagger', "use only the offline reader's rules, for comparison");

export function wholeNumber(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (text.trim() !== '' && Number.isInteger(value) && value >= min && value <= max) return value;
    throw new InvalidArgumentError(`It must be a whole number from ${min} to ${max}.`);
  };
}

/** For an option that writes files, so that `s3://…` never becomes a folder named `s3:`. */
export function localPath(text: string): string {
  if (isAddress(text)) throw new InvalidArgumentError('It must be a local path, and not an address.');
  return text;
}
