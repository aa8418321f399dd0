// `minutebook check-up`: says what was understood of the archive, and settles or dismisses its doubts.

import type { Command } from 'commander';
import type { Undo } from '#catalogue/check-up/schema.ts';
import type { Settlement } from '#catalogue/check-up/settlement.ts';
import type { InputOf } from '#operations/tasks/registry.ts';
import { runEdit, runTask } from '../archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '../catalogue-access.ts';
import { addExamples } from '../examples.ts';
import { settingsOf } from '../settings.ts';
import { counted, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';
import { checkUpText } from './view.ts';

export function addCheckUp(program: Command): void {
  const command = program
    .command('check-up')
    .summary('show what was understood of the archive, and settle doubts')
    .description(
      'Counts the organisations, bodies, meetings and members of a store, and lists the doubts with the widest ' +
        'effect. Each comes with a command that settles it for the whole archive.',
    );
  addCatalogueOptions(command)
    .option('--all', 'list every doubt, also the dismissed ones')
    .option('--organization <name>', 'only this municipality, company or association')
    .action(async (options: CatalogueOptions & { all?: true; organization?: string }) => {
      const checkUp = await runTask(command, 'checkUp', { all: options.all, organization: options.organization });
      if (settingsOf(command).json) printJson(checkUp);
      else print(checkUpText(checkUp, options, options.all));
    });
  command
    .command('settle <id> [answer]')
    .description('merge, confirm, or give the name or date that a doubt asks for; "yes" says that one file is a copy')
    .option('--document <id>', 'which of two files gets the date (default: the first)')
    .option('--author <name>', 'name to save a correction under (default: your user name)')
    .action((id: string, answer: string | undefined, { author, document }: { author?: string; document?: string }) =>
      settle({ id, answer, author, document }, command),
    );
  command
    .command('dismiss <id>')
    .description('change nothing, and stop listing a doubt')
    .option('--similar', 'also dismiss the similar doubts that are listed under it')
    .option('--all-wordings', 'with the id of a doubt about wording, dismiss all such doubts')
    .action(async (id: string, { similar, allWordings }: { similar?: true; allWordings?: true }) => {
      const { dismissed } = await runTask(command, 'dismissDoubt', { id, similar, allWordings });
      report({ dismissed }, 'Dismissed. `minutebook check-up --all` still lists it.', command);
    });
  command
    .command('undo-dismiss <id...>')
    .description('list dismissed doubts again')
    .action(async (ids: string[]) => {
      await runTask(command, 'undoAnswer', { dismissed: ids });
      report({ listed: ids }, 'Listed again.', command);
    });
  command
    .command('undo-copy')
    .description('take back the latest answer that one file is a copy')
    .action(async () => {
      report(await runEdit(command, 'undoLinkEdit', { subject: 'copy' }), 'Both files count again.', command);
    });
  addExamples(command, [
    ['check-up', 'checks ./minutes-store'],
    ['check-up settle 5d41402abc "Elm Park Trust"', 'answers a doubt about a name'],
    ['check-up dismiss 7d793037a0', 'says that two similar names are two people'],
  ]);
}

async function settle(input: InputOf<'settleDoubt'>, command: Command): Promise<void> {
  const settlement = await runEdit(command, 'settleDoubt', input);
  report({ settled: input.id }, ['Settled. To revert it:', ...undoCommands(settlement)].join('\n    '), command);
}

function undoCommands({ edits, kind, undo: saved }: Settlement & { readonly undo: Undo }): string[] {
  if (kind) return [`minutebook metadata --id ${kind.file.slice(0, shownDigits)} --unset documentKind`];
  if (edits[0]?.subject === 'copy') return ['minutebook check-up undo-copy'];
  const undo = `minutebook ${{ body: 'bodies', person: 'people', payee: 'payees' }[edits[0]?.subject ?? 'person']} undo`;
  if (edits.length > 0)
    return [edits.length > 1 ? `${undo} (${counted(edits.length, 'time')}, once for each body)` : undo];
  return (saved.values ?? []).map(({ id, field }) =>
    field === undefined
      ? `minutebook corrections undo ${id.slice(0, shownDigits)}`
      : `minutebook metadata --id ${id.slice(0, shownDigits)} --unset date`,
  );
}

function report(result: object, message: string, command: Command): void {
  const { json, quiet } = settingsOf(command);
  if (json) printJson(result);
  else if (!quiet) print(message);
}
