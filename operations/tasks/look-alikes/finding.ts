// Finds the look-alikes of a correction.
import * as z from 'zod';
import { statusOfFile } from '#catalogue/file-status.ts';
import { findOffer } from '#catalogue/look-alikes/offers.ts';
import { documentId } from '../documents/stored.ts';
import { defineTask } from '../task.ts';

/** Lists the other places that one correction fits, or that any earlier correction fits. */
export const lookAlikes = defineTask({
  input: z.strictObject({ source: z.strictObject({ document: documentId, number: z.int().positive() }).optional() }),
  async run({ store, catalogue }, { source }) {
    await catalogue.caughtUp();
    return findOffer(store, (use) => catalogue.read(false, use), source);
  },
});

/**
 * Counts the other places that a correction fits. Null if there is no catalogue, which could take minutes to build.
 */
export const countLookAlikes = defineTask({
  input: z.strictObject({ document: documentId, number: z.int().positive() }),
  async run({ store, catalogue }, source) {
    if ((await statusOfFile(catalogue.file())) !== 'catalogue') return null;
    return (await findOffer(store, (use) => catalogue.read(false, use), source)).lookAlikes.length;
  },
});
