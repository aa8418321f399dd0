// `minutebook sources`: lists, adds, removes and resumes the sources and outputs that `update` repeats.
import { createReadStream } from 'node:fs';
import type { Command } from 'commander';
import pc from 'picocolors';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isSource, type ShownPlace, withMeetings } from '#schemas/updates.ts';
import { archiveOf, runTask } from '../archive.ts';
import { addExamples } from '../examples.ts';
import { newFilesText } from '../intake/publication-answer.ts';
import { storeOption } from '../options.ts';
import { settingsOf } from '../settings.ts';
import { counted, oneLine, print, printJson } from '../terminal.ts';
import { showTaskWarnings } from '../warnings.ts';
import { countText, pausedText, problemLines } from './view.ts';

export function addSources(program: Command): void {
  const command = program
    .command('sources')
    .summary('list, add or remove what `update` imports, publishes and pushes')
    .description(
      'Lists the folders, buckets and addresses that were imported, and the websites and indices that were written, each with its last result. ' +
        'Those that fail or have fallen silent come first. ' +
        'To add one or change its options or its answer, run `import`, `publish` or `push`.',
    )
    .addOption(storeOption())
    .action(async () => {
      await using archive = await archiveOf(command);
      const result = await archive.run('listPlaces', {});
      // The list is needed also when the catalogue cannot be made.
      const found = await archive.run('sourceMeetings', {}).catch((error: unknown) => {
        if (!(error instanceof MinutebookError)) throw error;
      });
      const places = withMeetings(result.places, found?.meetings ?? []);
      show(command, { ...result, places }, listText(places) || 'This store remembers no source, website or index.');
    });
  const add = command
    .command('add')
    .description('Remembers the sources of a sheet, which the next update imports.')
    .argument(
      '<sheet>',
      'CSV or XLSX with the column address, and optionally organization, answer, from and permission',
    )
    .action(async (name: string) => {
      const { sheetBytes } = await import('#pipeline/stages/edits/metadata/sheet.ts');
      const bytes = await sheetBytes({ name, open: () => createReadStream(name) });
      await using archive = await archiveOf(add, { create: 'later' });
      const result = await archive.run('addSources', { name, bytes, allowPrivateAddresses: true });
      showTaskWarnings(result.warnings, settingsOf(add));
      const lines = result.added.map(
        ({ place, answer }) => `${oneLine(place, 300)}: ${newFilesText[answer ?? 'none']}`,
      );
      const total = `${counted(lines.length, 'source')} added. To import, run \`minutebook update\`.`;
      show(add, result, [...lines, total].join('\n'));
    });
  const named = 'id, path or address, as the list shows it';
  const remove = command
    .command('remove')
    .description('Forgets a source or an output. Its documents, website or index stay as they are.')
    .argument('<source>', named)
    .action(async (name: string) => {
      const result = await runTask(remove, 'removePlace', { name });
      show(remove, result, `Updates no longer include ${oneLine(result.place, 300)}.`);
    });
  const dismiss = command
    .command('dismiss')
    .description('Hides the present problems of a source or an output, so that they no longer fail updates.')
    .argument('<source>', named)
    .action(async (name: string) => {
      const result = await runTask(dismiss, 'dismissProblems', { name });
      show(dismiss, result, `The problems of ${oneLine(result.place, 300)} are dismissed.`);
    });
  const keep = command
    .command('keep')
    .description('Keeps the files of a web address public, even if their publisher takes them down.')
    .argument('<source>', named)
    .option('--undo', 'let the next update withdraw them')
    .action(async (name: string, { undo }: { undo?: true }) => {
      const result = await runTask(keep, 'keepPublic', { name, keepsPublic: !undo });
      show(
        keep,
        result,
        `Files that are taken down at ${oneLine(result.place, 300)} ${undo ? 'leave public output' : 'stay public'}.`,
      );
    });
  const resume = command
    .command('resume')
    .description('Lets a store that was moved or copied use its sources and outputs again. Check the list first.')
    .argument('[source]', `${named} (default: all)`)
    .action(async (name: string | undefined) => {
      const result = await runTask(resume, 'resumePlaces', { name });
      show(resume, result, listText(result.resumed) || 'Nothing is paused.');
    });
  addExamples(command, [['sources', 'lists the sources and outputs of ./minutes-store']]);
  addExamples(add, [['sources add councils.xlsx', 'follows all councils of the sheet']]);
  addExamples(remove, [['sources remove preview/', 'stops publishing to that folder']]);
  addExamples(dismiss, [['sources dismiss minutes/', 'hides the failed and vanished files of that folder']]);
  addExamples(keep, [['sources keep https://example.org/minutes', 'keeps old minutes that the site deletes']]);
  addExamples(resume, [['sources resume', 'resumes all, after the store has moved']]);
}

const show = (command: Command, result: object, text: string): void =>
  settingsOf(command).json ? printJson(result) : print(text);

function listText(places: readonly ShownPlace[]): string {
  const groups = Map.groupBy(places, (place) => (isSource(place) ? 'Sources' : 'Outputs'));
  return Array.from(
    [...groups].sort(([title]) => (title === 'Sources' ? -1 : 1)),
    ([title, own]) => [pc.bold(title), ...own.flatMap(linesOf)].join('\n'),
  ).join('\n\n');
}

function linesOf(shown: ShownPlace): string[] {
  const { id, kind, place, answer, waitsFor, options, keepsPublic, paused, last, latestMeeting, isSilent } = shown;
  const excluded = [options.exclude ?? [], options.excludeBodies ?? []].flat();
  const notes = [
    isSource({ kind }) && typeof options.organization === 'string' && `${oneLine(options.organization, 300)}.`,
    isSource({ kind }) && newFilesText[waitsFor ? 'needs-approval' : (answer ?? 'none')],
    waitsFor && 'That ends when `minutebook publication --body` opens the restricted body again.',
    kind === 'subfolder' && 'That ends if you remove this subfolder from the list.',
    keepsPublic && 'Files that are taken down stay public.',
    typeof options.from === 'string' && `Meetings from ${options.from}.`,
    excluded.length > 0 && `Without ${oneLine(excluded.join(', '), 300)}.`,
    options.onlyMinutes && 'Only minutes.',
    options.papers && 'Also agendas and attachments.',
    options.withPermission && "With the owner's permission, so robots.txt forbids nothing.",
    typeof options.model === 'string' && `${oneLine(options.model)} reads them.`,
    options.unreviewed && 'It also gets documents that are not approved.',
    options.all && 'It also gets closed business.',
    last && `${new Date(last.time).toLocaleString('sv').slice(0, -3)}: ${countText(kind, last.count, last.replaced)}.`,
    latestMeeting && `Latest meeting: ${latestMeeting}.`,
    isSilent && pc.yellow('That is unusually long ago. Check whether the minutes have moved.'),
    paused && pc.yellow(`It is ${pausedText}. \`minutebook sources resume\` ends that.`),
  ].filter(Boolean);
  const problems = problemLines(last?.problems.filter(({ dismissed }) => !dismissed) ?? []);
  return [`${pc.dim(id)}  ${oneLine(place, 300)}`, ...(notes.length > 0 ? [`  ${notes.join(' ')}`] : []), ...problems];
}
