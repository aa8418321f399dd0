// Parses S3 event notifications as MinIO, Versity, Amazon SNS and Amazon EventBridge send them.
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';

const name = z.string().max(1_024);
const location = z.object({
  bucket: z.object({ name }),
  object: z.object({ key: z.string().max(4_096), versionId: name.nullish(), 'version-id': name.nullish() }),
});

const record = z.object({ eventName: name, s3: location.extend({ configurationId: name.nullish() }) });
const unwrapped = z.union([
  z.object({ Records: z.array(record).max(1_000) }).describe('S3 notification'),
  z.object({ 'detail-type': name, detail: location }).describe('EventBridge event'),
  z.object({ Event: z.literal('s3:TestEvent') }).describe('test event'),
]);
const snsMessage = z
  .object({
    Type: z.enum(['Notification', 'SubscriptionConfirmation', 'UnsubscribeConfirmation']),
    Message: z.string(),
    TopicArn: name.optional(),
    Token: z.string().max(4_096).optional(),
  })
  .describe('SNS message');

/** Other fields are dropped, among them every URL. */
export const s3Notification = z.union([...unwrapped.options, snsMessage], {
  error: 'Expected an S3 notification, an EventBridge event or an SNS message',
});

export type S3Notification = z.infer<typeof s3Notification>;

export type S3Event =
  /** `keys` are the possible readings of the object's key, the likeliest first. */
  | { readonly kind: 'created'; readonly bucket: string; readonly keys: readonly string[]; readonly versionId?: string }
  | { readonly kind: 'ignored'; readonly reason: string; readonly key?: string; readonly details?: object };

/** Versity S3 Gateway sends this configuration id, and does not encode keys. */
const versityWebhook = 'webhook-global';

export function eventsOf(body: S3Notification): S3Event[] {
  if ('Records' in body)
    return body.Records.map(({ eventName, s3 }) =>
      objectEvent(/^(?:s3:)?ObjectCreated:/.test(eventName), s3, s3.configurationId !== versityWebhook),
    );
  if ('detail' in body) return [objectEvent(body['detail-type'] === 'Object Created', body.detail, false)];
  if ('Event' in body) return [{ kind: 'ignored', reason: 'This is a test event.' }];
  if (body.Type === 'Notification') return eventsOf(unwrap(body.Message));
  if (body.Type === 'UnsubscribeConfirmation') return [{ kind: 'ignored', reason: 'The SNS subscription has ended.' }];
  const reason = 'Confirm the subscription with `aws sns confirm-subscription`; the log has the topic and token.';
  return [{ kind: 'ignored', reason, details: { topic: body.TopicArn, token: body.Token } }];
}

function objectEvent(isCreation: boolean, { bucket, object }: z.infer<typeof location>, isEncoded: boolean): S3Event {
  const decoded = formDecoded(object.key);
  const keys = isEncoded ? ([decoded, object.key] as const) : ([object.key, decoded] as const);
  if (!isCreation) return { kind: 'ignored', reason: 'The event is not an object creation.', key: keys[0] };
  const versionId = object.versionId ?? object['version-id'];
  return { kind: 'created', bucket: bucket.name, keys: [...new Set(keys)], ...(versionId && { versionId }) };
}

/** A key that cannot be decoded, such as `100% final.pdf`, was not encoded. */
function formDecoded(key: string): string {
  try {
    return decodeURIComponent(key.replaceAll('+', ' '));
  } catch {
    return key;
  }
}

function unwrap(message: string): z.infer<typeof unwrapped> {
  try {
    return unwrapped.parse(JSON.parse(message));
  } catch (error) {
    throw new MinutebookError('bad_args', 'The SNS message does not contain an S3 event.', { cause: error });
  }
}
