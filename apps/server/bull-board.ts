// Bull Board: a page that shows the jobs in Redis to keys with the scope `admin`.
import { createBullBoard } from '@bull-board/api';
import { BullMQAdapter } from '@bull-board/api/bullMQAdapter';
import { FastifyAdapter } from '@bull-board/fastify';
import { Queue } from 'bullmq';
import { prefixOf, queueNames } from '#pipeline/jobs/queue/jobs.ts';
import { connectRedis } from '#pipeline/jobs/queue/redis.ts';
import type { App } from './app.ts';

const basePath = '/admin/queues';

/** What the page needs beyond the default policy: its own scripts, styles and requests. */
const policy =
  "default-src 'none'; script-src 'self' 'unsafe-inline'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self'; connect-src 'self'; frame-ancestors 'none'; base-uri 'self'";

export interface BoardAddress {
  readonly redis: URL;
  /** From `queuePlaceOf`. */
  readonly place: string;
  readonly version: string;
}

/**
 * Add it after the auth hook. It is read-only, so that no other page in an administrator's browser can change jobs.
 */
export async function addBullBoard(app: App, { redis, place, version }: BoardAddress): Promise<void> {
  const connection = connectRedis(redis, { patient: false });
  const prefix = prefixOf(place, version);
  const queues = queueNames.map((name) => new Queue(name, { connection, prefix }));
  for (const queue of queues) queue.on('error', () => undefined);
  const serverAdapter = new FastifyAdapter();
  serverAdapter.setBasePath(basePath);
  createBullBoard({ queues: queues.map((queue) => new BullMQAdapter(queue, { readOnlyMode: true })), serverAdapter });
  await app.register(
    async (board) => {
      board.addHook('onSend', async (_request, reply) => void reply.header('content-security-policy', policy));
      await board.register(serverAdapter.registerPlugin());
    },
    { prefix: basePath },
  );
  app.addHook('onClose', async () => {
    await Promise.allSettled(queues.map((queue) => queue.close()));
    connection.disconnect();
  });
}
