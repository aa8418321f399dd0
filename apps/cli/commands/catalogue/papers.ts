// `minutebook papers`: lists the papers of meetings, and links or unlinks them.

import type { Command } from 'commander';
import { runTask } from '#apps/cli/archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { shownDigits } from '#apps/cli/views/report-view.ts';
import type { ListedLink } from '#catalogue/browse/papers.ts';
import type { PaperRequest } from '#catalogue/links/edits/papers.ts';
import { bodyText } from '#schemas/organization.ts';
import { reportEdit, withStore } from './editing.ts';

export function addPapers(program: Command): void {
  const command = program
    .command('papers')
    .summary('list the agendas, reports and attachments of meetings, and link them')
    .description(
      'Lists which meeting, item or listed attachment each paper belongs to, and corrects that. ' +
        'A document is named by its file name or the start of its id. Edits are kept in the store.',
    );
  addCatalogueOptions(command.command('list', { isDefault: true }))
    .description('list the links, and the papers that have none (the default)')
    .argument('[document]', 'only the links of these minutes or this paper')
    .action(list);
  for (const [action, description] of [
    ['link', 'link a paper to a meeting, an item or a listed attachment'],
    ['unlink', 'take such a link away; this does not release a withheld paper'],
  ] as const)
    withStore(command.command(action))
      .description(description)
      .argument('<paper>', 'file name or id')
      .argument('<target>', 'minutes (march.pdf), an item (march.pdf:4) or an attachment (march.pdf:i4.a1)')
      .action((paper: string, target: string, _: CatalogueOptions, self: Command) =>
        edit({ action, paper, target }, self),
      );
  withStore(command.command('undo'))
    .description('revert the latest link or unlink')
    .action(async (_: CatalogueOptions, self: Command) => {
      const { action } = await runTask(self, 'undoLinkEdit', { subject: 'paper' });
      reportEdit({ subject: 'paper', action: 'undo' }, `Reverted the ${action}.`, self);
    });
  addExamples(command, [
    ['papers', 'lists all papers'],
    ['papers link budget.pdf march.pdf:4', 'says that a report belongs to item 4'],
    ['papers link survey.pdf march.pdf:i2.a1', 'gives a listed attachment its file; corrections facts lists the ids'],
    ['papers unlink newsletter.pdf march.pdf', 'takes a paper away from a meeting'],
  ]);
}

async function list(document: string | undefined, _: CatalogueOptions, self: Command): Promise<void> {
  const { links, unlinked } = await runTask(self, 'paperLinks', { document });
  if (settingsOf(self).json) return printJson({ links, unlinked });
  const meetings = Array.from(Map.groupBy(links, ({ meeting }) => meeting).values(), (own) =>
    [...own.slice(0, 1).map(meetingText), ...own.map(linkText)].join('\n'),
  );
  const others = unlinked.map(({ id, name }) => `  ${named(id, name)}`);
  const rest =
    others.length > 0 ? [[`${counted(others.length, 'paper')} without a meeting`, ...others].join('\n')] : [];
  print([...meetings, ...rest].join('\n\n') || 'No papers were found.');
}

const named = (id: string, name: string): string => `${id.slice(0, shownDigits)}  ${oneLine(name)}`;

const meetingText = ({ meeting, meetingName, date, ...names }: ListedLink): string =>
  [named(meeting, meetingName), oneLine(bodyText(names)), date].filter(Boolean).join(' · ');

function linkText({ paper, paperName, itemNumber, itemTitle, attachmentName, reason }: ListedLink): string {
  const item = itemTitle !== null && `item ${oneLine(itemNumber ?? itemTitle)}`;
  const details = [item, attachmentName !== null && `“${oneLine(attachmentName)}”`, reason];
  return `  ${named(paper, paperName)}\n    ${details.filter(Boolean).join(' · ')}`;
}

async function edit({ action, paper, target }: PaperRequest, self: Command): Promise<void> {
  const saved = await runTask(self, 'editPaperLink', { action, paper, target });
  const done = action === 'link' ? 'Linked' : 'Unlinked';
  reportEdit(saved, `${done} the paper. \`minutebook papers undo\` reverts it.`, self);
}
