// Takes back an answer to a doubt.
import { metadataIn } from '#extractors/annotators/metadata/state.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { rebuildExtracted } from '#pipeline/jobs/review/metadata.ts';
import { afterSaving } from '#pipeline/store/edits/after-saving.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';
import { undoEdit } from '../links/edits/undo.ts';
import type { Undo } from './schema.ts';
import type { Saver } from './settlement.ts';

/** Throws `conflict` instead of taking back anything that was saved later. */
export async function undoSettlement(
  { edits = [], values = [] }: Undo,
  { store, rebuilder, author }: Saver,
): Promise<void> {
  for (const { subject, number } of edits.toReversed()) await undoEdit(store, subject, number);
  for (const { id, number, field } of values.toReversed()) {
    if (field === undefined) {
      await saveCorrection({ store, rebuilder }, id, { author, edits: [{ op: 'undo', number }] });
      continue;
    }
    await appendInput(store, id, (inputs) => {
      const valuesUpTo = (last: number): Supplied => metadataIn(inputs.filter((input) => input.number <= last)).values;
      const now = metadataIn(inputs);
      const { [field]: answer, ...others } = now.values;
      if (answer === undefined || answer !== valuesUpTo(number)[field])
        throw new MinutebookError('conflict', 'The metadata of that file has changed since.');
      const before = valuesUpTo(number - 1)[field];
      return {
        kind: 'metadata',
        at: null,
        data: { ...now, values: { ...others, ...(before && { [field]: before }) } },
      };
    });
    await afterSaving(rebuildExtracted(store, rebuilder, id));
  }
}
