// `minutebook sources`: lists, removes and resumes the sources and outputs that `update` repeats.
import type { Command } from 'commander';
import pc from 'picocolors';
import { isSource, type ListedPlace } from '../../../schemas/updates.ts';
import { runTask } from '../archive.ts';
import { addExamples } from '../examples.ts';
import { newFilesText } from '../intake/publication-answer.ts';
import { storeOption } from '../options.ts';
import { settingsOf } from '../settings.ts';
import { oneLine, print, printJson } from '../terminal.ts';
import { countText, pausedText, problemLines } from './view.ts';

export function addSources(program: Command): void {
  const command = program
    .command('sources')
    .summary('list or remove what `update` imports, publishes and pushes')
    .description(
      'Lists the folders, buckets and addresses that were imported, and the websites and indices that were written, each with its last result. ' +
        'To add one or change its options or its answer, run `import`, `publish` or `push`.',
    )
    .addOption(storeOption())
    .action(async () => {
      const result = await runTask(command, 'listPlaces', {});
      show(command, result, listText(result.places) || 'This store remembers no source, website or index.');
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
  addExamples(remove, [['sources remove preview/', 'stops publishing to that folder']]);
  addExamples(dismiss, [['sources dismiss minutes/', 'hides the failed and vanished files of that folder']]);
  addExamples(keep, [['sources keep https://example.org/minutes', 'keeps old minutes that the site deletes']]);
  addExamples(resume, [['sources resume', 'resumes all, after the store has moved']]);
}

const show = (command: Command, result: object, text: string): void =>
  settingsOf(command).json ? printJson(result) : print(text);

function listText(places: readonly ListedPlace[]): string {
  const groups = Map.groupBy(places, (place) => (isSource(place) ? 'Sources' : 'Outputs'));
  return Array.from(groups, ([title, own]) => [pc.bold(title), ...own.flatMap(linesOf)].join('\n')).join('\n\n');
}

function linesOf({ id, kind, place, answer, waitsFor, options, keepsPublic, paused, last }: ListedPlace): string[] {
  const excluded = [options.exclude ?? [], options.excludeBodies ?? []].flat();
  const notes = [
    isSource({ kind }) && newFilesText[waitsFor ? 'needs-approval' : (answer ?? 'none')],
    waitsFor && 'That ends when `minutebook publication --body` opens the restricted body again.',
    kind === 'subfolder' && 'That ends if you remove this subfolder from the list.',
    keepsPublic && 'Files that are taken down stay public.',
    typeof options.from === 'string' && `Meetings from ${options.from}.`,
    excluded.length > 0 && `Without ${oneLine(excluded.join(', '), 300)}.`,
    options.onlyMinutes && 'Only minutes.',
    options.papers && 'Also agendas and attachments.',
    typeof options.model === 'string' && `${oneLine(options.model)} reads them.`,
    options.unreviewed && 'It also gets documents that are not approved.',
    options.all && 'It also gets closed business.',
    last && `${new Date(last.time).toLocaleString('sv').slice(0, -3)}: ${countText(kind, last.count, last.replaced)}.`,
    paused && pc.yellow(`It is ${pausedText}. \`minutebook sources resume\` ends that.`),
  ].filter(Boolean);
  const problems = problemLines(last?.problems.filter(({ dismissed }) => !dismissed) ?? []);
  return [`${pc.dim(id)}  ${oneLine(place, 300)}`, ...(notes.length > 0 ? [`  ${notes.join(' ')}`] : []), ...problems];
}
