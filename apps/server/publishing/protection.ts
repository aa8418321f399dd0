// Shows the archivist what a document inherits, and repairs damaged histories.

import { setTimeout } from 'node:timers/promises';
import * as z from 'zod';
import type { App, ServerContext } from '../app.ts';
import { addTaskRoute } from '../task-route.ts';

/** Milliseconds that opening a document waits, because a large update of the catalogue can take minutes. */
const openingWait = 1_000;

/** Call before adding the routes of corrections. */
export function addProtection(app: App, { archive }: ServerContext): void {
  app.addHook('preHandler', async ({ method, routeOptions, log }) => {
    if (method !== 'GET' || routeOptions.url !== '/v1/documents/:id/corrections') return;
    // The archivist must be able to open a document whatever is wrong with the archive.
    const warn = (): void => log.warn('masks and closures have not reached other versions yet');
    const done = archive.run('inheritEarly', { always: true }).then(({ problem }) => problem && warn(), warn);
    await Promise.race([done, setTimeout(openingWait, null, { ref: false })]);
  });
  const summary = 'Take in both sides of sync conflicts, and accept the loss of missing corrections';
  addTaskRoute(app, archive, {
    method: 'POST',
    url: '/v1/repairs',
    scope: 'review',
    summary,
    response: z.strictObject({ repaired: z.int() }),
    task: 'repair',
  });
}
