// Lists the masks of the whole archive.

import * as z from 'zod';
import { readArchiveMasks } from '#pipeline/store/edits/archive-masks.ts';
import { defineTask } from '../task.ts';

export const masks = defineTask({ input: z.strictObject({}), run: ({ store }) => readArchiveMasks(store) });
