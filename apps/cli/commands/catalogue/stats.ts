// `minutebook stats`: what is in a store.
import type { Command } from 'commander';
import { runTask } from '../../archive.ts';
import { addCatalogueOptions } from '../../catalogue-access.ts';
import { addExamples } from '../../examples.ts';
import { settingsOf } from '../../settings.ts';
import { print, printJson } from '../../terminal.ts';
import { statisticsText } from '../../views/stats-view.ts';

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
