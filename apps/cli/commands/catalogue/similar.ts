// `minutebook similar`: lists the items that resemble one item.

import type { Command } from 'commander';
import { runTask } from '#apps/cli/archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { print, printJson } from '#apps/cli/terminal.ts';
import { tableText } from '#apps/cli/views/table-view.ts';
import { bodyText } from '#schemas/organization.ts';
import { limitFrom } from './search.ts';

const columns = ['similarity', 'date', 'body', 'title', 'item'] as const;

export function addSimilar(program: Command): void {
  const command = program
    .command('similar')
    .summary('find items on the same subject')
    .description('Lists the items whose wording is most similar to that of one item in the same language.')
    .argument('<document>', 'file name or id prefix, or an item id such as 9f2c41d0.i3')
    .argument('[item]', 'printed item number, or the id that search shows', 'i1')
    .option('--public', 'use only the public view')
    .option('--limit <n>', 'maximum number of results', limitFrom, 10);
  addCatalogueOptions(command).action(
    async (first: string, second: string, options: CatalogueOptions & { limit: number }, self: Command) => {
      const [, document = first, number = second] = /^([0-9a-f]{4,64})…?\.(i\d{1,6})$/.exec(first) ?? [];
      const found = await runTask(self, 'similar', {
        document,
        item: number,
        limit: options.limit,
        public: options.public,
      });
      if (settingsOf(self).json) printJson(found);
      else if (found.similar.length === 0) print('No item is similar.');
      else
        print(
          tableText(
            columns,
            found.similar.map((row) => columns.map((column) => (column === 'body' ? bodyText(row) : row[column]))),
          ),
        );
    },
  );
  addExamples(command, [
    ['similar referat.pdf 4', 'finds items like item 4 of this file'],
    ['similar 9f2c41d0.i3 --public --json', 'prints similar public items as JSON'],
  ]);
}
