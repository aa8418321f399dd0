// `minutebook papers`: lists the papers of meetings, and links or unlinks them.
import type { Command } from 'commander';
import { type ListedLink, listPaperLinks, listUnlinkedPapers } from '../../../../catalogue/browse/papers.ts';
import { type PaperRequest, paperEditFor } from '../../../../catalogue/links/edits/papers.ts';
import { appendEdit } from '../../../../catalogue/links/edits/repository.ts';
import { undoEdit } from '../../../../catalogue/links/edits/undo.ts';
import { findDocumentNamed, findTarget } from '../../../../catalogue/lookup.ts';
import { openStore } from '../../../../pipeline/store/objects/address.ts';
import { addCatalogueOptions, type CatalogueOptions, withCatalogue } from '../../catalogue-access.ts';
import { addExamples } from '../../examples.ts';
import { settingsOf } from '../../settings.ts';
import { counted, oneLine, print, printJson } from '../../terminal.ts';
import { shownDigits } from '../../views/report-view.ts';
import { finish, withStore } from './editing.ts';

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
    .action(async (options: CatalogueOptions, self: Command) => {
      const { action } = await undoEdit(await openStore(options.store, { create: false }), 'paper');
      await finish({ subject: 'paper', action: 'undo' }, `Reverted the ${action}.`, self);
    });
  addExamples(command, [
    ['papers', 'lists all papers'],
    ['papers link budget.pdf march.pdf:4', 'says that a report belongs to item 4'],
    ['papers link survey.pdf march.pdf:i2.a1', 'gives a listed attachment its file; corrections facts lists the ids'],
    ['papers unlink newsletter.pdf march.pdf', 'takes a paper away from a meeting'],
  ]);
}

async function list(typed: string | undefined, options: CatalogueOptions, self: Command): Promise<void> {
  const { links, unlinked } = await withCatalogue(options, self, (db) => {
    const id = typed === undefined ? null : findDocumentNamed(db, typed);
    return {
      links: listPaperLinks(db, id),
      unlinked: listUnlinkedPapers(db).filter((each) => each.id === (id ?? each.id)),
    };
  });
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

const meetingText = ({ meeting, meetingName, body, date }: ListedLink): string =>
  [named(meeting, meetingName), body && oneLine(body), date].filter(Boolean).join(' · ');

function linkText({ paper, paperName, itemNumber, itemTitle, attachmentName, reason }: ListedLink): string {
  const item = itemTitle !== null && `item ${oneLine(itemNumber ?? itemTitle)}`;
  const details = [item, attachmentName !== null && `“${oneLine(attachmentName)}”`, reason];
  return `  ${named(paper, paperName)}\n    ${details.filter(Boolean).join(' · ')}`;
}

async function edit({ action, paper, target }: PaperRequest, self: Command): Promise<void> {
  const options = { ...self.opts<CatalogueOptions>(), update: true };
  const saved = await withCatalogue(options, self, (db) =>
    paperEditFor(db, { action, paper: findDocumentNamed(db, paper), target: findTarget(db, target) }),
  );
  await appendEdit(await openStore(options.store, { create: false }), saved);
  const done = action === 'link' ? 'Linked' : 'Unlinked';
  await finish(saved, `${done} the paper. \`minutebook papers undo\` reverts it.`, self);
}
