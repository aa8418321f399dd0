import { expect, it } from 'vitest';
import { poorPagesText } from '#apps/cli/views/report-view.ts';
import { qualityOf } from '#pipeline/store/records/quality.ts';
import { summarise } from '#pipeline/store/records/summary.ts';
import type { Box } from '#schemas/pages.ts';
import { openMeeting, readAs } from '#tests/pipeline/corrections/meeting.ts';

it.each([
  [{}, /minutebook reread/],
  [{ secondEngine: true } as const, /--transcribe unreadable/],
])('names the next step for a poor page %j', async (own, step) => {
  const { original } = await openMeeting({ scan: readAs({}, { poorText: true, ...own }) });
  expect(original.extraction.coverage.poorPages).toEqual([1]);
  expect(original.issues.find(({ code }) => code === 'OCR_LOW_CONFIDENCE')?.message).toMatch(step);
  const summary = summarise(original);
  expect(summary.status).toBe('read');
  // Two meetings of one file share the page.
  const meetings = ['file', 'later'].map((id) => ({ id, name: 'minutes.pdf', summary }));
  const quality = qualityOf(meetings, new Map([['later', 'file']]));
  expect(quality.poorPages).toBe(1);
  expect(poorPagesText(quality).split('\n')).toEqual([expect.stringMatching(step)]);
});

it('does not count handwriting as a poor page', async () => {
  const { original } = await openMeeting({ scan: readAs({}, { poorText: true, handwritten: true }) });
  expect(original.extraction.coverage.poorPages).toBeUndefined();
});

it('shows where ink stays unread, in a warning that can be dismissed', async () => {
  const box: Box = [70, 300, 200, 12];
  const { original, correct } = await openMeeting({ scan: readAs({}, { unreadInk: [box] }) });
  const at = original.issues.findIndex(({ code }) => code === 'TEXT_LOST');
  expect(original.issues[at]).toMatchObject({ severity: 'warning', evidence: [{ page: 1, box }] });
  expect((await correct({ op: 'dismiss', issue: `/issues/${at}` })).issues[at]?.dismissed).toBe(true);
});

it('warns about a decision with unread ink beside it, and not about one with ink further off', async () => {
  const { items } = (await openMeeting({ scan: readAs({}, {}) })).original;
  const item = items.findIndex(({ decisions }) => decisions.length > 0);
  const [x = 0, y = 0, width = 0, height = 0] = items[item]?.decisions[0]?.evidence[0]?.box ?? [];
  const warnedAt = async (gap: number) => {
    const unreadWords: Box[] = [[x + width + gap, y + height / 3, 20, height / 3]];
    const { issues } = (await openMeeting({ scan: readAs({}, { unreadWords }) })).original;
    return issues.filter(({ code }) => code === 'TEXT_LOST').map(({ path }) => path);
  };
  expect(await warnedAt(6)).toContain(`/items/${item}/decisions/0`);
  expect(await warnedAt(300)).toEqual([]);
});
