// Counts the other places that a correction fits. Null if there is no catalogue, which could take minutes to build.

import * as z from 'zod';
import { statusOfFile } from '../../../catalogue/file-status.ts';
import { findOffer } from '../../../catalogue/look-alikes/offers.ts';
import { documentId } from '../documents/ids.ts';
import { defineTask } from '../task.ts';

export const countLookAlikes = defineTask({
  input: z.strictObject({ document: documentId, number: z.int().positive() }),
  async run({ store, catalogue }, source) {
    if ((await statusOfFile(catalogue.file())) !== 'catalogue') return null;
    return (await findOffer(store, (use) => catalogue.read(false, use), source)).lookAlikes.length;
  },
});
