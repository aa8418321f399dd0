// The options by which a command finds the catalogue.

import { type Command, Option } from 'commander';
import { storeOption } from './options.ts';

export interface CatalogueOptions {
  readonly store: string;
  readonly catalogue?: string;
  /** False after `--no-update`. */
  readonly update: boolean;
  /** Use the catalogue of the public view. */
  readonly public?: boolean;
}

/** Adds the options by which every command that asks the catalogue finds it. */
export function addCatalogueOptions(command: Command): Command {
  return command
    .addOption(storeOption())
    .addOption(catalogueOption())
    .option('--no-update', 'use the catalogue without updating it first');
}

export const catalogueOption = (): Option =>
  new Option(
    '--catalogue <file>',
    'catalogue file (default: catalogue.sqlite in the store folder; for S3, in ~/.cache/minutebook)',
  );
