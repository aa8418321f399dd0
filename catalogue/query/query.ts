// Runs a SQL query in a read-only child process with a time limit.
import { addAbortListener } from 'node:events';
import { programPath } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { forkChild } from '#pipeline/system/processes/parent.ts';
import { limits } from '../limits.ts';
import type { Answer, Query, QueryMethods } from './child.ts';

export interface Question extends Query {
  /** Seconds of work after which it is stopped. Waiting for the caller to take the rows does not count. */
  readonly seconds?: number;
  readonly signal?: AbortSignal;
}

/** Heap limit of the child; rows pass through it in small batches. */
const heapMebibytes = 256;

/** SQLite writes the rows of a large sort into the temporary folder that these name. */
const passedVariables = ['PATH', 'SQLITE_TMPDIR', 'TMPDIR', 'TMP', 'TEMP'];

const advice = 'Check that every join has a condition, and restrict the rows with WHERE or LIMIT.';

/** Comments, strings and quoted names, in which a semicolon ends nothing. */
const quotedOrComment = /--[^\n]*|\/\*.*?(?:\*\/|$)|'[^']*'?|"[^"]*"?|`[^`]*`?|\[[^\]]*\]?/gs;

/** SQLite runs the first statement and ignores the rest. */
export function hasSecondStatement(sql: string): boolean {
  const code = sql.replace(quotedOrComment, (token) => (/^[-/]/.test(token) ? ' ' : 'x'));
  return code.split(';').filter((statement) => statement.trim() !== '').length > 1;
}

/**
 * Queries a catalogue. Rejects with `bad_args` when the SQL cannot be run, or would write, and with `limit`
 * when it took longer than `seconds`. Ends the process when the caller stops iterating.
 */
export async function* ask({ seconds = limits.querySeconds, signal, ...query }: Question): AsyncGenerator<Answer> {
  const child = forkChild<QueryMethods>(programPath('query'), {
    execArgv: [`--max-old-space-size=${heapMebibytes}`],
    env: Object.fromEntries(passedVariables.map((name) => [name, process.env[name]])),
    stderr: 'ignore',
    exitError: () =>
      new MinutebookError('limit', 'The query exceeded its memory limit. Select fewer rows or columns.', { advice }),
  });
  const tooSlow = `The query took longer than ${seconds} s and was stopped. Narrow the query or raise --timeout.`;
  let millisecondsLeft = seconds * 1000;
  const next = async (first: Query | null): Promise<Answer | undefined> => {
    const stop = (): Promise<Error> => child.kill(new MinutebookError('limit', tooSlow, { advice }));
    if (millisecondsLeft <= 0) throw await stop();
    // A caller that blocks, as in a write to a full pipe, delays the timer too. A waiting reply is then read first.
    let stopping: NodeJS.Immediate | undefined;
    using _timer = setTimeout(() => {
      stopping = setImmediate(stop);
    }, millisecondsLeft);
    const { part, milliseconds } = await child.call('next', first).finally(() => clearImmediate(stopping));
    millisecondsLeft -= milliseconds;
    return part;
  };
  using _onAbort = signal && addAbortListener(signal, () => child.kill());
  try {
    for (let part = await next(query); part !== undefined;) {
      // The child finds the next rows while the caller uses these.
      const following = next(null);
      following.catch(() => undefined);
      yield part;
      part = await following;
    }
  } catch (error) {
    if (!signal?.aborted) throw error;
  } finally {
    await child.kill();
  }
}
