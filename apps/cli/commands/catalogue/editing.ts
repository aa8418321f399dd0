// The subcommands that `bodies` and `people` share.

import type { Command } from 'commander';
import { runTask } from '#apps/cli/archive.ts';
import { addCatalogueOptions, type CatalogueOptions, catalogueOption } from '#apps/cli/catalogue-access.ts';
import { storeOption } from '#apps/cli/options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { print, printJson } from '#apps/cli/terminal.ts';
import { tableText } from '#apps/cli/views/table-view.ts';
import type { NameEdit } from '#catalogue/links/edits/repository.ts';
import type { EditRequest } from '#catalogue/links/edits/requests.ts';
import type { SavedLinkEdit } from '#operations/tasks/links.ts';
import type { InputOf } from '#operations/tasks/registry.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { allowDashedArguments } from './dashed-arguments.ts';

type Options = CatalogueOptions & Pick<EditRequest, 'body' | 'name' | 'organization'>;

export function addEditing(parent: Command, subject: NameEdit['subject']): void {
  const targeting = (name: string, description: string): Command => {
    const command = allowDashedArguments(parent.command(name))
      .description(description)
      .argument(`<${subject}>`, 'id or name');
    return subject === 'person' ? command.option('--body <name>', 'look only in this body') : command;
  };
  const editing = (name: string, description: string): Command => {
    const command = withStore(targeting(name, description));
    return subject === 'body' ? command.option('--organization <name>', 'organisation of the resulting body') : command;
  };
  addCatalogueOptions(targeting('show', `list the documents of a ${subject}, and why each is linked`)).action(
    (typed: string, _: Options, self: Command) => show(subject, typed, self),
  );
  editing('merge', `merge others into this ${subject}`)
    .argument('<others...>', 'ids or names')
    .option('--name <name>', 'name of the result (default: that of the first)')
    .action((first: string, others: string[], _: Options, self: Command) =>
      saveNames({ subject, action: 'merge', targets: [first, ...others] }, self),
    );
  editing('split', `move some spellings or documents to a new ${subject}`)
    .argument('<parts...>', 'spellings, file names or document ids, as listed by show')
    .option('--name <name>', `name of the new ${subject} (default: as printed)`)
    .action((whole: string, parts: string[], _: Options, self: Command) =>
      saveNames({ subject, action: 'split', targets: [whole], parts }, self),
    );
  editing('rename', `set the name of a ${subject}`)
    .argument('<name>', 'the new name')
    .action((target: string, name: string, _: Options, self: Command) =>
      saveNames({ subject, action: 'rename', targets: [target], name }, self),
    );
  withStore(parent.command('undo'))
    .description(`revert the latest edit of a ${subject}`)
    .action(async (_: Options, self: Command) => {
      const last = await runTask(self, 'undoLinkEdit', { subject });
      reportEdit({ subject, action: 'undo' }, `Reverted the ${editNames[last.action] ?? last.action}.`, self);
    });
  if (subject === 'person') addRosterEditing(editing);
}

const editNames: Readonly<Record<string, string>> = {
  'set-office': 'office',
  'end-office': 'end of the office',
  remove: 'removal',
  confirm: 'organisation and its defaults',
  file: 'body of the series',
};

function addRosterEditing(editing: (name: string, description: string) => Command): void {
  const roster = async (wanted: InputOf<'editRoster'>, self: Command): Promise<void> =>
    reportSaved(await runTask(self, 'editRoster', { ...wanted, body: self.opts<Options>().body }), self);
  editing('set-office', 'say that a person held an office')
    .argument('<office>', 'such as chair or treasurer')
    .option('--from <date>', 'first day, such as 2024-03-12 (default: that of the known term, or the first meeting)')
    .option('--to <date>', 'last day (default: until a successor is elected, or the person leaves)')
    .action((person: string, office: string, { from, to }: { from?: string; to?: string }, self: Command) =>
      roster({ action: 'set-office', person, office, from, to }, self),
    );
  editing('end-office', 'end a term of office, or say that it is wrong')
    .argument('<office>', 'as listed by `person`')
    .option('--to <date>', 'last day in the office, such as 2024-03-12')
    .option('--never', 'the person never held the office')
    .action((person: string, office: string, { to, never }: { to?: string; never?: true }, self: Command) => {
      if ((to === undefined) === (never === undefined))
        throw new MinutebookError('bad_args', 'Give either the last day with --to, or --never.');
      return roster({ action: 'end-office', person, office, to: to ?? null }, self);
    });
  editing('remove', 'remove a name that is not a person from all bodies').action(
    (person: string, _: Options, self: Command) => roster({ action: 'remove', person }, self),
  );
}

export const withStore = (command: Command): Command => command.addOption(storeOption()).addOption(catalogueOption());

async function show(subject: NameEdit['subject'], typed: string, self: Command): Promise<void> {
  const found = await runTask(self, 'appearances', { subject, name: typed, body: self.opts<Options>().body });
  const columns = ['document', 'file', 'date', 'organization', 'name', 'reason'] as const;
  if (settingsOf(self).json) printJson(found);
  else
    print(
      `${found.id}\n${tableText(
        columns,
        found.appearances.map((row) => columns.map((column) => row[column])),
      )}`,
    );
}

async function saveNames(wanted: InputOf<'editNames'>, self: Command): Promise<void> {
  const { body, name, organization } = self.opts<Options>();
  reportSaved(await runTask(self, 'editNames', { body, name, organization, ...wanted }), self);
}

function reportSaved(edit: SavedLinkEdit, self: Command): void {
  const message = `Saved the ${editNames[edit.action] ?? edit.action}. \`minutebook ${self.parent?.name()} undo\` reverts it.`;
  reportEdit(edit, message, self);
}

export function reportEdit(edit: SavedLinkEdit, message: string, self: Command): void {
  const { json, quiet } = settingsOf(self);
  if (json) printJson({ subject: edit.subject, action: edit.action });
  else if (!quiet) print(message);
}
