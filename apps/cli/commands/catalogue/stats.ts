// `minutebook stats`: what is in a store.
import type { Command } from 'commander';
import { runTask } from '#apps/cli/archive.ts';
import { addCatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { print, printJson } from '#apps/cli/terminal.ts';
import { statisticsText } from '#apps/cli/views/stats-view.ts';

export function addStats(program: Command): void {
  const command = program
    .command('stats')
    .summary('show statistics for a store')
    .description('Summarises a store: bodies, years, coverage, extraction quality, outcomes and failures.')
    .option('--organization <name>', 'only this municipality, company or association');
  addCatalogueOptions(command).action(async ({ organization }: { organization?: string }, self: Command) => {
    const statistics = await runTask(self, 'statistics', { organization });
    if (settingsOf(self).json) printJson(statistics);
    else print(statisticsText(statistics));
  });
  addExamples(command, [
    ['stats', 'summarises ./minutes-store'],
    ['stats --store /srv/minutes --json | jq ".bodies[0]"', 'prints the body with the most meetings'],
  ]);
}
