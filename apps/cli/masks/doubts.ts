// Lists and decides the doubtful matches of masks.

import type { Command } from 'commander';
import { runTask } from '../archive.ts';
import { reportDamaged } from '../damaged-documents.ts';
import { settingsOf } from '../settings.ts';
import { oneLine, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';

export function doubtsHint(count: number): string {
  return count === 0 ? '' : `Doubtful matches to decide: ${count}. \`minutebook masks doubts\` lists them.`;
}

export async function listDoubts(prefix: string | undefined, command: Command): Promise<void> {
  const { places: doubts, damaged } = await runTask(command, 'maskDoubts', { id: prefix });
  reportDamaged(damaged, command);
  if (settingsOf(command).json) return printJson(doubts);
  if (doubts.length === 0) return print('No doubtful match is waiting for a decision.');
  for (const { id, start, quote, hidden, evidence, context } of doubts) {
    const status = `${hidden ? 'hidden' : 'PUBLIC'} until decided`;
    print(oneLine(`${id.slice(0, shownDigits)} ${start}: is this ${quote}? Page ${evidence[0]?.page}, ${status}.`));
    print(`  ${oneLine(context)}`);
  }
  print('`minutebook masks accept ID PLACE` masks a place, and `minutebook masks reject ID PLACE` leaves it public.');
}

export async function decide(
  decision: 'accept' | 'reject',
  id: string,
  places: string[],
  command: Command,
): Promise<void> {
  const { author } = command.opts();
  const { record: after, ...state } = await runTask(command, 'decideMaskDoubts', { id, decision, places, author });
  if (settingsOf(command).json) printJson(state);
  else print(`Saved. ${doubtsHint(after.review?.doubtfulMatches?.length ?? 0)}`.trim());
}
