import type { Command } from 'commander';
import pc from 'picocolors';
import { runTask, tellUpdate } from '#apps/cli/archive.ts';
import { catalogueOption } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { storeOption } from '#apps/cli/options.ts';
import { withCatalogueProgress } from '#apps/cli/progress/catalogue-progress.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, print, printable, printJson } from '#apps/cli/terminal.ts';
import { showTaskWarnings } from '#apps/cli/warnings.ts';
import type { TimedUpdate } from '#operations/archive/context.ts';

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
      const settings = settingsOf(self);
      const { warnings, ...updated } = await runTask(
        self,
        'buildCatalogue',
        { rebuild: options.rebuild },
        {
          watchUpdate: (update) => withCatalogueProgress(settings, update),
          onUpdated: (update) => settings.quiet || tellUpdate(update),
        },
      );
      showTaskWarnings(warnings, settings);
      if (settings.json) printJson(updated);
      else print(catalogueText(updated, updated.rows));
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
