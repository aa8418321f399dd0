// Finds the fact that a correction names.
import { type RecordFact, recordFacts } from '#extractors/assemble/record-facts.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export { type RecordFact, recordFacts };

/** By pointer or id. Throws `bad_args` if there is none. */
export function findFact(record: MinutesRecord, name: string): RecordFact {
  const found = recordFacts(record).find(({ pointer, id }) => name === pointer || name === id);
  if (found) return found;
  throw new MinutebookError(
    'bad_args',
    `The record has no fact ${JSON.stringify(name)}. Give an id such as i2.d1, or a pointer such as /meeting/date.`,
  );
}
