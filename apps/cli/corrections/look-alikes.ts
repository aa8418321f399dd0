// `minutebook corrections look-alikes`: lists the other places that a correction fits, corrects them, and undoes that.
import { randomBytes } from 'node:crypto';
import type { Command } from 'commander';
import { statusOfFile } from '../../../catalogue/file-status.ts';
import { catalogueFileOf } from '../../../catalogue/location.ts';
import { batchesIn, readLogs } from '../../../catalogue/look-alikes/logs.ts';
import { findOffer } from '../../../catalogue/look-alikes/offers.ts';
import { correctLookAlikes, undoLookAlikes } from '../../../operations/look-alikes.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import type { Archive } from '../../../pipeline/review/corrections/save.ts';
import { findCorrections } from '../../../pipeline/review/corrections/state.ts';
import { openRebuilder } from '../../../pipeline/workers/rebuild.ts';
import type { BatchMark, BatchResult, LookAlike } from '../../../schemas/edits/look-alikes.ts';
import { catalogueReader } from '../catalogue-access.ts';
import { settingsOf } from '../settings.ts';
import { counted, notice, oneLine, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';
import { valuesText } from './fact-view.ts';
import { storeOf } from './reports.ts';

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

export const readerOf = (command: Command): ReturnType<typeof catalogueReader> =>
  catalogueReader({ store: command.opts().store, update: true }, command);

/** Follows a saved correction. It builds no catalogue, which could take minutes, and never fails. */
export async function mentionLookAlikes(document: string, number: number, command: Command): Promise<void> {
  const count = async (): Promise<number | null> => {
    const store = await storeOf(command);
    if ((await statusOfFile(catalogueFileOf(store, null, { update: false }))) !== 'catalogue') return null;
    return (await findOffer(store, await readerOf(command), { document, number })).lookAlikes.length;
  };
  const found = await count().catch(() => null);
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
  const store = await storeOf(command);
  const state = id === undefined ? undefined : await findCorrections(store, id);
  const source = state && { document: state.id, number: Number(number ?? state.undoable) };
  if (state && !state.corrections.some((entry) => entry.number === source?.number))
    throw new MinutebookError(
      'bad_args',
      'The document has no such correction. Correct one fact first; `minutebook corrections list ID` shows the numbers.',
    );
  const found = await findOffer(store, await readerOf(command), source);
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
    const result = await correctAll(ticked, command, found.source, declined);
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

export async function correctAll(
  lookAlikes: readonly LookAlike[],
  command: Command,
  source?: BatchMark['source'],
  declined?: string[],
): Promise<BatchResult & { batch: string }> {
  const batch = { id: randomBytes(4).toString('hex'), source };
  const result = await runBatch(command, (archive, author) =>
    correctLookAlikes(archive, { batch, author, lookAlikes, declined }),
  );
  return { batch: batch.id, ...result };
}

async function undo(id: string | undefined, command: Command): Promise<void> {
  const batches = batchesIn(await readLogs(await storeOf(command), await readerOf(command)));
  const batch = batches.find((each) => id === undefined || each.id === id);
  if (!batch)
    throw new MinutebookError(
      'bad_args',
      'There are no such look-alikes to undo. `minutebook corrections list ID` shows the batch of each.',
    );
  const result = await runBatch(command, (archive, author) =>
    undoLookAlikes(archive, batch.id, batch.documents, author),
  );
  report(result, `Undone in ${counted(result.places, 'place')}.`, command);
}

export async function runBatch(
  command: Command,
  task: (archive: Archive, author: string) => Promise<BatchResult>,
): Promise<BatchResult> {
  const store = await storeOf(command);
  const rebuilder = openRebuilder({ store, address: store.place });
  const result = await task({ store, rebuilder }, localAuthor(command.opts().author)).finally(rebuilder.close);
  for (const { document, message } of result.failed) notice(`${document.slice(0, shownDigits)}: ${message}`);
  if (result.skipped > 0)
    notice(`Left ${counted(result.skipped, 'place')} alone: changed since, reviewed, or in or near hidden text.`);
  return result;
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
