// Shows what an update did with each source and output.
import pc from 'picocolors';
import { errorTable } from '#pipeline/system/errors.ts';
import type { PlaceKind, PlaceResult, Problem } from '#schemas/updates.ts';
import { counted, oneLine } from '../terminal.ts';

/** For one source or output. `--json` has all. */
const maxProblems = 10;

export const pausedText = 'paused, because it was remembered in another copy of the store or on another machine';

export function countText(kind: PlaceKind, count: number, replaced = 0): string {
  if (kind === 'site') return `${counted(count, 'document')} published`;
  if (kind === 'dataset') return `${counted(count, 'meeting')} in the dataset`;
  if (kind === 'export') return `${counted(count, 'document')} exported`;
  if (kind === 'index') return `${counted(count, 'document')} sent`;
  return `${counted(count, 'file')} read${replaced > 0 ? ` (${counted(replaced, 'new version')})` : ''}`;
}

/** An alarm is told by every update, and any other problem only by the first. */
export const isTold = ({ isNew, isAlarm }: PlaceResult['problems'][number]): boolean => isNew || isAlarm === true;

export function problemLines(problems: readonly Problem[]): string[] {
  const lines = problems.slice(0, maxProblems).map(({ path, message, advice = '' }) => {
    return `  ${path ? `${oneLine(path, 300)}: ` : ''}${oneLine(message, 600)} ${pc.dim(oneLine(advice, 300))}`.trimEnd();
  });
  return problems.length > maxProblems
    ? [...lines, `  and ${problems.length - maxProblems} more; --json lists all`]
    : lines;
}

export function outputLines(results: readonly PlaceResult[]): string[] {
  return results.flatMap(({ kind, place, state, count, replaced, problems }) => {
    const told = problems.filter(isTold);
    const fresh = told.filter(({ isNew }) => isNew);
    const done = {
      updated:
        count > 0 || ['site', 'dataset', 'export'].includes(kind) ? countText(kind, count, replaced) : 'nothing new',
      unchanged: 'no changes',
      failed: pc.red('failed'),
      paused: pausedText,
      forgotten: 'forgotten',
    };
    const earlier = problems.length - told.length;
    const parts = [
      done[state],
      fresh.length > 0 &&
        state !== 'failed' &&
        state !== 'forgotten' &&
        pc.yellow(counted(fresh.length, 'new problem')),
      earlier > 0 && `${counted(earlier, 'problem')} reported before (\`minutebook sources\`)`,
    ];
    return [
      `${oneLine(place, 300)}: ${parts.filter(Boolean).join(', ')}.`,
      ...problemLines(told.toSorted((one, other) => Number(!one.isAlarm) - Number(!other.isAlarm))),
    ];
  });
}

/** Only problems that are told count. One that is no error code counts as a partial result, and a file that has vanished or is being copied not at all. */
export function exitCodeOfResults(results: readonly PlaceResult[]): number {
  const rows = new Map(Object.entries(errorTable));
  const told = results.flatMap(({ problems }) => problems.filter(isTold));
  return told
    .filter(({ code }) => !['gone', 'missing', 'copying'].includes(code))
    .reduce((worst, { code }) => Math.max(worst, (rows.get(code) ?? errorTable.partial).exitCode), 0);
}
