// Imports the objects that S3 event notifications announce.

import { otherwise } from '../answers.ts';
import type { App, ServerContext } from '../app.ts';
import { type NoticeVerdict, noticeAnswer } from '../messages.ts';
import type { Room } from '../room.ts';
import { eventsOf, type S3Event, s3Notification } from '../s3-events.ts';
import { take } from '../taking.ts';

export function addBucketNotices(app: App, context: ServerContext, room: Room): void {
  app.register(async (scope) => {
    // SNS sends JSON as text/plain.
    scope.removeContentTypeParser('text/plain');
    scope.addContentTypeParser('text/plain', { parseAs: 'string' }, scope.getDefaultJsonParser('error', 'error'));
    addRoute(scope.withTypeProvider(), context, room);
  });
}

function addRoute(app: App, context: ServerContext, room: Room): void {
  app.post(
    '/v1/events/s3',
    {
      config: { scope: 'events' },
      schema: {
        summary: 'Receive an S3 event notification',
        description: 'Responds once all new objects are stored and queued. Resend the notification after a 503.',
        body: s3Notification,
        response: { 200: noticeAnswer, ...otherwise },
      },
    },
    async ({ body, log }, reply) => {
      const events = eventsOf(body);
      const leave = events.some(({ kind }) => kind === 'created') ? await room.enter() : null;
      try {
        const documents: NoticeVerdict[] = [];
        for (const event of events) {
          const verdict = await handleEvent(context, event);
          documents.push(verdict);
          if (verdict.result === 'taken') log.info({ document: verdict.id, result: verdict.result }, 'notice');
          else {
            const reason = verdict.result === 'refused' ? verdict.problem.code : verdict.reason;
            log.warn({ ...logFields(event), result: verdict.result, reason }, 'S3 event ignored');
          }
        }
        return await reply.code(200).send({ documents });
      } finally {
        leave?.();
      }
    },
  );
}

async function handleEvent({ intake, bucket }: ServerContext, event: S3Event): Promise<NoticeVerdict> {
  if (event.kind === 'ignored') return ignored(event.reason, event.key);
  const keys = event.keys.filter((key) => bucket?.leadsTo(event.bucket, key));
  if (keys.length === 0) return ignored('The object is outside the --take-from location.', event.keys[0]);
  for (const key of keys) {
    const content = await bucket?.open(event.bucket, key);
    if (content) return take(intake, content, nameOf(key));
  }
  return ignored('The object no longer exists.', keys[0]);
}

function ignored(reason: string, key = ''): NoticeVerdict {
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
