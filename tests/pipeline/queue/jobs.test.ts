// The retry budget of a job, and which failed attempts count against a document.
import { expect, it, onTestFinished, vi } from 'vitest';
import { backoffAfter, documentErrorIn, stalledReason } from '#pipeline/jobs/queue/jobs.ts';
import { queueLimits } from '#pipeline/jobs/queue/limits.ts';

it('retries for nine minutes on average', () => {
  const random = vi.spyOn(Math, 'random').mockReturnValue(0.5);
  onTestFinished(() => random.mockRestore());
  const waits = Array.from({ length: queueLimits.attempts - 1 }, (_, index) => backoffAfter(index + 1));
  expect(waits.reduce((sum, wait) => sum + wait)).toBe(9 * 60_000);
});

it.each([
  [stalledReason, 'internal'],
  ['not_pdf', 'not_pdf'],
  ['disk_full', null],
  ['child minutebook:ocr:o-1 failed', null],
  [undefined, null],
])('takes the reason %s for the error %s', (reason, code) => {
  expect(documentErrorIn(reason)).toBe(code);
});
