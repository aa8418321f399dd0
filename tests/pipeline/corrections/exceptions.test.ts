import { describe, expect, it } from 'vitest';
import { goldOf } from '#pipeline/jobs/review/corrections/gold.ts';
import { correctionHistory } from '#pipeline/jobs/review/corrections/history.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { IssueCode } from '#schemas/codes.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { add } from './guild.ts';
import { openMeeting } from './meeting.ts';

const printing = (from: string, to: string) => ({ misread: (line: string) => line.replace(from, to) });
const issuesOf = ({ issues }: MinutesRecord, wanted: IssueCode) => issues.filter(({ code }) => code === wanted);
const dismiss = ({ issues }: MinutesRecord, wanted: IssueCode): Edit => ({
  op: 'dismiss',
  issue: `/issues/${issues.findIndex(({ code }) => code === wanted)}`,
});

describe('accepting', () => {
  it('confirms facts without changing them, and keeps them when the extraction changes', async () => {
    const { original, inputs, correct, extract } = await openMeeting();
    const facts = ['date', 'endTime', 'p2', 'i1', 'i1.d1', 'i1.v1'];
    const record = await correct(...facts.map((fact): Edit => ({ op: 'accept', fact })));
    expect(goldOf(record)).toEqual(goldOf(original));
    const [item] = record.items;
    for (const fact of [record.attendance[1], item, item?.decisions[0], item?.votes[0]])
      expect([fact?.confidence, fact?.typed]).toEqual([1, undefined]);
    expect(record.meeting.confidence.date).toBe(1);
    expect(correctionHistory(inputs, null)[0]?.changes.map(({ op }) => op)).toEqual(facts.map(() => 'accept'));
    expect((await extract(printing('2 votes', '7 votes'))).items[0]?.votes[0]?.counts.yes).toBe(2);
  });
});

describe('a dismissed warning', () => {
  const unknown = (quote: string) => add('decision', quote, { outcome: 'unknown' });

  it('stays dismissed when items shift and the text is read anew, but others of its kind do not', async () => {
    const { correct, extract } = await openMeeting();
    const unreviewed = await extract(printing('Green light', 'Grcen 1ight'));
    const warned = await correct(unknown('Green light for the dredging'));
    await correct(dismiss(warned, 'OUTCOME_UNKNOWN'));
    await correct(unknown('the ducks have left it'), { op: 'merge', fact: 'i2' });
    const record = await extract(printing('Green light', 'Grcen 1ight'));
    expect(issuesOf(record, 'OUTCOME_UNKNOWN').map(({ severity, dismissed }) => [severity, dismissed])).toEqual([
      ['warning', undefined],
      ['info', true],
      // The tagger may be unsure of the last decision.
      ...issuesOf(unreviewed, 'OUTCOME_UNKNOWN').map(() => ['warning', undefined]),
    ]);
    expect(JSON.stringify(publicView(record))).not.toContain('dismissed');
  });

  it('needs no text, and outlasts a review', async () => {
    const { original, correct } = await openMeeting();
    const empty = await correct(...original.attendance.map(({ id }): Edit => ({ op: 'delete', fact: id })));
    await correct(dismiss(empty, 'NO_ATTENDANCE'));
    expect(issuesOf(await correct({ op: 'review' }), 'NO_ATTENDANCE')).toMatchObject([{ dismissed: true }]);
  });

  it('cannot be an error, or an issue that does not exist', async () => {
    const { correct } = await openMeeting();
    const undated = await correct({ op: 'delete', fact: 'date' });
    await expect(correct(dismiss(undated, 'NO_DATE'))).rejects.toThrow('NO_DATE cannot be dismissed');
    await expect(correct({ op: 'dismiss', issue: '/issues/99' })).rejects.toThrow('no issue "/issues/99"');
  });
});

describe('adding an attendee', () => {
  const pair = 'Dexter Oakes and Edith Pryor';
  const added = ({ attendance }: MinutesRecord) => attendance.slice(3).map(({ name, status }) => `${name}, ${status}`);

  it.each([
    ['K. Ostwald', 'G. v. Tannow'],
    ['Karl Ostwald', 'Gert v. Tannow'],
  ])('makes two people of "%s, %s"', async (first, second) => {
    const { correct } = await openMeeting(printing(pair, `${first}, ${second}`));
    const both = [first, second].map((name) => expect.stringContaining(`${name}, `));
    expect(added(await correct(add('attendee', `${first}, ${second}`)))).toEqual(both);
    expect(added(await correct(add('attendee', second)))).toEqual(both);
  });

  it.each([pair, 'Dexter Oakes Edith Pryor'])('keeps the other person of the entry "%s"', async (entry) => {
    const { correct } = await openMeeting(printing(pair, entry));
    await correct(add('attendee', entry, { name: entry, status: 'excused' }));
    expect(added(await correct(add('attendee', 'Edith Pryor')))).toEqual([
      'Dexter Oakes, excused',
      expect.stringMatching(/^Edith Pryor/),
    ]);
  });

  it('shortens a name without making a person of the rest', async () => {
    const { correct } = await openMeeting(printing(pair, 'Harbour Edith Pryor'));
    await correct(add('attendee', 'Harbour Edith Pryor'));
    expect(added(await correct(add('attendee', 'Edith Pryor')))).toHaveLength(1);
  });
});

it.each([
  ['2.1', 'Resolved that the footpath be repaired.'],
  ['2.1 The path is muddy. It needs gravel.', 'The path is muddy.'],
])('titles the bare number in "%s" with the words after it', async (line, title) => {
  const { correct } = await openMeeting(printing('then came the footpath', line));
  const { items } = await correct(add('heading', '2.1'));
  expect(items.filter(({ number }) => number === '2.1')).toMatchObject([
    { title, decisions: [{ text: expect.stringContaining('footpath') }] },
  ]);
});
