import { expect, it, onTestFinished, vi } from 'vitest';
import { errorReply, type Reply } from '#assist/endpoint/reply.ts';
import { runJobs } from '#assist/runs/job-runner.ts';
import { addJob, countJobs, isMarked, listJobs, newGroup } from '#assist/runs/jobs.ts';
import { answerTo, archiveOf, minutes, settings } from '../assist/samples.ts';
import { withBoundary } from '../protected.ts';

/** A worker on a volume of several meetings. */
async function work(
  origin: Parameters<typeof newGroup>[0],
  replyTo: (text: string, earlier: number) => Reply,
  length = 2,
) {
  const { store, rebuilder, id } = await archiveOf(...Array.from({ length }, (_, i) => minutes(2031 + i)));
  const group = newGroup(origin, origin === 'selected' ? {} : { modelReads: 'all' });
  await addJob(store, id, group);
  const [stop, sent, passes] = [new AbortController(), [] as string[], vi.fn()];
  const running = runJobs({
    ...{ ...withBoundary(store), rebuilder, settings, jobs: 1, signal: stop.signal, retryPause: 0 },
    async client({ body, text }, _signal, meter) {
      const post = async () => ({ reply: replyTo(text, sent.push(text) - 1) });
      return (await (meter?.(body, post) ?? post())).reply;
    },
    exclusively: (pass) => pass(stop.signal).then(passes),
    onReport: () => undefined,
    onError: (message) => expect.unreachable(message),
  });
  onTestFinished(() => {
    stop.abort();
    return running;
  });
  const hasEnded = async () =>
    ['batch', 'selected'].includes(origin) ? (await countJobs(store)).waiting === 0 : passes.mock.calls.length;
  await vi.waitUntil(hasEnded, 55_000);
  return { sent, hasFailed: await isMarked(store, group.id, 'failed') };
}

it.each(['uploads', 'app'] as const)(
  'leaves the jobs of %s to the endpoint that they were meant for',
  async (origin) => {
    expect((await work(origin, () => errorReply(500, ''))).sent).toEqual([]);
  },
);

it('keeps a job while the key is wrong', async () => {
  const result = await work('batch', (text, earlier) =>
    earlier < 6 ? errorReply(401, '') : { answer: answerTo(text) },
  );
  expect([result.sent.length, result.hasFailed]).toEqual([8, false]);
});

it('gives up on a request that keeps failing, and pays for an unusable answer once', async () => {
  const { sent, hasFailed } = await work('batch', (text) =>
    text.includes('2031') ? { failure: 'invalid' } : errorReply(400, ''),
  );
  expect(['2031', '2032'].map((year) => sent.filter((text) => text.includes(year)).length)).toEqual([1, 3]);
  expect(hasFailed).toBe(true);
});

it('sends only the selected meeting, and keeps the job of its file', async () => {
  const { store, id } = await archiveOf(minutes());
  await addJob(store, id, newGroup('batch', { transcribe: 'all' }));
  await addJob(store, id, newGroup('selected', {}));
  expect(await listJobs(store)).toHaveLength(2);
  expect((await work('selected', (text) => ({ answer: answerTo(text) }))).sent).toEqual([
    expect.stringContaining('2031'),
  ]);
});

it('stops a group after three useless answers', async () => {
  const { sent, hasFailed } = await work('batch', () => ({ failure: 'invalid' }), 5);
  expect([sent.length, hasFailed]).toEqual([3, true]);
});
