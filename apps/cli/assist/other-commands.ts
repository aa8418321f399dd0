// What `--model` adds to the commands `import`, `extract` and `evaluate`.
import { errorTable } from '../../../pipeline/errors.ts';
import { selectDocuments } from '../../../pipeline/model/run.ts';
import { listDocuments } from '../../../pipeline/records/repository.ts';
import type { Outcome } from '../../../pipeline/run/entries.ts';
import { deliveredMeetings, type Result } from '../../../pipeline/run/result.ts';
import type { MinutesRecord } from '../../../schemas/record.ts';
import { notice, oneLine } from '../terminal.ts';
import type { AssistReport } from './report.ts';
import type { RunContext, RunOptions } from './run.ts';

/** Includes files that were imported before, so that repeating the command resumes. */
export async function assistImported(
  outcomes: readonly Outcome[],
  options: RunOptions,
  context: RunContext,
): Promise<AssistReport> {
  const files = new Set(outcomes.map(({ id }) => id));
  const ids = new Set<string>();
  for await (const { id, fileId } of listDocuments(context.store)) if (files.has(fileId)) ids.add(id);
  // It loads the extractors, which an import otherwise leaves to its workers.
  const { runAssist } = await import('./run.ts');
  return runAssist(await selectDocuments(context.store, { ids, filter: 'doubtful' }), options, context);
}

/** Prints why an answer was not used in a delivered record, and gives the exit code for that. */
export function showModelIssues(result: Result | null): number {
  let exitCode = 0;
  for (const { json } of deliveredMeetings(result)) {
    const { file, issues }: MinutesRecord = JSON.parse(json);
    for (const { code, message } of issues) {
      if (code.startsWith('MODEL_')) notice(oneLine(`${file.name}: ${message}`, Infinity));
      if (code === 'MODEL_FAILED') exitCode = errorTable.model_failed.exitCode;
    }
  }
  return exitCode;
}
