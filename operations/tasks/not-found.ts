// The error for an id that names nothing, which an entry point may report differently from other bad input.
import { MinutebookError } from '#pipeline/system/errors.ts';

export class NotFound extends MinutebookError {
  constructor(message: string) {
    super('bad_args', message);
  }
}
