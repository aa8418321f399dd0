// Proposes each organization of the archive with its bodies and currency.

import * as z from 'zod';
import { listProposals } from '../../../catalogue/links/edits/proposals.ts';
import { readEdits } from '../../../catalogue/links/edits/repository.ts';
import { portable } from '../../../catalogue/portable.ts';
import { defineTask } from '../task.ts';

export const proposeOrganizations = defineTask({
  input: z.strictObject({}),
  async run({ store, catalogue }) {
    const edits = await readEdits(store);
    const proposals = await catalogue.read(false, portable(listProposals, edits));
    return { latest: edits.findLast((edit) => edit.subject === 'organization') ?? null, proposals };
  },
});
