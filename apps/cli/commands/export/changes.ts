// `minutebook changes`: what an index has to take in since it last asked.

import { once } from 'node:events';
import type { Command } from 'commander';
import pc from 'picocolors';
import { archiveOf } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { storeOption, wholeNumber } from '#apps/cli/options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, print, printable, printJson } from '#apps/cli/terminal.ts';
import { shownDigits } from '#apps/cli/views/report-view.ts';
import { showTaskWarnings } from '#apps/cli/warnings.ts';
import type { Change, FailureChange } from '#exports/changes/entry.ts';
import type { ChangePage } from '#exports/changes/feed.ts';
import { exportLimits } from '#exports/limits.ts';
import type { Warning } from '#operations/tasks/warning.ts';

interface ChangesOptions {
  readonly store: string;
  readonly since?: string;
  readonly limit?: number;
  readonly failures?: true;
  readonly ndjson?: true;
}

export function addChanges(program: Command): void {
  const command = program
    .command('changes')
    .summary('list changes since a cursor')
    .description(
      'Lists new or changed (upsert) and removed (delete) documents, oldest change first, with the ' +
        'changed items and their content hashes. A new record version with the same content is not a ' +
        'change. Save the cursor and pass it to --since next time.',
    )
    .addOption(storeOption())
    .option('--since <cursor>', 'cursor from an earlier call (default: from the beginning)')
    .option(
      '--limit <n>',
      `maximum number of changes, up to ${exportLimits.mostChangesPerPage}`,
      wholeNumber(1, exportLimits.mostChangesPerPage),
    )
    .option('--failures', 'also list files whose reading has failed (failure), or no longer fails (resolved)')
    .option('--ndjson', 'print one JSON line per change; all changes unless --limit is given')
    .action(listChanges);
  addExamples(command, [
    ['changes', 'lists all documents of ./minutes-store as changes since the beginning'],
    ['changes --since 5a1d9c02-118 --json', 'lists later changes and the next cursor'],
    ['changes --ndjson | jq -r "select(.op == \\"delete\\") | .document"', 'prints the ids of removed documents'],
  ]);
}

async function listChanges({ since, limit, failures, ndjson }: ChangesOptions, command: Command): Promise<void> {
  await using archive = await archiveOf(command);
  const hooks = { onWarning: (warning: Warning): void => showTaskWarnings([warning], settingsOf(command)) };
  if (ndjson && limit === undefined)
    return await printLines(await archive.run('allChanges', { since, failures }, hooks));
  const page = await archive.run('changes', { since, limit, failures }, hooks);
  if (ndjson) return printLines(page.changes);
  if (settingsOf(command).json) printJson(page);
  else print(pageText(page, failures));
}

async function printLines(changes: Iterable<object> | AsyncIterable<object>): Promise<void> {
  for await (const change of changes)
    if (!process.stdout.write(`${JSON.stringify(change)}\n`)) await once(process.stdout, 'drain');
}

function pageText({ changes, cursor, more }: ChangePage<Change | FailureChange>, failures?: true): string {
  const lines = changes.map(changeText);
  const next = `minutebook changes --since ${cursor}${failures ? ' --failures' : ''}`;
  if (lines.length === 0) return `Nothing has changed. ${pc.dim(next)}`;
  return [...lines, pc.dim(more ? `More changes: ${next}` : `Later changes: ${next}`)].join('\n');
}

function changeText(change: Change | FailureChange): string {
  const id = pc.cyan(change.document.slice(0, shownDigits));
  if (change.op === 'resolved') return `${pc.green('resolved')}  ${id}`;
  if (change.op === 'failure')
    return `${pc.red('failure')}  ${id}  ${change.failure.code}  ${printable(change.failure.file.name)}`;
  const { op, items, changed, removed } = change;
  if (op === 'delete') return `${pc.red('delete')}  ${id}  ${counted(removed.length, 'item')} removed`;
  const gone = removed.length > 0 ? `, ${removed.length} removed` : '';
  return `${pc.green('upsert')}  ${id}  ${changed.length} of ${counted(items, 'item')} new or changed${gone}`;
}
