// Updates and opens the catalogue for a command.

import type { DatabaseSync } from 'node:sqlite';
import { type Command, Option } from 'commander';
import pc from 'picocolors';
import type { ReadCatalogue } from '../../catalogue/database.ts';
import { openForReading } from '../../catalogue/database.ts';
import { catalogueFault } from '../../catalogue/faults.ts';
import { statusOfFile } from '../../catalogue/file-status.ts';
import { catalogueFileOf, publicCatalogueFile } from '../../catalogue/location.ts';
import { type Update, type UpdateOptions, updateCatalogue } from '../../catalogue/update.ts';
import { prepareForManyDocuments } from '../../pipeline/config/compiler-flags.ts';
import { MinutebookError } from '../../pipeline/errors.ts';
import { openStore } from '../../pipeline/store/objects/address.ts';
import { boundaryOf } from './masks/inheritance.ts';
import { storeOption } from './options.ts';
import { withCatalogueProgress } from './progress/catalogue-progress.ts';
import { settingsOf } from './settings.ts';
import { counted, notice, printable } from './terminal.ts';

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

/** The catalogue as a file, up to date unless the user does not want to wait for that. */
export async function catalogueFile(options: CatalogueOptions, self: Command): Promise<string> {
  const file = options.update ? null : await existing(options);
  return file ?? (await update(options, self)).file;
}

/** Opens the catalogue for reading, hands it over, and closes it. */
export async function withCatalogue<Result>(
  options: CatalogueOptions,
  self: Command,
  use: (db: DatabaseSync) => Result,
): Promise<Result> {
  return readFrom(await catalogueFile(options, self), use);
}

/** For a task that asks the catalogue several times. It is updated once. */
export async function catalogueReader(options: CatalogueOptions, self: Command): Promise<ReadCatalogue> {
  const file = await catalogueFile(options, self);
  return async (use) => readFrom(file, use);
}

function readFrom<Result>(file: string, use: (db: DatabaseSync) => Result): Result {
  try {
    const db = openForReading(file);
    try {
      return use(db);
    } finally {
      db.close();
    }
  } catch (error) {
    throw catalogueFault(error, file);
  }
}

/** Does not read the store. Null if the public catalogue is wanted and has yet to be built. */
async function existing({ store, catalogue, public: isPublic }: CatalogueOptions): Promise<string | null> {
  const file = catalogue ?? catalogueFileOf(await openStore(store, { create: false }), null, { update: false });
  const publicFile = publicCatalogueFile(file);
  if (isPublic) return (await statusOfFile(publicFile)) === 'catalogue' ? publicFile : null;
  if ((await statusOfFile(file)) === 'catalogue') return file;
  throw new MinutebookError(
    'bad_args',
    `${file} is not a catalogue. \`minutebook catalogue\` builds one from a store.`,
  );
}

export interface TimedUpdate extends Update {
  readonly seconds: number;
}

/** From this size, an update gains more from other options of V8 than it loses by compiling modules again. */
const manyDocuments = 500;

/** Brings the catalogue up to date, and says on standard error how long it took if there was anything to do. */
export async function update(
  { store: address, catalogue, public: isPublic = false }: Omit<CatalogueOptions, 'update'>,
  self: Command,
  scope: Pick<UpdateOptions, 'rebuild' | 'only'> = {},
): Promise<TimedUpdate> {
  const store = await openStore(address, { create: false });
  const settings = settingsOf(self);
  const file = catalogueFileOf(store, catalogue ?? null);
  const publicStore = isPublic ? await boundaryOf(store, settings, catalogue)() : undefined;
  const started = performance.now();
  const options = { store, file: isPublic ? publicCatalogueFile(file) : file, public: publicStore?.checked, ...scope };
  const updated = await withCatalogueProgress(settings, (showProgress) =>
    updateCatalogue({
      ...options,
      onProgress(done, total) {
        if (done === 1 && total >= manyDocuments) prepareForManyDocuments();
        showProgress(done, total);
      },
    }),
  );
  const seconds = (performance.now() - started) / 1000;
  if (!settings.quiet && updated.added + updated.changed + updated.removed > 0)
    notice(pc.dim(sentenceOf(updated, seconds)));
  return { ...updated, seconds };
}

function sentenceOf({ file, built, added, changed, removed }: Update, seconds: number): string {
  const parts = [
    added > 0 ? `${counted(added, 'document')} added` : null,
    changed > 0 ? `${counted(changed, 'document')} changed` : null,
    removed > 0 ? `${counted(removed, 'document')} removed` : null,
  ];
  const what = parts.filter((part) => part !== null).join(', ');
  return `Catalogue ${printable(file)} ${built ? 'built' : 'updated'}: ${what} in ${seconds.toFixed(1)} s.`;
}
