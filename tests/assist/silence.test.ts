import { expect, it, onTestFinished, vi } from 'vitest';
import { openClient } from '#assist/endpoint/client.ts';
import { testRequest } from '#assist/reading/request.ts';
import { startScriptedModel } from '../servers/model.ts';
import { settings } from './samples.ts';

it('says after a minute of silence when the next try comes', async () => {
  using server = await startScriptedModel(() => undefined);
  const client = await openClient({ url: server.url, timeoutSeconds: 600 });
  const [stop, onSilence] = [new AbortController(), vi.fn()];
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'], now: new Date('2031-03-04T10:00Z') });
  onTestFinished(() => void vi.useRealTimers());
  const asking = client(testRequest(settings), stop.signal, undefined, undefined, onSilence).catch(() => 'stopped');
  await vi.advanceTimersByTimeAsync(0);
  await vi.advanceTimersByTimeAsync(59_000);
  expect(onSilence).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(onSilence.mock.calls).toMatchObject([[{ until: '2031-03-04T10:10:00.000Z', isLastTry: false }, {}]]);
  stop.abort();
  expect([await asking, onSilence.mock.calls[0]?.[1].aborted]).toEqual(['stopped', true]);
});
