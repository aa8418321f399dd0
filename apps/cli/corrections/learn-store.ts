// `minutebook learn --store`: learns from reviewed documents, previews the effect, and applies it or rolls it back.

import type { Command } from 'commander';
import { adviceAgainst } from '#learning/profile/report-text.ts';
import type { Updated } from '#operations/tasks/profiles/profiles.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import type { FactSummary } from '#schemas/edits/correction.ts';
import type { Preview } from '#schemas/learning/teaching.ts';
import { runTask } from '../archive.ts';
import { type Interruption, laterInterruption } from '../interruption.ts';
import { type Counting, startCounting } from '../progress/counting.ts';
import { type Settings, settingsOf } from '../settings.ts';
import { counted, notice, oneLine, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';
import { valuesText } from './fact-view.ts';

export interface StoreLearnOptions {
  readonly store: string;
  readonly document?: string;
  readonly leaveOut?: string[];
  readonly apply?: true;
  readonly rollback?: string;
}

/** Removed and added facts shown per document. */
const maxLines = 6;

export async function learnInStore(options: StoreLearnOptions, command: Command): Promise<void> {
  const { document, leaveOut, apply = false, rollback } = options;
  const settings = settingsOf(command);
  const interruption = laterInterruption();
  const { signal } = interruption;
  const startProgress = (total: number): Counting => {
    interruption.listen();
    return startCounting(total, settings, signal);
  };
  if (rollback !== undefined) {
    const { name, update } = await runTask(command, 'rollBackProfile', { name: rollback }, { signal, startProgress });
    if (settings.json) printJson({ name, ...update });
    else print(`Rolled back "${oneLine(name)}".`);
    return showUpdate(update, interruption, settings);
  }
  const onPreview = (preview: Preview): void => {
    if (!settings.json) print(previewText(preview));
    const advice = adviceAgainst(preview.score);
    if (advice !== null) notice(`"${oneLine(preview.name)}": ${advice}`);
  };
  const hooks = { signal, startProgress, onPreview };
  const { profiles, update } = await runTask(command, 'learnInStore', { document, leaveOut, apply }, hooks);
  if (update !== undefined) showUpdate(update, interruption, settings);
  if (settings.json) printJson({ profiles, applied: apply, ...update });
  else if (apply) print('To go back, run the command with --rollback NAME.');
  else print('Nothing was changed. Add --apply to update the documents.');
}

function showUpdate(update: Updated | null, { exitCode }: Interruption, { json }: Settings): void {
  if (update === null) {
    notice('`minutebook reextract --apply` updates the remaining documents.');
    process.exitCode = exitCode();
    return;
  }
  for (const { id, message } of update.failures)
    notice(`${id.slice(0, shownDigits)} keeps its record: ${oneLine(message, 300)}`);
  if (update.failures.length > 0) process.exitCode = errorTable.partial.exitCode;
  if (!json) print(`Updated ${counted(update.updated, 'document')}.`);
}

function previewText(preview: Preview): string {
  const { name, examples, score, affected, documents, unchanged, lessons, turnedOff, leftOut } = preview;
  const { newMembers = [], renamed = [] } = preview;
  const percent = (share: number | null): string => (100 * (share ?? 0)).toFixed(1);
  const lines = (sign: string, facts: readonly FactSummary[]): string[] => [
    ...facts.slice(0, maxLines).map(({ role, values }) => `  ${sign} ${role} ${valuesText(values)}`),
    ...(facts.length > maxLines ? [`  ${sign} ${facts.length - maxLines} more; --json shows all`] : []),
  ];
  return [
    `Learned "${oneLine(name)}" from ${counted(examples, 'reviewed document')}.`,
    score
      ? `Leave-one-out F1: ${percent(score.rules)} with the rules, ${percent(score.profile)} with the profile.`
      : 'Review another one to get a score.',
    ...lessons.map(
      ({ list, meaning, phrases }) =>
        `  new ${list}${meaning ? ` (${meaning})` : ''}: ${oneLine(phrases.join(', '), 200)}`,
    ),
    ...(turnedOff.length > 0 ? [`It is turned off for: ${turnedOff.join(', ')}.`] : []),
    ...leftOut.map(({ id, name: file }) => `Left out: ${id.slice(0, shownDigits)}  ${oneLine(file)}`),
    `It applies to ${counted(affected, 'other document')}, and changes ${documents.length} of the ${documents.length + unchanged} previewed.`,
    ...(newMembers.length > 0 ? [`Check that these people are members: ${oneLine(newMembers.join(', '), 600)}`] : []),
    ...renamed.map(({ from, to }) => `Check this change of name: ${oneLine(from)} → ${oneLine(to ?? '(none)')}`),
    ...documents.flatMap(({ id, name: file, removed, added }) => [
      `\n${id.slice(0, shownDigits)}  ${oneLine(file)}`,
      ...lines('-', removed),
      ...lines('+', added),
    ]),
    '',
  ].join('\n');
}
