// Lists the documents that have corrections.

import * as z from 'zod';
import { isCleared } from '../../../pipeline/public/clearance.ts';
import { standingOf } from '../../../pipeline/public/standing.ts';
import { readAnswer } from '../../../pipeline/store/edits/publication-answers.ts';
import type { DamagedDocument } from '../documents/damaged.ts';
import { meetingsWithInputs } from '../documents/damaged.ts';
import { defineTask } from '../task.ts';

export const correctedDocuments = defineTask({
  input: z.strictObject({}),
  async run({ store }) {
    const damaged: DamagedDocument[] = [];
    const all = await Array.fromAsync(
      meetingsWithInputs(store, damaged),
      async ({ state: { record, status, corrections } }) => ({
        id: record.id,
        name: record.file.name,
        status,
        corrections: corrections.length,
        unanchored: record.review?.unanchored.length ?? 0,
        cleared:
          standingOf({ answer: await readAnswer(store, record.file.sha256) }, { isApproved: isCleared(record) })
            .state === 'public',
      }),
    );
    return { documents: all.filter(({ corrections }) => corrections > 0), damaged };
  },
});
