// `minutebook case`: a case number into its way through the bodies.
import type { Command } from 'commander';
import { caseThreads } from '../../../catalogue/case-thread.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { addCatalogueOptions, type CatalogueOptions, withCatalogue } from '../catalogue-access.ts';
import { addExamples } from '../examples.ts';
import { settingsOf } from '../settings.ts';
import { print, printJson } from '../terminal.ts';
import { threadText } from '../views/case-view.ts';

export function addCase(program: Command): void {
  const command = program
    .command('case')
    .summary('show the history of a case')
    .description(
      'Shows every meeting that handled a case, oldest first, with its decisions, referrals and earlier ' +
        'handling. Items belong to a case if they share its number or refer to each other.',
    )
    .argument('<number>', 'case number or a prefix of it; spaces and letter case are ignored');
  addCatalogueOptions(command).action(async (number: string, options: CatalogueOptions, self: Command) => {
    const threads = await withCatalogue(options, self, (db) => caseThreads(db, number));
    if (settingsOf(self).json) printJson(threads);
    else if (threads.length === 0)
      throw new MinutebookError(
        'bad_args',
        `No case has the number ${number}. Use \`minutebook search\` to search the text.`,
      );
    else print(threads.map(threadText).join('\n\n\n'));
  });
  addExamples(command, [
    ['case 05.04.00-P20-3-23', 'shows one case'],
    ['case 05.04.00 --store /srv/minutes', 'shows all cases with this number prefix'],
  ]);
}
