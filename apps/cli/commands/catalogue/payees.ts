// `minutebook payees`: merges payees, and undoes that.
import type { Command } from 'commander';
import { runTask } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { reportEdit, withStore } from './editing.ts';

export function addPayees(program: Command): void {
  const command = program
    .command('payees')
    .summary('merge the spellings of a payee')
    .description(
      'Merges payees that are the same, also in later imports. `spending --count-by payee` lists them, and `check-up` suggests near spellings.',
    );
  withStore(command.command('merge'))
    .description('merge others into this payee')
    .argument('<payee>', 'id or name')
    .argument('<others...>', 'ids or names')
    .action(async (first: string, others: string[], _: unknown, self: Command) => {
      const edit = await runTask(self, 'editPayees', { action: 'merge', targets: [first, ...others] });
      reportEdit(edit, 'Saved the merge. `minutebook payees undo` reverts it.', self);
    });
  withStore(command.command('undo'))
    .description('revert the latest merge of payees')
    .action(async (_: unknown, self: Command) => {
      await runTask(self, 'undoLinkEdit', { subject: 'payee' });
      reportEdit({ subject: 'payee', action: 'undo' }, 'Reverted the merge.', self);
    });
  addExamples(command, [['payees merge "Elm Joinery Ltd" "Elm Joinary"', 'gives both one name and one total']]);
}
