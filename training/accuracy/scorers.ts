// Runs the Python scorers of members and notations, which come with the real minutes.
// Only their numbers leave this file, never the errors that they list.
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { requireData } from '#evaluation/data-folder.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

export interface Scorers {
  readonly data: string;
  readonly python: string;
}

function run({ data, python }: Scorers, script: string, ...args: readonly string[]): string {
  const command = ['-X', 'utf8', requireData(data, 'eval', script), ...args];
  const { status, stdout, stderr, error } = spawnSync(python, command, { cwd: packageRoot, encoding: 'utf8' });
  if (status === 0) return stdout;
  const reason = error?.message ?? stderr.trim().split('\n').at(-1);
  throw new MinutebookError(
    'bad_args',
    `${script} failed (${reason}). The scorers need Python 3.10 or later, and reportlab for the notations. Use --python to name one.`,
  );
}

/** The groups of `pattern` in the last line. */
function summaryOf(output: string, pattern: RegExp): string[] {
  const match = pattern.exec(output.trim().split('\n').at(-1) ?? '');
  if (!match) throw new MinutebookError('internal', `A scorer's last line does not match ${pattern}.`);
  return match.slice(1);
}

export function scoreMembers(scorers: Scorers, archive: string, store: string): number {
  const output = run(scorers, 'check-archive.py', path.join(archive, 'key.json'), store);
  return Number(summaryOf(output, /- mean ([\d.]{1,5})$/u)[0]);
}

export function scoreNotations(scorers: Scorers, cases: string): Record<'right' | 'total' | 'wrong', number> {
  const output = run(scorers, 'check-notations.py', cases);
  const [right = 0, total = 0, wrong = 0] = summaryOf(output, /^(\d{1,6}) of (\d{1,6}) right, (\d{1,6}) wrong/u).map(
    Number,
  );
  return { right, total, wrong };
}
