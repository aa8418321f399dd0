// The subcommands that `bodies` and `people` share.
import type { DatabaseSync } from 'node:sqlite';
import type { Command } from 'commander';
import { appendEdit, type NameEdit, type NewEdit } from '../../../../catalogue/links/edits/repository.ts';
import { type EditRequest, editFor } from '../../../../catalogue/links/edits/requests.ts';
import { type RosterRequest, rosterEditFor } from '../../../../catalogue/links/edits/roster-requests.ts';
import { findSubject, inBody, listSubjects } from '../../../../catalogue/links/edits/subjects.ts';
import { latestEdit, undoEdit } from '../../../../catalogue/links/edits/undo.ts';
import { MinutebookError } from '../../../../pipeline/errors.ts';
import { openStore } from '../../../../pipeline/store/objects/address.ts';
import {
  addCatalogueOptions,
  type CatalogueOptions,
  catalogueOption,
  update,
  withCatalogue,
} from '../../catalogue-access.ts';
import { storeOption } from '../../options.ts';
import { settingsOf } from '../../settings.ts';
import { print, printJson } from '../../terminal.ts';
import { tableText } from '../../views/table-view.ts';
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
      request({ subject, action: 'merge', targets: [first, ...others] }, self),
    );
  editing('split', `move some spellings or documents to a new ${subject}`)
    .argument('<parts...>', 'spellings, file names or document ids, as listed by show')
    .option('--name <name>', `name of the new ${subject} (default: as printed)`)
    .action((whole: string, parts: string[], _: Options, self: Command) =>
      request({ subject, action: 'split', targets: [whole], parts }, self),
    );
  editing('rename', `set the name of a ${subject}`)
    .argument('<name>', 'the new name')
    .action((target: string, name: string, _: Options, self: Command) =>
      request({ subject, action: 'rename', targets: [target], name }, self),
    );
  withStore(parent.command('undo'))
    .description(`revert the latest edit of a ${subject}`)
    .action(async (options: Options, self: Command) => {
      const store = await openStore(options.store, { create: false });
      const latest = await latestEdit(store, subject, subject === 'person' ? 'roster' : 'organization');
      const last = await undoEdit(store, latest?.subject ?? subject);
      await finish({ subject, action: 'undo' }, `Reverted the ${editNames[last.action] ?? last.action}.`, self);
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
  const roster = (wanted: RosterRequest, self: Command): Promise<void> =>
    save((db) => rosterEditFor(db, { ...self.opts<Options>(), ...wanted }), self);
  editing('set-office', 'say that a person held an office')
    .argument('<office>', 'such as chair or treasurer')
    .option('--from <date>', 'first day, such as 2024-03-12 (default: that of the known term, or the first meeting)')
    .option('--to <date>', 'last day (default: until a successor is elected, or the person leaves)')
    .action((person: string, office: string, _: Options, self: Command) =>
      roster({ action: 'set-office', person, office }, self),
    );
  editing('end-office', 'end a term of office, or say that it is wrong')
    .argument('<office>', 'as listed by `person`')
    .option('--to <date>', 'last day in the office, such as 2024-03-12')
    .option('--never', 'the person never held the office')
    .action((person: string, office: string, { to, never }: { to?: string; never?: true }, self: Command) => {
      if ((to === undefined) === (never === undefined))
        throw new MinutebookError('bad_args', 'Give either the last day with --to, or --never.');
      return roster({ action: 'end-office', person, office }, self);
    });
  editing('remove', 'remove a name that is not a person from all bodies').action(
    (person: string, _: Options, self: Command) => roster({ action: 'remove', person }, self),
  );
}

export const withStore = (command: Command): Command => command.addOption(storeOption()).addOption(catalogueOption());

async function show(subject: NameEdit['subject'], typed: string, self: Command): Promise<void> {
  const options = self.opts<Options>();
  const found = await withCatalogue(options, self, (db) =>
    findSubject(db, inBody(db, listSubjects(db, subject), options.body), subject, typed),
  );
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

const request = (wanted: EditRequest, self: Command): Promise<void> =>
  save((db) => editFor(db, { ...self.opts<Options>(), ...wanted }), self);

async function save(editOf: (db: DatabaseSync) => NewEdit, self: Command): Promise<void> {
  const options = { ...self.opts<Options>(), update: true };
  const edit = await withCatalogue(options, self, editOf);
  await appendEdit(await openStore(options.store, { create: false }), edit);
  await finish(
    edit,
    `Saved the ${editNames[edit.action] ?? edit.action}. \`minutebook ${self.parent?.name()} undo\` reverts it.`,
    self,
  );
}

export async function finish(edit: Pick<NewEdit, 'subject' | 'action'>, message: string, self: Command): Promise<void> {
  // An edit changes no document, so the store need not be listed again.
  await update(self.opts<Options>(), self, { only: [] });
  const { json, quiet } = settingsOf(self);
  if (json) printJson({ subject: edit.subject, action: edit.action });
  else if (!quiet) print(message);
}
