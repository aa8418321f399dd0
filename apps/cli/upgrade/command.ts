// `minutebook upgrade`: brings a store of an earlier version up to date, and lists what its user must check.
import type { Command } from 'commander';
import pc from 'picocolors';
import type { Archive } from '#operations/archive/archive.ts';
import { checks as knownChecks } from '#operations/upgrade/checks.ts';
import { dueText } from '#operations/upgrade/due.ts';
import type { ListedCheck } from '#operations/upgrade/survey.ts';
import { type AnswerOptions, defaultAnswer } from '#pipeline/jobs/intake/publication-answer.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import { archiveOf } from '../archive.ts';
import { commandText } from '../check-up/view.ts';
import { addExamples } from '../examples.ts';
import { tell } from '../exit.ts';
import { addAnswerOptions, askPublication } from '../intake/publication-answer.ts';
import { canAsk } from '../ocr-models.ts';
import { storeOption } from '../options.ts';
import { displayRun } from '../reported-run.ts';
import { settingsOf } from '../settings.ts';
import { counted, notice, oneLine, print, printJson } from '../terminal.ts';
import { exitCodeOfResults, outputLines } from '../update/view.ts';
import { shownDigits } from '../views/report-view.ts';
import { showTaskWarnings } from '../warnings.ts';
import { wrapped } from '../wrapping.ts';

interface UpgradeOptions extends AnswerOptions {
  readonly store: string;
  readonly list?: true;
}

const maxNamed = 3;

export function addUpgrade(program: Command): void {
  const command = program
    .command('upgrade')
    .summary('bring a store up to date after installing a new version')
    .description(
      'Reads the documents of an earlier version again, with your edits, verifies the store, and updates the websites and ' +
        'indices that it remembers. It then lists what you must check. You can interrupt and repeat it. ' +
        'A terminal asks whether the public may see the files that have no answer. Elsewhere, an option answers for those files.',
    )
    .addOption(storeOption())
    .option('--list', 'only show again what to check, with all its documents');
  addAnswerOptions(command).action(upgrade);
  addExamples(command, [
    ['upgrade', 'upgrades ./minutes-store'],
    ['upgrade --list', 'shows what to check'],
  ]);
}

async function upgrade({ store, list, ...answer }: UpgradeOptions, command: Command): Promise<void> {
  const settings = settingsOf(command);
  await using archive = await archiveOf(command, { onUpgradeDue: undefined });
  if (list) {
    const { isDue, checks } = await archive.run('upgradeChecks', {});
    if (settings.json) return printJson({ isDue, checks });
    if (isDue) notice(dueText);
    if (!isDue || checks.length > 0) print(await checksText(archive, checks, Infinity));
    return;
  }
  const { hooks, interruption } = displayRun({ settings, options: { store } });
  const ask = (files: number): ReturnType<typeof askPublication> => {
    notice(`${counted(files, 'file')} of this store cannot be public without an answer. If they differ, choose l.`);
    const preset = defaultAnswer();
    if (preset) notice(`MINUTEBOOK_PUBLICATION is ${preset}. These files get that answer only if you choose it now.`);
    return askPublication(settings);
  };
  const { run, ...result } = await archive.run('upgrade', answer, {
    ...hooks,
    ...(canAsk(settings) && { askPublication: ask }),
  });
  const { isFinished, answered, faults, outputs, checks } = result;
  const { read, partlyRead, failed } = run.report;
  showTaskWarnings(run.warnings, settings);
  if (run.stop) tell(run.stop, settings.json);
  process.exitCode =
    interruption.exitCode() ??
    Math.max(
      run.stop ? errorTable[run.stop.code].exitCode : 0,
      faults.length > 0 ? errorTable.store_corrupt.exitCode : 0,
      checks.some(({ name }) => name === 'outdated') ? errorTable.partial.exitCode : 0,
      exitCodeOfResults(outputs),
    );
  if (settings.json) return printJson({ ...run.report, ...result });
  const named = (name: string, ...words: string[]): string => `\`${commandText(words, { store }, name)}\``;
  if (!isFinished) return notice(`The upgrade is not finished. Run ${named('upgrade')} again.`);
  const isOld = checks.some(({ name }) => knownChecks[name]?.upTo !== undefined);
  const hasOldOutput = outputs.length === 0 && isOld;
  const lines = [
    read + partlyRead > 0 ? `Read ${counted(read + partlyRead, 'file')} again.` : 'No file needed reading again.',
    failed > 0 && `${counted(failed, 'file')} cannot be read: ${named('failures')}.`,
    answered > 0 && `Saved your answer for ${counted(answered, 'file')}.`,
    faults.length > 0 && pc.red(`The store has ${counted(faults.length, 'damaged object')}: ${named('verify')}.`),
    ...outputLines(outputs),
    hasOldOutput &&
      'The store knows no website or index. If you have one, run `publish` or `push` once, and `update` then keeps it current.',
    isOld && 'Replace any public export completely, without --since. The old one may have hidden text.',
    `\n${await checksText(archive, checks, maxNamed)}`,
    checks.length > 0 && `\n${named('upgrade', '--list')} shows this again, with all documents.`,
  ];
  print(lines.filter(Boolean).join('\n'));
}

async function checksText(archive: Archive, checks: readonly ListedCheck[], most: number): Promise<string> {
  if (checks.length === 0) return 'There is nothing to check.';
  const paths = await archive.run('documentPaths', {
    ids: checks.flatMap(({ documents }) => documents.slice(0, most)),
  });
  const items = checks.map(({ text, documents }) => {
    const shown = documents.slice(0, most).filter((id) => paths[id] !== undefined);
    const lines = shown.map((id) => `    ${id.slice(0, shownDigits)}  ${oneLine(paths[id] ?? '')}`);
    if (documents.length > most) lines.push(`    and ${(documents.length - most).toLocaleString('en')} more`);
    return [`- ${wrapped(text, 2).trimStart()}`, ...lines.map(pc.dim)].join('\n');
  });
  return [pc.bold('To check, the most urgent first:'), ...items].join('\n');
}
