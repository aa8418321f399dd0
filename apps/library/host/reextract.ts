// Runs the library's `archive.reextract`, which rejects if the run was stopped.
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { CallContext } from '#pipeline/system/processes/protocol.ts';
import type { Results } from '../methods.ts';
import { runTask } from './archive.ts';

export async function reextract(input: unknown, { signal }: CallContext): Promise<Results['reextract']> {
  const { report, stop, warnings } = await runTask('reextract', input, { signal });
  if (stop !== null) throw new MinutebookError(stop.code, stop.message);
  return { lostApprovals: [], ...report, warnings };
}
