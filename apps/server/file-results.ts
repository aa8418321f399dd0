// The result of one submitted file, as the API reports it.

import { asValue } from '#pipeline/jobs/intake/files/input-files.ts';
import type { Intake } from '#pipeline/jobs/intake/intake.ts';
import { labelOf } from '#pipeline/jobs/intake/upload.ts';
import type { MinutebookError } from '#pipeline/system/errors.ts';
import { problemFor } from './problems.ts';
import type { FileResult } from './schemas.ts';

/** `result` is the id of the file's document, or why it has none. */
export function fileResultOf(path: string, result: string | MinutebookError): FileResult {
  const name = labelOf(path);
  if (typeof result === 'string') return { result: 'taken', id: result, name };
  return {
    result: 'refused',
    name,
    problem: {
      ...problemFor(result.code, result.message, result.ownAdvice),
      ...(result.rejection && { reason: result.rejection }),
    },
  };
}

/** Accepts an object of the import bucket. Rejects if the file is not at fault, so that it is kept and sent again. */
export async function acceptObject(intake: Intake, body: AsyncIterable<Uint8Array>, path: string): Promise<FileResult> {
  const file = { path, relative: labelOf(path), open: () => body };
  const result = await intake.accept(file, { priority: 'interactive' }).then(({ id }) => id, asValue);
  if (typeof result !== 'string' && result.row.httpStatus >= 500) throw result;
  return fileResultOf(path, result);
}
