// `minutebook bodies`: lists, merges, splits and renames bodies.

import type { Command } from 'commander';
import { runTask } from '#apps/cli/archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { addDefaultOptions } from '#apps/cli/intake/default-options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import type { Defaults } from '#catalogue/links/edits/organization-requests.ts';
import type { BodyCount } from '#catalogue/statistics.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { addEditing, reportEdit, withStore } from './editing.ts';

export function addBodies(program: Command): void {
  const command = program
    .command('bodies')
    .summary('list, merge, split and rename bodies')
    .description(
      'Lists the councils, boards and committees of a store, and corrects how meetings were grouped into them. ' +
        'Edits are kept in the store, and also apply to later imports.',
    );
  addCatalogueOptions(command.command('list', { isDefault: true }))
    .description('list the bodies with their ids (the default)')
    .action(async (_: CatalogueOptions, self: Command) => {
      const { bodies } = await runTask(self, 'bodies', {});
      if (settingsOf(self).json) printJson({ bodies });
      else print(bodies.map(bodyText).join('\n') || 'No document names a body.');
    });
  addDefaultOptions(withStore(command.command('confirm')))
    .description("set the organisation, default body and currency of the store's main organisation")
    .action(confirm);
  addEditing(command, 'body');
  addExamples(command, [
    ['bodies', 'lists the bodies'],
    ['bodies confirm --organization "Elm Park Trust" --body Board --currency USD', 'says whose minutes these are'],
    ['bodies merge Byrådet Kommunalbestyrelsen', 'treats two names as one body'],
    ['bodies split Board 2019-05.pdf 9f2c41d0 --name "Audit Committee"', 'moves two documents to a new body'],
    ['bodies rename Board "Board of Trustees" --organization "Elm Park Trust"', 'sets both names'],
  ]);
}

async function confirm({ organization, body, currency }: Defaults, self: Command): Promise<void> {
  const defaults = { organization, body, currency };
  if (Object.values(defaults).every((value) => value === undefined))
    throw new MinutebookError('bad_args', 'Give at least one of --organization, --body and --currency.');
  const { isSaved } = await runTask(self, 'confirmDefaults', defaults);
  const message = isSaved ? 'Saved. `minutebook bodies undo` reverts it.' : 'No meeting is changed by this.';
  reportEdit({ subject: 'organization', action: 'confirm' }, message, self);
}

function bodyText({ id, name, organization, meetings, firstDate, lastDate }: BodyCount): string {
  const dates = [...new Set([firstDate, lastDate])].join(' to ');
  const parts = [name, organization, counted(meetings, 'meeting'), dates];
  return `${parts.flatMap((part) => (part ? [oneLine(part)] : [])).join(' · ')}\n  ${id}`;
}
