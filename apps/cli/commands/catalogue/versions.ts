// `minutebook versions`: lists the versions of a meeting, and changes that list.
import type { Command } from 'commander';
import pc from 'picocolors';
import { runEdit, runTask } from '#apps/cli/archive.ts';
import { addCatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { confirm } from '#apps/cli/confirm.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { lostItemsText } from '#apps/cli/intake/replacements.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { lostCorrectionText } from '#apps/cli/views/news-view.ts';
import { shownDigits } from '#apps/cli/views/report-view.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { MeetingVersions, VersionRequest } from '#schemas/versions.ts';
import { withStore } from './editing.ts';

const yesOption = ['--yes', 'join meetings with different business without asking'] as const;

export function addVersions(program: Command): void {
  const command = program
    .command('versions')
    .summary('list the versions of a meeting, and choose the one that counts')
    .description(
      'Only the last version of a meeting is counted, searched and published. Changes are kept in the store.',
    );
  addCatalogueOptions(command.command('list <id>', { isDefault: true }))
    .description('list the versions, and the corrections that did not carry over (the default)')
    .action(async (id: string, _: object, self: Command) => show(await runTask(self, 'versions', { id }), self));
  withStore(command.command('order <id...>'))
    .description('put documents at the end of one list, so that the last of them counts')
    .option(...yesOption)
    .action((ids: string[], _: object, self: Command) => join('order', ids, self));
  withStore(command.command('join <id> <other>'))
    .description('make two meetings one, or undo take-out')
    .option(...yesOption)
    .action(async (id: string, other: string, _: object, self: Command) => {
      await join('join', [id, other], self);
      if (!settingsOf(self).json)
        print(`Only the last is counted and published now. Undo: minutebook versions take-out ${oneLine(id)}`);
    });
  withStore(command.command('take-out <id>'))
    .description('make a version a meeting of its own')
    .action((id: string, _: object, self: Command) => edit({ action: 'take-out', id }, self));
  withStore(command.command('dismiss <id> [key...]'))
    .description('stop naming these lost corrections of a meeting, or all')
    .action((id: string, keys: string[], _: object, self: Command) =>
      edit({ action: 'dismiss', id, ...(keys.length > 0 && { keys }) }, self),
    );
  addExamples(command, [
    ['versions 5d41402abc', 'lists the versions of that meeting'],
    ['versions order 5d41402abc', 'lets that version count'],
    ['versions order 5d41402abc 7d793037a0', 'says that the second document replaces the first'],
    ['versions take-out 7d793037a0', 'says that it is another meeting'],
  ]);
}

const edit = async (request: VersionRequest, command: Command): Promise<void> =>
  show(await runEdit(command, 'editVersions', request), command);

async function join(action: 'order' | 'join', ids: string[], command: Command): Promise<void> {
  await edit({ action, ids, confirmed: command.opts<{ yes?: true }>().yes }, command).catch(async (error: unknown) => {
    const mayAsk = process.stdin.isTTY && error instanceof MinutebookError && error.code === 'conflict';
    if (
      !mayAsk ||
      !(await confirm(oneLine(error.message, 400), 'Join them, so that only one is counted and published?'))
    )
      throw error;
    await edit({ action, ids, confirmed: true }, command);
  });
}

function show(result: MeetingVersions, command: Command): void {
  if (settingsOf(command).json) printJson(result);
  else print(versionsText(result));
}

function versionsText(list: MeetingVersions): string {
  const { versions, isUnordered, isTakenDown, apart, lostItems, lostCorrections } = list;
  const short = (id = ''): string => id.slice(0, shownDigits);
  const last = short(versions.at(-1)?.id);
  const lines = versions.map(({ id, path, arrived, items }) =>
    [
      short(id),
      isUnordered ? pc.yellow('waits   ') : short(id) === last ? pc.green('counts  ') : 'replaced',
      arrived?.slice(0, 10),
      oneLine(path),
      pc.dim(counted(items, 'item')),
    ]
      .filter(Boolean)
      .join('  '),
  );
  if (isUnordered)
    lines.push('Nothing tells which is the last, so none is public. Choose: minutebook versions order ID');
  if (isTakenDown)
    lines.push(
      `Its publisher no longer shows it, so it is not public. Approve it: minutebook corrections clear ${last}`,
    );
  for (const { id, path } of apart)
    lines.push(
      `It was said to be another meeting than ${oneLine(path)}. Undo: minutebook versions join ${last} ${short(id)}`,
    );
  if (lostItems)
    lines.push(
      `The last version ${lostItemsText(lostItems)}`,
      `  Keep it: minutebook versions order ${last}`,
      `  Go back: minutebook versions order ${short(versions.at(-2)?.id)}`,
    );
  if (lostCorrections.length > 0)
    lines.push(
      `${counted(lostCorrections.length, 'correction')} did not carry over. Redo each, or run \`minutebook versions dismiss ${last} [KEY]\`.`,
      ...lostCorrections.map((each) => `  ${each.key}  ${lostCorrectionText(each)}`),
    );
  return lines.join('\n');
}
