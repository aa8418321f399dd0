// Queues the documents again that have neither a result nor a job.
import { buildWith } from '../../../pipeline/config/current-build.ts';
import { resolveConfiguration } from '../../../pipeline/config/options.ts';
import { demandRedis } from '../../../pipeline/config/services.ts';
import { queuePlaceOf } from '../../../pipeline/queue/jobs.ts';
import { openQueues } from '../../../pipeline/queue/queues.ts';
import { demandFitRedis } from '../../../pipeline/queue/redis.ts';
import { sweep as sweepStore } from '../../../pipeline/queue/sweep.ts';
import { readingOptions } from '../../runs/options.ts';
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
