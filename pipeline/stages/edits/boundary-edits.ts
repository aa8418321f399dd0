// Reads the inputs that change the boundaries of a file.
import * as z from 'zod';
import { type DocumentInput, type NewInput, position } from '#schemas/edits/input.ts';

const boundaryEdit = z.looseObject({
  add: z.array(position).default([]),
  remove: z.array(position).default([]),
  undoes: z.number().optional(),
  /** Set by `carryOver`: where the meetings started on which the earlier corrections were made. */
  earlierStarts: z.array(position).optional(),
});

/** Oldest first. */
export function boundaryEditsIn(
  inputs: readonly DocumentInput[],
): (z.infer<typeof boundaryEdit> & { number: number })[] {
  return inputs.flatMap(({ kind, number, data }) =>
    kind === 'boundary' ? { ...boundaryEdit.parse(data), number } : [],
  );
}

/**
 * Asks for new records from the same inputs, because pages may be readable now. A record is never overwritten, so this
 * changes its digest. It is an empty boundary edit, which earlier releases and the history of corrections ignore.
 */
export const retryInput: NewInput = { kind: 'boundary', at: null, data: { add: [], remove: [], retry: true } };
