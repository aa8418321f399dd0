// Lists the undecided disputes of all documents in groups: the most frequent first, each with one example.

import * as z from 'zod';
import { recurrenceOf, undecidedDisputes } from '../../../schemas/dispute.ts';
import type { DamagedDocument } from '../documents/damaged.ts';
import { meetingsWithInputs } from '../documents/damaged.ts';
import { defineTask } from '../task.ts';

export const recurringDisputes = defineTask({
  input: z.strictObject({}),
  async run({ store }) {
    const damaged: DamagedDocument[] = [];
    const found = await Array.fromAsync(meetingsWithInputs(store, damaged), ({ state: { id, record } }) =>
      undecidedDisputes(record).map((dispute) => ({ id, dispute })),
    );
    const groups = [...Map.groupBy(found.flat(), ({ dispute }) => recurrenceOf(dispute)).values()]
      .flatMap((all) =>
        all.slice(0, 1).map((example) => ({ meetings: new Set(all.map(({ id }) => id)).size, ...example })),
      )
      .sort((a, b) => b.meetings - a.meetings);
    return { groups, damaged };
  },
});
