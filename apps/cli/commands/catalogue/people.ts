// `minutebook people`: lists people, and corrects their names and offices.

import type { Command } from 'commander';
import { runTask } from '#apps/cli/archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { addEditing } from './editing.ts';

export function addPeople(program: Command): void {
  const command = program
    .command('people')
    .summary('list people, and correct their names and offices')
    .description(
      'Lists the people of each body, and corrects how attendance entries were linked to them and which offices they held. ' +
        'Edits are kept in the store, and also apply to later imports. `person` shows attendance and votes.',
    );
  addCatalogueOptions(command.command('list', { isDefault: true }))
    .description('list the people with their ids and spellings (the default)')
    .option('--organization <name>', 'only this municipality, company or association')
    .option('--body <name>', 'only this body')
    .action(listPeople);
  addEditing(command, 'person');
  addExamples(command, [
    ['people --body Byrådet', 'lists the people of one body'],
    ['people merge "Anna Holm" "Anna Lind" --body Byrådet', 'links a change of surname'],
    ['people split "Jens Holm" 1998-03.pdf --name "Jens Holm Sr."', 'separates a namesake'],
    ['people rename "Eilen Dam" "Ellen Dam"', 'corrects a name'],
    ['people set-office "Anna Holm" chair --from 2022-01-01', 'makes her the chair, in place of anyone else'],
    ['people end-office "Bo Lind" treasurer --to 2023-06-30', 'ends a term'],
    ['people remove "Harbour Trust"', 'removes a name that is not a person'],
  ]);
}

async function listPeople(
  options: CatalogueOptions & { organization?: string; body?: string },
  self: Command,
): Promise<void> {
  const { people } = await runTask(self, 'peopleSpellings', { organization: options.organization, body: options.body });
  const lines = people.map(
    ({ id, names, organization, documents, ambiguous }) =>
      `${oneLine(names.join(' = '))}${ambiguous ? ' (ambiguous)' : ''}${organization ? ` · ${oneLine(organization)}` : ''} · ${counted(documents, 'document')}\n  ${id}`,
  );
  if (settingsOf(self).json) printJson({ people });
  else print(lines.join('\n') || 'No document lists its attendance.');
}
