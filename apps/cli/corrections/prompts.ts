// `minutebook corrections prompts`: lists the privacy prompts that recur, and answers one for the whole archive.

import { type Command, Option } from 'commander';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { PromptList, PromptPlace } from '#schemas/edits/prompts.ts';
import { archiveOf } from '../archive.ts';
import { settingsOf } from '../settings.ts';
import { counted, oneLine, print, printJson } from '../terminal.ts';
import { tableText } from '../views/table-view.ts';
import { report, tellBatch } from './look-alikes.ts';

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
  await using archive = await archiveOf(command);
  const { author } = command.opts();
  const show = (result: object, text: string): void => (settingsOf(command).json ? printJson(result) : print(text));
  if (id === undefined) {
    if (dismiss || makePublic || undo)
      throw new MinutebookError('bad_args', 'Give the id of a prompt. `minutebook corrections prompts` lists them.');
    const list = await archive.run('prompts', {});
    return show(list, listText(list));
  }
  const opening = undo && (await archive.run('prompts', {})).openings.find((each) => each.id === id);
  if (opening) {
    const result = await archive.run('undoBatch', { batch: id, documents: opening.documents, author });
    tellBatch(result);
    return report(result, `Withheld ${counted(result.places, 'item')} again.`, command);
  }
  if (dismiss || undo) {
    const { places } = await archive.run('dismissPrompt', { id, restore: undo });
    return show({ places }, `${undo ? 'Restored' : 'Dismissed'} the prompt in ${counted(places, 'place')}.`);
  }
  if (!makePublic) {
    const { places } = await archive.run('promptPlaces', { id });
    return show({ places }, places.map(placeText).join('\n'));
  }
  const result = await archive.run('openPromptPlaces', { prompt: id, ids: makePublic, author });
  tellBatch(result);
  const undoing = result.places > 0 ? ` To take it back: minutebook corrections prompts ${result.batch} --undo` : '';
  report(result, `Made ${counted(result.places, 'item')} public.${undoing}`, command);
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
