// Runs the library's `archive.query`, which returns each row as an object.
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { CallContext } from '#pipeline/system/processes/protocol.ts';
import type { Results } from '../methods.ts';
import { runTask } from './archive.ts';

export async function queryCatalogue(input: unknown, { signal }: CallContext): Promise<Results['query']> {
  const rows: Results['query']['rows'] = [];
  let columns: readonly string[] = [];
  const answer = await runTask('sql', input, { signal });
  for await (const part of answer) {
    if ('columns' in part) columns = uniqueColumns(part.columns);
    else rows.push(...part.rows.map((row) => Object.fromEntries(columns.map((name, at) => [name, row[at] ?? null]))));
  }
  return { rows, ...('warning' in answer && { warning: String(answer.warning) }) };
}

function uniqueColumns(columns: readonly string[]): readonly string[] {
  const repeated = columns.find((name, at) => columns.indexOf(name) !== at);
  if (repeated === undefined) return columns;
  throw new MinutebookError(
    'bad_args',
    `The query has two columns named ${JSON.stringify(repeated)}. Rename one with AS.`,
  );
}
