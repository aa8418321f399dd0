// Shows what an update did with each source and output.
import pc from 'picocolors';
import { errorTable } from '../../../pipeline/errors.ts';
import type { PlaceKind, PlaceResult, Problem } from '../../../schemas/updates.ts';
import { counted, oneLine } from '../terminal.ts';

/** For one source or output. `--json` has all. */
const maxProblems = 10;

export const pausedText = 'paused, because it was remembered in another copy of the store or on another machine';

export function countText(kind: PlaceKind, count: number): string {
  if (kind === 'site') return `${counted(count, 'document')} published`;
  return kind === 'index' ? `${counted(count, 'document')} sent` : `${counted(count, 'file')} read`;
}

export function problemLines(problems: readonly Problem[]): string[] {
  const lines = problems.slice(0, maxProblems).map(({ path, message, advice = '' }) => {
    return `  ${path ? `${oneLine(path, 300)}: ` : ''}${oneLine(message, 600)} ${pc.dim(oneLine(advice, 300))}`.trimEnd();
  });
  return problems.length > maxProblems
    ? [...lines, `  and ${problems.length - maxProblems} more; --json lists all`]
    : lines;
}

export function outputLines(results: readonly PlaceResult[]): string[] {
  return results.flatMap(({ kind, place, state, count, problems }) => {
    const fresh = problems.filter(({ isNew }) => isNew);
    const done = {
      updated: count > 0 || kind === 'site' ? countText(kind, count) : 'nothing new',
      unchanged: 'no changes',
      failed: pc.red('failed'),
      paused: pausedText,
    };
    const earlier = problems.length - fresh.length;
    const parts = [
      done[state],
      fresh.length > 0 && state !== 'failed' && pc.yellow(counted(fresh.length, 'new problem')),
      earlier > 0 && `${counted(earlier, 'problem')} reported before (\`minutebook sources\`)`,
    ];
    return [`${oneLine(place, 300)}: ${parts.filter(Boolean).join(', ')}.`, ...problemLines(fresh)];
  });
}

/** Only new problems count. One that is no error code counts as a partial result, and a file that has vanished or is being copied not at all. */
export function exitCodeOfResults(results: readonly PlaceResult[]): number {
  const rows = new Map(Object.entries(errorTable));
  const fresh = results.flatMap(({ problems }) =>
    problems.filter(({ isNew, code }) => isNew && code !== 'gone' && code !== 'copying'),
  );
  return fresh.reduce((worst, { code }) => Math.max(worst, (rows.get(code) ?? errorTable.partial).exitCode), 0);
}
