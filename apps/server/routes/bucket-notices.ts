// Notices of a bucket, as MinIO and AWS send them, into documents of the queue.
import { MinutebookError } from '../../../pipeline/errors.ts';
import { otherwise } from '../answers.ts';
import type { App, Premises } from '../app.ts';
import { bucketNotice, type NoticeVerdict, noticeAnswer } from '../messages.ts';
import type { Room } from '../room.ts';
import { take } from '../taking.ts';

/** Both `s3:ObjectCreated:Put` (MinIO) and `ObjectCreated:Put` (AWS). */
const created = /^(?:s3:)?ObjectCreated:/;

export function addBucketNotices(app: App, premises: Premises, room: Room): void {
  app.post(
    '/v1/events/s3',
    {
      config: { scope: 'events' },
      schema: {
        summary: 'Receive an S3 event notification',
        description: 'Responds once all new objects are stored and queued. Resend the notification after a 503.',
        body: bucketNotice,
        response: { 200: noticeAnswer, ...otherwise },
      },
    },
    async ({ body, log }, reply) => {
      const leave = await room.enter();
      try {
        const documents: NoticeVerdict[] = [];
        for (const { eventName, s3 } of body.Records) {
          const verdict = await follow(premises, eventName, s3.bucket.name, keyIn(s3.object.key));
          documents.push(verdict);
          if (verdict.result === 'taken') log.info({ document: verdict.id, result: verdict.result }, 'notice');
        }
        return await reply.code(200).send({ documents });
      } finally {
        leave();
      }
    },
  );
}

async function follow({ intake, bucket }: Premises, event: string, from: string, key: string): Promise<NoticeVerdict> {
  const name = key.split('/').at(-1) ?? key;
  const pass = (reason: string): NoticeVerdict => ({ result: 'passed-over', name, reason });
  if (!created.test(event)) return pass('The event is not an object creation.');
  if (bucket?.leadsTo(from, key) !== true) return pass('The object is outside the --take-from location.');
  const pieces = await bucket.open(from, key);
  return pieces === null ? pass('The object no longer exists.') : take(intake, pieces, name);
}

/** Keys come as in a form: percent signs, and `+` for a space. */
function keyIn(encoded: string): string {
  try {
    return decodeURIComponent(encoded.replaceAll('+', ' '));
  } catch (error) {
    throw new MinutebookError('bad_args', 'The key of an object is not URL-encoded.', { cause: error });
  }
}
