// `minutebook demo`: imports the sample minutes into a temporary store and shows one record.
import { mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import type { Command } from 'commander';
import pc from 'picocolors';
import { openArchive } from '#operations/archive/archive.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { addExamples } from '../examples.ts';
import { exitCodeOf } from '../exit.ts';
import { displayRun } from '../reported-run.ts';
import { sampleFiles, samplesFolder } from '../samples.ts';
import { type Settings, settingsOf } from '../settings.ts';
import { notice, print, printJson } from '../terminal.ts';
import { recordText } from '../views/record-view.ts';
import { countsText } from '../views/report-view.ts';

export function addDemo(program: Command): void {
  const command = program
    .command('demo')
    .summary('run on sample minutes')
    .description('Imports the bundled sample minutes into a temporary store and shows one record as text.')
    .action(async (_: unknown, self: Command) => {
      const folder = await mkdtemp(path.join(os.tmpdir(), 'minutebook-demo-'));
      await demonstrate(folder, settingsOf(self)).finally(() => rm(folder, { recursive: true, force: true }));
    });
  addExamples(command, [['demo', 'imports the samples and shows one']]);
}

async function demonstrate(folder: string, settings: Settings): Promise<void> {
  const { hooks, interruption } = displayRun({ settings, options: {} });
  await using archive = await openArchive({ store: folder, create: 'later', jobs: settings.jobs });
  const input = { folder: samplesFolder, files: await sampleFiles() };
  const { outcomes, report, seconds, record } = await archive.run('demo', input, { ...hooks, offerModels: undefined });
  process.exitCode = interruption.exitCode() ?? exitCodeOf(outcomes, false);
  if (record) showOne(record, countsText(report, seconds), settings);
}

/** The sample with the most items, then what to do next. */
function showOne(record: MinutesRecord, report: string, settings: Settings): void {
  if (settings.json) printJson(record);
  else print(recordText(record));
  if (settings.json || settings.quiet) return;
  notice(`\n${pc.dim('—'.repeat(40))}\n${report}`);
  notice(`\nTry your own files: ${pc.cyan('minutebook import FOLDER')}, or ${pc.cyan('minutebook show FILE.pdf')}`);
  // Under `npm run` and `npx`, the command may not be on the user's PATH.
  const review = `${process.env.npm_command ? 'npx ' : ''}minutebook review --demo`;
  notice(`See these samples in the browser, with each fact on its page: ${pc.cyan(review)}`);
}
