// Writes every dataset, index and website that the store remembers.

import * as z from 'zod';
import { lockUpdates } from '#operations/updates/lock.ts';
import { type PlaceHooks, updateEachOutput } from '#operations/updates/outputs.ts';
import { outputKind } from '#schemas/updates.ts';
import { type Call, defineTask } from '../task.ts';

export const updateOutputs = defineTask({
  input: z.strictObject({
    /** Also those whose inputs have not changed. */
    force: z.boolean().default(false),
    kinds: z.array(outputKind).optional(),
    /** For a server, which does not wait for an update of the sources. `restart` lists everything first. */
    logs: z.enum(['follow', 'restart']).optional(),
  }),
  async run(context, { logs, ...scope }, call: Call<PlaceHooks>) {
    await using _lock = logs ? undefined : await lockUpdates(context.store);
    if (logs) context.catalogue.followLogs?.(logs === 'restart');
    return { outputs: await updateEachOutput(context, { ...scope, followsLogs: logs === 'follow' }, call) };
  },
});
