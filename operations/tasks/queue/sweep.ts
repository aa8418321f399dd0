// Queues the documents again that have neither a result nor a job.

import { readingOptions } from '#operations/runs/options.ts';
import { queuePlaceOf } from '#pipeline/jobs/queue/jobs.ts';
import { openQueues } from '#pipeline/jobs/queue/queues.ts';
import { demandFitRedis } from '#pipeline/jobs/queue/redis.ts';
import { sweep as sweepStore } from '#pipeline/jobs/queue/sweep.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import { demandRedis } from '#pipeline/system/config/services.ts';
import { defineTask } from '../task.ts';

export const sweep = defineTask({
  input: readingOptions,
  async run({ store }, options) {
    const redis = await demandRedis();
    await demandFitRedis(redis);
    const build = buildWith(resolveConfiguration(options));
    const queues = openQueues({ redis, place: await queuePlaceOf(store), version: build.version, patient: false });
    return sweepStore(store, build, queues).finally(() => queues.close());
  },
});
