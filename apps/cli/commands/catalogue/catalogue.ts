// `minutebook catalogue`: the SQLite file of a store, made or brought up to date.
import { existsSync, rmSync } from 'node:fs';
import type { Command } from 'commander';
import pc from 'picocolors';
import { rowCounts } from '../../../../catalogue/counts.ts';
import { openForReading } from '../../../../catalogue/database.ts';
import { publicCatalogueFile } from '../../../../catalogue/location.ts';
import { MinutebookError } from '../../../../pipeline/errors.ts';
import { catalogueOption, type TimedUpdate, update } from '../../catalogue-access.ts';
import { addExamples } from '../../examples.ts';
import { storeOption } from '../../options.ts';
import { settingsOf } from '../../settings.ts';
import { counted, notice, print, printable, printJson } from '../../terminal.ts';

interface CommandOptions {
  readonly store: string;
  readonly catalogue?: string;
  readonly rebuild?: true;
}

export function addCatalogue(program: Command): void {
  const command = program
    .command('catalogue')
    .summary('build or update the SQLite catalogue')
    .description(
      'Builds a SQLite file from the records of a store, or updates it incrementally. search, query, ' +
        'stats, case and person do this automatically. The file opens in sqlite3, Datasette and DuckDB; ' +
        'its tables are described in docs/catalogue.md.',
    )
    .addOption(storeOption())
    .addOption(catalogueOption())
    .option('--rebuild', 'rebuild from scratch')
    .action(async (options: CommandOptions, self: Command) => {
      const { rebuild = false } = options;
      const updated = await update(options, self, { rebuild });
      if (existsSync(publicCatalogueFile(updated.file)))
        await update({ ...options, public: true }, self, { rebuild }).catch((error: unknown) => {
          if (!(error instanceof MinutebookError)) throw error;
          rmSync(publicCatalogueFile(updated.file), { force: true });
          notice(`The public catalogue was deleted, because it cannot be updated. ${printable(error.message)}`);
        });
      const db = openForReading(updated.file);
      const rows = rowCounts(db);
      db.close();
      if (settingsOf(self).json) printJson({ ...updated, rows });
      else print(catalogueText(updated, rows));
    });
  addExamples(command, [
    ['catalogue', 'builds or updates ./minutes-store/catalogue.sqlite'],
    ['catalogue --store /srv/minutes --catalogue minutes.sqlite', 'writes the catalogue to another file'],
    ['catalogue --rebuild --json', 'rebuilds it and prints a summary as JSON'],
  ]);
}

function catalogueText({ file, unchanged, seconds }: TimedUpdate, rows: Readonly<Record<string, number>>): string {
  const lines = Object.entries(rows).map(([table, count]) => `  ${count.toLocaleString('en').padStart(12)}  ${table}`);
  const same = unchanged === 0 ? '' : `, ${counted(unchanged, 'document')} unchanged`;
  return [`${pc.bold(printable(file))}  up to date in ${seconds.toFixed(1)} s${same}`, ...lines].join('\n');
}
