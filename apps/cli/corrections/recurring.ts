// Lists the disputes that recur in a store, and decides one of them in every meeting.

import type { Command } from 'commander';
import type { Edit } from '#schemas/edits/correction.ts';
import { runTask } from '../archive.ts';
import { reportDamaged } from '../damaged-documents.ts';
import { settingsOf } from '../settings.ts';
import { counted, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';
import { disputeText } from './fact-view.ts';
import { report, tellBatch } from './look-alikes.ts';

export async function listRecurring(command: Command): Promise<void> {
  const { groups, damaged } = await runTask(command, 'recurringDisputes', {});
  reportDamaged(damaged, command);
  if (settingsOf(command).json) return printJson(groups);
  if (groups.length === 0) return print('There is no undecided dispute.');
  for (const { meetings, id, dispute } of groups)
    print(`${counted(meetings, 'meeting').padStart(14)}  ${id.slice(0, shownDigits)} ${disputeText(dispute)}`);
  print('To decide one in all its meetings, run `minutebook corrections decide ID model|tagger DISPUTE --everywhere`.');
}

export async function decideEverywhere(id: string, edits: Edit[], command: Command): Promise<void> {
  const { author, revision } = command.opts();
  const { batch, decided, ...outcome } = await runTask(command, 'decideEverywhere', { id, edits, author, revision });
  tellBatch(outcome);
  const failed = outcome.failed.map((each) => each.document);
  const result = { decided, failed, batch };
  report(
    result,
    `Decided in ${counted(decided.length, 'meeting')}. To take it back: minutebook corrections undo-look-alikes ${batch}`,
    command,
  );
}
