// `minutebook corrections look-alikes`: lists the other places that a correction fits, corrects them, and undoes that.

import type { Command } from 'commander';
import type { Archive } from '#operations/archive/archive.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { BatchResult, LookAlike } from '#schemas/edits/look-alikes.ts';
import { archiveOf, runTask } from '../archive.ts';
import { settingsOf } from '../settings.ts';
import { counted, notice, oneLine, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';
import { valuesText } from './fact-view.ts';

interface Options {
  readonly apply?: true;
  readonly tick?: string[];
  readonly untick?: string[];
}

export function addLookAlikes(command: Command): void {
  command
    .command('look-alikes [id] [number]')
    .description(
      "list the other places that a document's latest or numbered correction fits; without an id, those that any correction fits",
    )
    .option('--apply', 'correct the ticked places')
    .option('--tick <place...>', 'also tick these places, or "all"')
    .option('--untick <place...>', 'leave these places as they are, or "all"')
    .action((id: string | undefined, number: string | undefined, options: Options) =>
      offer(id, number, options, command),
    );
  command
    .command('undo-look-alikes [batch]')
    .description('undo all corrections that were made from one list of look-alikes (default: the latest)')
    .action((batch: string | undefined) => undo(batch, command));
}

/** Follows a saved correction. It builds no catalogue, which could take minutes, and never fails. */
export async function mentionLookAlikes(archive: Archive, document: string, number: number): Promise<void> {
  const found = await archive.run('countLookAlikes', { document, number }).catch(() => null);
  const list = `minutebook corrections look-alikes ${document.slice(0, shownDigits)}`;
  if (found === null) print(`To find the same mistake elsewhere: ${list}`);
  else if (found > 0) print(`This may also fit ${counted(found, 'other place')}: ${list}`);
}

async function offer(
  id: string | undefined,
  number: string | undefined,
  options: Options,
  command: Command,
): Promise<void> {
  const { apply, tick = [], untick = [] } = options;
  await using archive = await archiveOf(command);
  const state = id === undefined ? undefined : await archive.run('corrections', { id });
  const source = state && { document: state.id, number: Number(number ?? state.undoable) };
  if (state && !state.corrections.some((entry) => entry.number === source?.number))
    throw new MinutebookError(
      'bad_args',
      'The document has no such correction. Correct one fact first; `minutebook corrections list ID` shows the numbers.',
    );
  const found = await archive.run('lookAlikes', { source });
  const { lookAlikes } = found;
  const unknown = [...tick, ...untick].find((name) => name !== 'all' && !lookAlikes.some((each) => each.id === name));
  if (unknown !== undefined)
    throw new MinutebookError('bad_args', `No look-alike has the id "${oneLine(unknown)}". List them again.`);
  const isTicked = (each: LookAlike): boolean =>
    tick.includes(each.id) ||
    ((each.sure || tick.includes('all')) && !untick.includes(each.id) && !untick.includes('all'));
  const ticked = lookAlikes.filter(isTicked);
  if (apply) {
    const declined = lookAlikes.filter((each) => each.sure && !isTicked(each)).map((each) => each.id);
    const result = await archive.run('applyLookAlikes', {
      batch: { source: found.source },
      lookAlikes: ticked,
      declined,
      author: command.opts().author,
    });
    tellBatch(result);
    const undoing =
      result.places > 0 ? ` To take it back: minutebook corrections undo-look-alikes ${result.batch}` : '';
    return report(result, `Corrected ${counted(result.places, 'place')}.${undoing}`, command);
  }
  if (settingsOf(command).json) return printJson(found);
  if (lookAlikes.length === 0) return print('No other place is read the same way.');
  for (const each of lookAlikes) print(`[${isTicked(each) ? 'x' : ' '}] ${lookAlikeText(each)}`);
  print(`Add --apply to correct ${counted(ticked.length, 'ticked place')}. --tick and --untick change the choice.`);
}

function lookAlikeText({ id, date, name, title, subject, op, role, text, values }: LookAlike): string {
  const readers = { model: 'model', tagger: 'offline reader' };
  const action = op === 'model' || op === 'tagger' ? `follow the ${readers[op]} on` : op;
  const heading = [id, date, oneLine(name), title && oneLine(title, 60)].filter(Boolean).join('  ');
  const about = subject && subject !== title ? `\n    about “${oneLine(subject, 300)}”` : '';
  return `${heading}${about}\n    ${action} ${role} “${oneLine(text, 300)}” ${valuesText(values)}`.trimEnd();
}

async function undo(batch: string | undefined, command: Command): Promise<void> {
  const result = await runTask(command, 'undoBatch', { batch, author: command.opts().author });
  tellBatch(result);
  report(result, `Undone in ${counted(result.places, 'place')}.`, command);
}

export function tellBatch(result: BatchResult): void {
  for (const { document, message } of result.failed) notice(`${document.slice(0, shownDigits)}: ${message}`);
  if (result.skipped > 0)
    notice(`Left ${counted(result.skipped, 'place')} alone: changed since, reviewed, or in or near hidden text.`);
}

export function report(result: { failed: readonly unknown[] }, message: string, command: Command): void {
  if (settingsOf(command).json) printJson(result);
  else print(message);
  if (result.failed.length > 0)
    throw new MinutebookError(
      'conflict',
      `${counted(result.failed.length, 'meeting')} could not be changed. Fix the cause above, and run the command again.`,
    );
}
