// `minutebook person`: a name into attendance and votes.
import type { Command } from 'commander';
import { runTask } from '#apps/cli/archive.ts';
import { addCatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { print, printJson } from '#apps/cli/terminal.ts';
import { peopleText } from '#apps/cli/views/person-view.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

export function addPerson(program: Command): void {
  const command = program
    .command('person')
    .summary('show the attendance, offices, votes and dissent of a person')
    .description(
      'Shows which meetings of a body a person attended, their offices over time, and how they or their party voted and dissented. ' +
        'Names are linked within one body across spellings, roles and parties. An ambiguous name is marked as such.',
    )
    .argument('<name...>', 'full or partial name, or an id from the people table')
    .option('--organization <name>', 'only this municipality, company or association');
  addCatalogueOptions(command).action(
    async (words: string[], { organization }: { organization?: string }, self: Command) => {
      const name = words.join(' ');
      const found = await runTask(self, 'findPeople', { name, organization });
      if (settingsOf(self).json) printJson(found);
      else if (found.people.length + found.unlinked.length === 0)
        throw new MinutebookError('bad_args', `No person matches ${name}. Try the surname alone.`);
      else print(peopleText(found));
    },
  );
  addExamples(command, [
    ['person Anna Holm', 'shows everyone with this name, by body'],
    ['person Holm --store /srv/minutes --json', 'prints everyone with this surname as JSON'],
  ]);
}
