// Gives the corrections of a document, with its record and revision.

import * as z from 'zod';
import { findCorrections } from '../../../pipeline/review/corrections/state.ts';
import { byPrefix } from '../documents/ids.ts';
import { defineTask } from '../task.ts';

export const corrections = defineTask({
  input: byPrefix.extend({ warmUp: z.boolean().default(false).describe('prepare the workers for a correction') }),
  async run({ store, rebuilder }, { id, warmUp }) {
    const state = await findCorrections(store, id);
    if (warmUp) rebuilder.warmUp?.(state.id);
    return state;
  },
});
