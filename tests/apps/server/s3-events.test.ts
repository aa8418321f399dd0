import { expect, it, onTestFinished, vi } from 'vitest';
import { buildServer } from '#apps/server/server.ts';
import { startMock } from '#tests/servers/mock.ts';
import { granted, testContext } from './context.ts';

/** Posts as SNS does, and returns the response with what was logged. */
async function post(body: unknown) {
  const log = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => log.mockRestore());
  const { key, known } = await granted('events');
  const app = await buildServer({ context: testContext(known), board: null, logLevel: 'warn' });
  const response = await app.inject({
    method: 'POST',
    url: '/v1/events/s3',
    headers: { authorization: `Basic ${btoa(`sns:${key}`)}`, 'content-type': 'text/plain; charset=UTF-8' },
    payload: JSON.stringify(body),
  });
  await app.close();
  return { status: response.statusCode, log: log.mock.calls.join('') };
}

const testEvent = { Service: 'Amazon S3', Event: 's3:TestEvent' };
const deleted = {
  'detail-type': 'Object Deleted',
  detail: { bucket: { name: 'scans' }, object: { key: 'new/a.pdf' } },
};

it.each([
  ['a test event', testEvent, 'test event'],
  ['a test event from SNS', { Type: 'Notification', Message: JSON.stringify(testEvent) }, 'test event'],
  ['a deletion', deleted, 'new/a.pdf'],
])('acknowledges and logs %s, even while the queue is down', async (_, body, logged) => {
  expect(await post(body)).toEqual({ status: 200, log: expect.stringContaining(logged) });
});

it('logs the token of an SNS subscription and fetches none of its URLs', async () => {
  const { url, requests } = await startMock(() => ({}));
  const body = {
    Type: 'SubscriptionConfirmation',
    Message: '',
    Token: 'abc123',
    SubscribeURL: url,
    SigningCertURL: url,
  };
  expect(await post(body)).toEqual({ status: 200, log: expect.stringContaining('abc123') });
  expect(requests).toEqual([]);
});

it.each([{ Type: 'Notification', Message: 'hello' }, {}, 'text'])('rejects %j', async (body) => {
  expect((await post(body)).status).toBe(400);
});
