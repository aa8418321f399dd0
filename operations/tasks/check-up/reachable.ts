// Says whether the store answers.

import * as z from 'zod';
import { isReachable } from '../../../pipeline/store/objects/probe.ts';
import { defineTask } from '../task.ts';

export const storeIsReachable = defineTask({ input: z.strictObject({}), run: ({ store }) => isReachable(store) });
