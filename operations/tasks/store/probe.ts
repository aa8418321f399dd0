// Checks that a bucket enforces conditional writes, on which every store relies.
import * as z from 'zod';
import { probeConcurrentWrites } from '../../../pipeline/store/objects/probe.ts';
import { defineTask } from '../task.ts';

export const probeWrites = defineTask({ input: z.strictObject({}), run: ({ store }) => probeConcurrentWrites(store) });
