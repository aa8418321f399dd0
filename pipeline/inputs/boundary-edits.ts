// Reads the inputs that change the boundaries of a file.
import * as z from 'zod';
import { type DocumentInput, position } from '../../schemas/input.ts';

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
