// Lists the other places that one correction fits, or that any earlier correction fits.

import * as z from 'zod';
import { findOffer } from '../../../catalogue/look-alikes/offers.ts';
import { documentId } from '../documents/ids.ts';
import { defineTask } from '../task.ts';

export const lookAlikes = defineTask({
  input: z.strictObject({ source: z.strictObject({ document: documentId, number: z.int().positive() }).optional() }),
  async run({ store, catalogue }, { source }) {
    await catalogue.caughtUp();
    return findOffer(store, (use) => catalogue.read(false, use), source);
  },
});
