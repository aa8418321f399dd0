// Runs a SQL query in a read-only child process with a time limit.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { programPath } from '../../pipeline/config/installation.ts';
import { MinutebookError } from '../../pipeline/errors.ts';
import { limits } from '../limits.ts';
import { type QueryMessage, type QueryValue, queryMessage } from './messages.ts';

export interface Question {
  /** The catalogue. */
  readonly file: string;
  readonly sql: string;
  /** Values for the `?` placeholders. */
  readonly parameters?: readonly QueryValue[];
  /** Seconds after which it is stopped. */
  readonly seconds?: number;
  readonly signal?: AbortSignal;
}

/** The names of the columns, then rows as they come. */
export type Answer = { readonly columns: readonly string[] } | { readonly rows: readonly (readonly QueryValue[])[] };

/** Heap limit of the child; rows pass through it in small batches. */
const heapMebibytes = 256;

/**
 * Queries a catalogue. Rejects with `bad_args` when the SQL cannot be run, or would write, and with `limit`
 * when it took longer than `seconds`. Ends the process when the caller stops iterating.
 */
export async function* ask({
  file,
  sql,
  parameters = [],
  seconds = limits.querySeconds,
  signal,
}: Question): AsyncGenerator<Answer> {
  const program = programPath('query');
  const child = spawn(process.execPath, [`--max-old-space-size=${heapMebibytes}`, program, file], {
    stdio: ['pipe', 'pipe', 'ignore'],
    env: { PATH: process.env.PATH },
    windowsHide: true,
  });
  let stopped = false;
  const stop = (): void => {
    stopped = true;
    child.kill('SIGKILL');
  };
  const timer = setTimeout(stop, seconds * 1000);
  signal?.addEventListener('abort', stop);
  const closed = once(child, 'close');
  // A child that ends at once closes its input before all is written; its message says why.
  child.stdin.on('error', () => undefined);
  child.stdin.end(JSON.stringify({ sql, parameters }));
  try {
    let isWhole = false;
    for await (const line of createInterface({ input: child.stdout })) {
      const message = messageOf(line);
      if ('problem' in message) throw refused(message.problem);
      if ('end' in message) isWhole = true;
      else yield message;
    }
    await closed;
    if (signal?.aborted) return;
    if (stopped)
      throw new MinutebookError(
        'limit',
        `The query took longer than ${seconds} s and was stopped. Narrow the query or raise --timeout.`,
      );
    if (!isWhole)
      throw new MinutebookError('limit', 'The query exceeded its memory limit. Select fewer rows or columns.');
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', stop);
    child.kill('SIGKILL');
  }
}

function messageOf(line: string): QueryMessage {
  return queryMessage.parse(JSON.parse(line));
}

function refused(problem: string): MinutebookError {
  return new MinutebookError(
    'bad_args',
    `The query cannot be run: ${problem}. Queries are read-only; \`minutebook query\` without SQL lists ` +
      'the tables.',
  );
}
