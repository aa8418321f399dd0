// Imports the objects that S3 event notifications announce.

import { setTimeout as sleep } from 'node:timers/promises';
import type { FastifyBaseLogger } from 'fastify';
import type { App, ServerContext } from '../app.ts';
import type { UploadSlots } from '../backpressure.ts';
import { acceptObject } from '../file-results.ts';
import { errorResponses } from '../responses.ts';
import { eventsOf, type S3Event, type S3Notification, s3Notification } from '../s3-events.ts';
import { type NotificationResult, notificationResponse } from '../schemas.ts';

export function addS3Notifications(app: App, context: ServerContext, slots: UploadSlots): void {
  app.register(async (scope) => {
    // SNS sends JSON as text/plain.
    scope.removeContentTypeParser('text/plain');
    scope.addContentTypeParser('text/plain', { parseAs: 'string' }, scope.getDefaultJsonParser('error', 'error'));
    addRoute(scope.withTypeProvider(), context, slots);
  });
}

function addRoute(app: App, context: ServerContext, slots: UploadSlots): void {
  const keepPending = context.services.openPendingNotifications({
    schema: s3Notification,
    place: context.bucket?.place ?? null,
    retryAfterSeconds: context.limits.retryAfterSeconds,
    importObjects: (body) => importObjects(body, context, slots, app.log),
  });
  app.post(
    '/v1/events/s3',
    {
      config: { scope: 'events' },
      schema: {
        summary: 'Receive an S3 event notification',
        description:
          'Responds once all new objects are stored and queued. Resend the notification after a 503. ' +
          'If that takes too long for EventBridge or SNS, the response is 202 without documents, and the import goes on.',
        body: s3Notification,
        response: { 200: notificationResponse, 202: notificationResponse, ...errorResponses },
      },
    },
    async ({ body, log }, reply) => {
      const importing = importObjects(body, context, slots, log);
      const hasDeadline = !('Records' in body);
      const deadline = hasDeadline ? [sleep(context.limits.notificationSeconds * 1000, null, { ref: false })] : [];
      const documents = await Promise.race([importing, ...deadline]);
      if (documents !== null) return reply.code(200).send({ documents });
      await keepPending(body, importing);
      return reply.code(202).send({ documents: [] });
    },
  );
}

async function importObjects(
  body: S3Notification,
  context: ServerContext,
  slots: UploadSlots,
  log: FastifyBaseLogger,
): Promise<NotificationResult[]> {
  const events = eventsOf(body);
  using _slot = events.some(({ kind }) => kind === 'created') ? await slots.acquire() : null;
  const documents: NotificationResult[] = [];
  for (const event of events) {
    const file = await handleEvent(context, event);
    documents.push(file);
    if (file.result === 'taken') log.info({ document: file.id, result: file.result }, 'notice');
    else {
      const reason = file.result === 'refused' ? file.problem.code : file.reason;
      log.warn({ ...logFields(event), result: file.result, reason }, 'S3 event ignored');
    }
  }
  return documents;
}

async function handleEvent({ intake, bucket }: ServerContext, event: S3Event): Promise<NotificationResult> {
  if (event.kind === 'ignored') return ignored(event.reason, event.key);
  const keys = event.keys.filter((key) => bucket?.mayImport(event.bucket, key));
  if (keys.length === 0) return ignored('The object is outside the --take-from location.', event.keys[0]);
  for (const key of keys) {
    const content = await bucket?.open(event.bucket, key, event.versionId);
    if (content) return acceptObject(intake, content, `s3://${event.bucket}/${key}`);
  }
  return ignored('The object no longer exists.', keys[0]);
}

function ignored(reason: string, key = ''): NotificationResult {
  return { result: 'passed-over', name: nameOf(key), reason };
}

function nameOf(key: string): string {
  return key.split('/').at(-1) ?? key;
}

function logFields(event: S3Event): object {
  return event.kind === 'created'
    ? { bucket: event.bucket, object: event.keys[0] }
    : { object: event.key, ...event.details };
}
