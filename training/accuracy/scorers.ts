// Runs the Python scorers that come with the real minutes. Only their numbers leave this file, never the errors that they list.
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { requireData } from '../../evaluation/data-folder.ts';
import { packageRoot } from '../../pipeline/config/installation.ts';
import { MinutebookError } from '../../pipeline/errors.ts';

export interface Scorers {
  readonly data: string;
  readonly python: string;
}

interface Measure {
  /** From 0 to 100, or null with too few facts. */
  readonly score: number | null;
  /** The reported facts, or for spending and chairs the meetings. */
  readonly total: number;
  readonly wrong: number;
}

export interface Business {
  readonly items: Measure;
  readonly decisions: Measure;
  readonly chairs: Measure;
  /** A `wrong` total is too high. One that is too low is `flagged` if it has an unknown amount, and otherwise `missed`. */
  readonly spending: Measure & Readonly<Record<'right' | 'flagged' | 'missed', number>>;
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

export function scoreBusiness(scorers: Scorers, archive: string, store: string): Business {
  return parseBusiness(run(scorers, 'check-business.py', archive, store, '--verbose'));
}

/** A line for each error, and then one like `decisions 93, chairs 66 - false decisions 2/40 chairs 0/30 - mean 79.5`. */
export function parseBusiness(output: string): Business {
  const [scores = '', counts = ''] = summaryOf(output, /^(.{1,200}) - false (.{1,200}) - mean /u);
  const measure = (name: string): Measure => {
    const [, score] = new RegExp(`${name} (\\d{1,3})`, 'u').exec(scores) ?? [];
    const [, wrong = 0, total = 0] = new RegExp(`${name} (\\d{1,6})/(\\d{1,6})`, 'u').exec(counts) ?? [];
    return { score: score ? Number(score) : null, total: Number(total), wrong: Number(wrong) };
  };
  const count = (verdict: string): number =>
    output.split('\n').filter((line) => line.startsWith(`spending: ${verdict} |`)).length;
  const [spending, flagged, missed] = [measure('spending'), count('half'), count('missed')];
  return {
    items: measure('items'),
    decisions: measure('decisions'),
    chairs: measure('chairs'),
    spending: { ...spending, flagged, missed, right: spending.total - spending.wrong - flagged - missed },
  };
}

export function scoreNotations(scorers: Scorers, cases: string): Record<'right' | 'total' | 'wrong', number> {
  const output = run(scorers, 'check-notations.py', cases);
  const [right = 0, total = 0, wrong = 0] = summaryOf(output, /^(\d{1,6}) of (\d{1,6}) right, (\d{1,6}) wrong/u).map(
    Number,
  );
  return { right, total, wrong };
}
