// `minutebook case`: a case number into its way through the bodies.

import type { Command } from 'commander';
import { runEdit, runTask } from '#apps/cli/archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { print, printJson } from '#apps/cli/terminal.ts';
import { openMattersText, threadText } from '#apps/cli/views/case-view.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { reportEdit } from './editing.ts';

interface CaseOptions extends CatalogueOptions {
  readonly pending?: boolean;
  readonly organization?: string;
  readonly body?: string;
  readonly link?: readonly string[];
  readonly settle?: string;
  readonly separate?: readonly string[];
  readonly undo?: boolean;
}

export function addCase(program: Command): void {
  const command = program
    .command('case')
    .summary('show the history of a case, or list and settle pending matters')
    .description(
      'Shows every meeting that handled a case, oldest first, with its decisions, referrals and earlier ' +
        'handling. Items belong to a case if they share its number or their text, refer to each other, or take up ' +
        'a postponed or referred matter or an earlier reading under the same title. An item is named by its id, ' +
        'such as 9f2c41d0.i3, or by its file and printed number, such as march.pdf:4.',
    )
    .argument('[number]', 'case number, a prefix of it, or a case id; spaces and letter case are ignored')
    .option('--pending', 'list the postponed and referred matters of which no later mention was found')
    .option('--organization <name>', 'with --pending: only this organisation')
    .option('--body <name>', 'with --pending: only this body')
    .option('--link <items...>', 'say that two items treat the same matter')
    .option('--settle <item>', 'mark a pending matter as settled')
    .option('--separate <items...>', 'move these items of a case to a case of their own')
    .option('--undo', 'revert the latest --link, --settle or --separate');
  addCatalogueOptions(command).action(async (number: string | undefined, options: CaseOptions, self: Command) => {
    const isPending = options.pending;
    const edits = [options.link, options.settle, options.separate, options.undo].filter((edit) => edit !== undefined);
    if (
      edits.length > 0 &&
      (edits.length > 1 || isPending || (number ?? options.body ?? options.organization) !== undefined)
    )
      throw new MinutebookError(
        'bad_args',
        'Give only one of a case number, --pending, --link, --settle, --separate and --undo.',
      );
    if (edits.length > 0) return editMatter(options, self);
    if (isPending && number === undefined) return showOpenMatters(options, self);
    if (number === undefined || isPending || (options.body ?? options.organization) !== undefined)
      throw new MinutebookError(
        'bad_args',
        'Give either a case number, or --pending with an optional --body or --organization.',
      );
    const threads = await runTask(self, 'caseHistories', { number });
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
    ['case --pending --body Byrådet', 'lists what the council postponed or referred and may not have decided'],
    ['case --link march.pdf:4 april.pdf:7', 'links item 4 of one meeting to item 7 of another'],
  ]);
}

async function editMatter({ link, settle, separate, ...options }: CaseOptions, self: Command): Promise<void> {
  if (link && link.length !== 2) throw new MinutebookError('bad_args', 'Give --link exactly two items.');
  if (options.undo) {
    await runEdit(self, 'undoLinkEdit', { subject: 'matter' });
    return reportEdit({ subject: 'matter', action: 'undo' }, 'Reverted the latest edit of a matter.', self);
  }
  const edit = await runEdit(self, 'editMatter', {
    action: link ? 'link' : separate ? 'separate' : 'settle',
    items: [...(link ?? separate ?? [settle ?? ''])],
  });
  reportEdit(
    edit,
    `${link ? 'Linked the items' : separate ? 'Separated the items' : 'Marked the matter as settled'}. \`minutebook case --undo\` reverts it.`,
    self,
  );
}

async function showOpenMatters(options: CaseOptions, self: Command): Promise<void> {
  const { matters } = await runTask(self, 'openMatters', {
    organization: options.organization,
    body: options.body || undefined,
  });
  if (settingsOf(self).json) printJson({ matters });
  else print(openMattersText(matters));
}
