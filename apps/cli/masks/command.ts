// `minutebook masks`: masks names in the whole archive, and decides doubtful matches.

import type { Command } from 'commander';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { ArchiveMaskUpdate } from '#schemas/edits/masks.ts';
import { archiveOf, runTask } from '../archive.ts';
import { addExamples } from '../examples.ts';
import { agrees } from '../intake/question.ts';
import { showLostApprovals } from '../lost-approvals.ts';
import { canAsk } from '../ocr-models.ts';
import { storeOption } from '../options.ts';
import { type Counting, startCounting } from '../progress/counting.ts';
import { settingsOf } from '../settings.ts';
import { counted, notice, oneLine, print, printJson } from '../terminal.ts';
import { tableText } from '../views/table-view.ts';
import { decide, doubtsHint, listDoubts } from './doubts.ts';
import { reportInheritance } from './inheritance.ts';
import { listMarkers } from './markers.ts';

/** A search of fewer files is not announced. */
const minAnnounced = 50;

const publishedCopies =
  'Published copies and search indexes stay as they are until you run publish, push or export again, or update.';

export function addMasks(program: Command): void {
  const command = program
    .command('masks')
    .summary('mask a person in the whole archive')
    .description(
      'Masks names in all public output, later imports included, and decides the doubtful matches of any mask. See docs/publishing.md#masks.',
    )
    .addOption(storeOption())
    .option('--author <name>', 'name to save changes under (default: your user name)');
  command
    .command('list')
    .description('list the masks of the whole archive')
    .action(() => list(command));
  command
    .command('add <name...>')
    .description('mask each name in every document, now and later')
    .action((names: string[]) => update(command, names, 'addMask', addedText));
  command
    .command('apply')
    .description('finish masks that were interrupted')
    .action(async () => {
      const names = (await runTask(command, 'masks', {})).flatMap((mask) => (mask.applied ? [] : mask.quote));
      await update(command, names, 'addMask', addedText);
    });
  command
    .command('remove <name...>')
    .description('remove archive masks, by name or id; a terminal asks first')
    .action(async (names: string[]) =>
      update(command, await confirmed(command, names), 'removeMask', () => 'is no longer masked.'),
    );
  command
    .command('doubts [id]')
    .description('list the doubtful matches in one document, or in all')
    .action((id: string | undefined) => listDoubts(id, command));
  command
    .command('markers [id]')
    .description('list the words that were read through a marker, which may be highlighter or redaction')
    .action((id: string | undefined) => listMarkers(id, command));
  command
    .command('accept <id> <place...>')
    .description('mask doubtful matches, or words under a marker')
    .action((id: string, places: string[]) => decide('accept', id, places, command));
  command
    .command('reject <id> <place...>')
    .description('leave doubtful matches public, because they mean someone else, or release words under a marker')
    .action((id: string, places: string[]) => decide('reject', id, places, command));
  addExamples(command, [
    ['masks add "Alma Quill"', 'hides the name in every document'],
    ['masks doubts', 'shows the places that may name someone else'],
    ['masks reject 47fd6b 812', 'says that one of those places names someone else'],
  ]);
}

async function list(command: Command): Promise<void> {
  const masks = await runTask(command, 'masks', {});
  if (settingsOf(command).json) return printJson(masks);
  if (masks.length === 0) return print('No name is masked in the whole archive.');
  const rows = masks.map(({ id, quote, author, time, applied }) => [
    id,
    quote,
    author,
    time.slice(0, 10),
    applied ? 'applied' : 'unfinished',
  ]);
  print(tableText(['id', 'name', 'author', 'date', 'status'], rows));
}

/** The names whose masks the user of a terminal still wants to remove, after seeing what follows. */
async function confirmed(command: Command, names: readonly string[]): Promise<readonly string[]> {
  if (!canAsk(settingsOf(command))) return names;
  const chosen: string[] = [];
  for (const name of names) {
    const { mask, meetings } = await runTask(command, 'maskRemoval', { name });
    notice(`${oneLine(mask.quote)} is hidden in ${counted(meetings.length, 'meeting')}.`);
    for (const { name: file, date, losesApproval } of meetings)
      if (losesApproval) notice(`  The approval of ${oneLine(file)}${date ? ` (${date})` : ''} will lapse.`);
    if (await agrees('Let the public see the name?')) chosen.push(name);
  }
  return chosen;
}

function addedText({ documents }: ArchiveMaskUpdate): string {
  const places = documents.reduce((sum, each) => sum + each.places, 0);
  const doubts = documents.reduce((sum, each) => sum + each.doubts, 0);
  const meetings = documents.filter((each) => each.places > 0).length;
  return `is masked in ${counted(places, 'place')} of ${counted(meetings, 'meeting')}, and in later imports. ${doubtsHint(doubts)}`;
}

async function update(
  command: Command,
  names: readonly string[],
  change: 'addMask' | 'removeMask',
  describe: (update: ArchiveMaskUpdate) => string,
): Promise<void> {
  await using archive = await archiveOf(command);
  const { author } = command.opts();
  const settings = settingsOf(command);
  let counting: Counting | undefined;
  const onStart = (files: number): Counting['add'] => {
    if (!settings.quiet && !settings.json && files >= minAnnounced) notice(`Searching ${counted(files, 'file')} …`);
    counting = startCounting(files, settings, undefined, undefined, 'file');
    return counting.add;
  };
  const updates: ArchiveMaskUpdate[] = await Array.fromAsync(names, (name) =>
    archive.run(change, { name, author }, { onStart }).finally(() => counting?.end()),
  );
  if (change === 'addMask') await reportInheritance(archive);
  for (const each of updates) showLostApprovals(each.lostApprovals);
  const failed = updates.flatMap((each) => each.failed);
  const lines = updates.map((each) => `${oneLine(each.mask.quote)} ${describe(each)}`.trim());
  if (settings.json) printJson(updates);
  else if (failed.length === 0) print(lines.length > 0 ? [...lines, publishedCopies].join('\n') : 'Nothing to do.');
  if (failed.length > 0)
    throw new MinutebookError(
      'conflict',
      `Some files keep their old record. Repair or remove them, and repeat the command. ${failed.map(({ id, message }) => `${id}: ${message}`).join(' ')}`,
    );
}
