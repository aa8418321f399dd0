// `minutebook news`: what has come into the archive.
import type { Command } from 'commander';
import pc from 'picocolors';
import { runTask } from '../archive.ts';
import { addCatalogueOptions } from '../catalogue-access.ts';
import { addExamples } from '../examples.ts';
import { settingsOf } from '../settings.ts';
import { print, printJson } from '../terminal.ts';
import { newsText } from '../views/news-view.ts';

export function addNews(program: Command): void {
  const command = program
    .command('news')
    .summary('show what is new')
    .description(
      'Shows the new meetings with their business, replaced files, new hits of followed searches, and what waits ' +
        'for approval. A file that is read again or corrected is not new.',
    )
    .option('--since <moment>', '2026-05-31 or 2026-05-31T14:00:00Z (default: the latest delivery of new files)')
    .option('--organization <name>', 'only this municipality, company or association')
    .option('--limit <n>', 'with --json: entries in each list, up to 200 (default: 20)');
  addCatalogueOptions(command).action(
    async (
      { since, organization, limit }: Partial<Record<'since' | 'organization' | 'limit', string>>,
      self: Command,
    ) => {
      const news = await runTask(self, 'news', { since, organization, limit });
      if (settingsOf(self).json) printJson(news);
      else print(`${news.since ? pc.dim(`Since ${news.since.replace(/\.\d{3}Z/, 'Z')}\n`) : ''}${newsText(news)}`);
    },
  );
  addExamples(command, [
    ['news', 'shows what the latest import brought'],
    ['news --since 2026-05-01 --json', 'lists what has come since that day'],
  ]);
}
