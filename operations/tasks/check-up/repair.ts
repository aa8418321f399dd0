// Takes in both sides of sync conflicts, and accepts the loss of missing corrections.

import * as z from 'zod';
import { repairHistories } from '../../repair.ts';
import { defineTask } from '../task.ts';

export const repair = defineTask({
  input: z.strictObject({}),
  run: async (context) => ({ repaired: (await Array.fromAsync(repairHistories(context))).length }),
});
