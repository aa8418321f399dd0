// The work of a server that outlasts one request. Each service keeps its state in memory, and hides the store.

import type { UploadContext } from '#pipeline/jobs/intake/upload-batch.ts';
import { UploadBatch } from '#pipeline/jobs/intake/upload-batch.ts';
import { Builds } from './builds/builds.ts';
import { ModelConnection } from './model/connection.ts';
import { Outputs } from './outputs.ts';
import type { KeepPending, PendingOptions } from './pending-notifications.ts';
import { openPendingNotifications } from './pending-notifications.ts';
import type { Log, ServiceContext } from './resources.ts';
import { openSessions, type Sessions } from './sessions.ts';
import { LearningJobs } from './teaching/jobs.ts';
import { Updates } from './updates.ts';

export interface Services {
  readonly model: ModelConnection;
  readonly builds: Builds;
  readonly updates: Updates;
  readonly outputs: Outputs;
  readonly learning: LearningJobs;
  /** `batch` is from `intake.openBatch`. */
  openUpload(batch: string, options: Omit<UploadContext, 'intake' | 'store' | 'rebuilder'>): UploadBatch;
  openPendingNotifications<Notification>(options: PendingOptions<Notification>): KeepPending<Notification>;
  openSessions<Key extends { readonly hash: Buffer }>(keys: readonly Key[]): Sessions<Key>;
}

export function openServices(context: ServiceContext, log: Log): Services {
  const builds = new Builds(context);
  return {
    model: new ModelConnection(context, log),
    builds,
    updates: new Updates(context, builds, log),
    outputs: new Outputs(context, builds, log),
    learning: new LearningJobs(context),
    openUpload: (batch, options) => new UploadBatch(batch, { ...context, ...options }),
    openPendingNotifications: (options) => openPendingNotifications(context, options, log),
    // The key of a local app ends with its process.
    openSessions: (keys) => openSessions(keys, context.isLocal ? null : context.store),
  };
}
