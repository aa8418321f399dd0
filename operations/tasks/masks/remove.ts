// Removes a mask of the whole archive, by its name or id.

import { removeArchiveMask } from '../../../pipeline/review/archive-masks.ts';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import type { Call } from '../task.ts';
import { defineTask } from '../task.ts';
import type { MaskHooks } from './add.ts';
import { addMask } from './add.ts';

export const removeMask = defineTask({
  input: addMask.input,
  run: (context, { name, author }, { onStart }: Call<MaskHooks>) =>
    removeArchiveMask(context, name, localAuthor(author), onStart),
});
