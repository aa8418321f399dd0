// Shows the people to protect in a meeting, and chooses the masks for `minutebook corrections protect`.

import type { Command } from 'commander';
import { masksFor } from '#extractors/privacy/masks/protection.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { PersonToProtect } from '#schemas/edits/masks.ts';
import { runTask } from '../archive.ts';
import { settingsOf } from '../settings.ts';
import { oneLine, print, printJson } from '../terminal.ts';

/** Prints nothing if there is nobody. `document` is the id as the user gave it. */
export function printPeople(document: string, people: readonly PersonToProtect[]): void {
  if (people.length === 0) return;
  print('People to protect:\n');
  for (const { text, subject, evidence, parts } of people) {
    const lines = new Set(parts.map((part) => `  ${part.kind.padEnd(10)}${oneLine(part.text, Infinity)}`));
    const cause = subject ?? 'pointed out by a language model';
    print([`${oneLine(text)} (${cause}, page ${evidence[0]?.page ?? '?'})`, ...lines, ''].join('\n'));
  }
  print(
    `To mask all of this, run \`minutebook corrections protect ${document} --apply\`. Add a name to choose one person.`,
  );
  print(`To leave a person public, run \`minutebook corrections protect ${document} NAME --dismiss\`.`);
}

/** Lists the people, unless `--apply` or `--dismiss` decides on them. */
export async function protect(
  document: string,
  names: readonly string[],
  command: Command,
  save: (edits: unknown) => Promise<void>,
): Promise<void> {
  const { apply, dismiss } = command.opts();
  const { people } = await runTask(command, 'suggestMasks', { id: document });
  const keyOf = (text: string): string => text.normalize().toLowerCase().split(/\s+/u).join(' ');
  const unknown = names.find((name) => !people.some(({ text }) => keyOf(text) === keyOf(name)));
  if (unknown !== undefined)
    throw new MinutebookError(
      'bad_args',
      `${JSON.stringify(unknown)} is not among the people to protect. \`minutebook corrections protect ${document}\` lists them. Put quotes around a name with spaces.`,
    );
  if (dismiss && names.length === 0) throw new MinutebookError('bad_args', 'Name the people to leave public.');
  const chosen = people.filter(({ text }) => names.length === 0 || names.map(keyOf).includes(keyOf(text)));
  if (chosen.length > 0 && apply) return save(chosen.flatMap(masksFor));
  if (dismiss) return save(chosen.map(({ selection }) => ({ op: 'dismiss-mask', selection })));
  if (settingsOf(command).json) return printJson(chosen);
  if (chosen.length === 0) print('No private person was found in a sensitive matter in the public text.');
  printPeople(document, chosen);
}
