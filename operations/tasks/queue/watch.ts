// Follows the queue of a store. The caller asks for its state as often as it likes, and closes it.
import * as z from 'zod';
import { countJobs } from '#assist/runs/jobs.ts';
import { queuePlaceOf } from '#pipeline/jobs/queue/jobs.ts';
import { watchProgress } from '#pipeline/jobs/queue/progress.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { demandRedis } from '#pipeline/system/config/services.ts';
import { defineTask } from '../task.ts';

export const watchQueue = defineTask({
  input: z.strictObject({}),
  async run({ store }) {
    const redis = await demandRedis();
    const { pipelineVersion } = buildWith(defaultConfiguration);
    const watch = watchProgress({ redis, place: await queuePlaceOf(store), pipelineVersion });
    return {
      now: async () => ({ ...(await watch.now()), modelJobs: await countJobs(store) }),
      [Symbol.asyncDispose]: () => watch.close(),
    };
  },
});
