// Masks a name in the whole archive, later imports included. Repeating it finishes an interrupted call.

import * as z from 'zod';
import { addArchiveMask } from '../../../pipeline/review/archive-masks.ts';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import type { Call } from '../task.ts';
import { defineTask } from '../task.ts';

export interface MaskHooks {
  /** Takes the number of files to search, and returns a function to call after each. */
  readonly onStart?: (files: number) => () => void;
}

export const addMask = defineTask({
  input: z.strictObject({ name: z.string(), author: z.string().optional() }),
  run: (context, { name, author }, { onStart }: Call<MaskHooks>) =>
    addArchiveMask(context, name, localAuthor(author), onStart),
});
