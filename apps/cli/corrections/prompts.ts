// `minutebook corrections prompts`: lists the privacy prompts that recur, and answers one for the whole archive.
import { randomBytes } from 'node:crypto';
import { type Command, Option } from 'commander';
import { readLogs } from '../../../catalogue/look-alikes/logs.ts';
import { findPrompt, listPrompts, openingsIn, placesOfPrompt } from '../../../catalogue/prompts/prompts.ts';
import { undoLookAlikes } from '../../../operations/look-alikes.ts';
import { openPlaces, setDismissed } from '../../../operations/prompts.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import type { PromptList, PromptPlace } from '../../../schemas/edits/prompts.ts';
import { settingsOf } from '../settings.ts';
import { counted, oneLine, print, printJson } from '../terminal.ts';
import { tableText } from '../views/table-view.ts';
import { readerOf, report, runBatch } from './look-alikes.ts';
import { storeOf } from './reports.ts';

interface Options {
  readonly dismiss?: true;
  readonly makePublic?: string[];
  readonly undo?: true;
}

export function addPrompts(command: Command): void {
  command
    .command('prompts [id]')
    .description('list the telephone numbers, e-mail addresses and closures that recur; with an id, the places of one')
    .addOption(
      new Option('--dismiss', 'leave the number or address public, or the items withheld').conflicts([
        'makePublic',
        'undo',
      ]),
    )
    .addOption(new Option('--make-public <place...>', 'make these withheld items public').conflicts('undo'))
    .option('--undo', 'take back a dismissal, or with the id of a batch, withhold its items again')
    .action((id: string | undefined, options: Options) => answer(id, options, command));
}

async function answer(id: string | undefined, { dismiss, makePublic, undo }: Options, command: Command): Promise<void> {
  const [store, read] = [await storeOf(command), await readerOf(command)];
  const show = (result: object, text: string): void => (settingsOf(command).json ? printJson(result) : print(text));
  const openings = id === undefined || undo ? openingsIn(await readLogs(store, read)) : [];
  if (id === undefined) {
    if (dismiss || makePublic || undo)
      throw new MinutebookError('bad_args', 'Give the id of a prompt. `minutebook corrections prompts` lists them.');
    const list = { prompts: await listPrompts(store, read), openings };
    return show(list, listText(list));
  }
  const opening = openings.find((each) => each.id === id);
  if (opening) {
    const result = await runBatch(command, (archive, author) => undoLookAlikes(archive, id, opening.documents, author));
    return report(result, `Withheld ${counted(result.places, 'item')} again.`, command);
  }
  if (dismiss || undo) {
    const places = await setDismissed(store, read, id, !undo);
    return show({ places }, `${undo ? 'Restored' : 'Dismissed'} the prompt in ${counted(places, 'place')}.`);
  }
  const { kind } = await findPrompt(store, read, id);
  const places = await placesOfPrompt(store, read, id);
  if (!makePublic) return show({ places }, places.map(placeText).join('\n'));
  const chosen = places.filter((place) => kind === 'closure' && makePublic.includes(place.id));
  const unknown = makePublic.find((name) => !chosen.some((place) => place.id === name));
  if (unknown !== undefined)
    throw new MinutebookError(
      'bad_args',
      `This prompt has no withheld item "${oneLine(unknown)}". List its places again.`,
    );
  const batch = randomBytes(4).toString('hex');
  const result = await runBatch(command, (archive, author) => openPlaces(archive, { id: batch }, chosen, author));
  const undoing = result.places > 0 ? ` To take it back: minutebook corrections prompts ${batch} --undo` : '';
  const saved = { batch, ...result };
  report(saved, `Made ${counted(result.places, 'item')} public.${undoing}`, command);
}

function listText({ prompts, openings }: PromptList): string {
  const rows = [
    ...prompts.map(({ id, kind, words, places, dismissed }) => [
      id,
      kind,
      places,
      words.join(' + '),
      dismissed ? 'dismissed' : '',
    ]),
    ...openings.map(({ id, text, places }) => [id, 'batch', places, text, 'made public']),
  ];
  return rows.length > 0 ? tableText(['id', 'kind', 'places', 'words', 'answer'], rows) : 'No privacy prompt recurs.';
}

function placeText({ id, date, name, text }: PromptPlace): string {
  const heading = [id, date, oneLine(name)].filter(Boolean).join('  ');
  return `${heading}\n    ${oneLine(text, Infinity)}`;
}
