// The options that offer profiles to a command.
import { Option } from 'commander';

export interface ProfileOptions {
  readonly profile?: readonly string[];
  readonly forceProfile?: true;
}

export const profileOption = (description = 'use a profile for the documents that match its template'): Option =>
  new Option('--profile <file>', `${description} (repeatable)`).argParser<string[]>((file, files = []) => [
    ...files,
    file,
  ]);

export const forceProfileOption = (): Option =>
  new Option('--force-profile', 'apply the one --profile even where it does not match');
