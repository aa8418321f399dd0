import { describe, expect, it } from 'vitest';
import { differencesBetween } from '#pipeline/jobs/reextract/differences.ts';
import { goldOf } from '#pipeline/jobs/review/corrections/gold.ts';
import type { Edit, FactRole, FactValues } from '#schemas/edits/correction.ts';
import { add } from './guild.ts';
import { openMeeting } from './meeting.ts';

const dredging = 'Green light for the dredging on 3 April 2024.';

describe('an edit', () => {
  it('changes only what it names, and marks typed values', async () => {
    const { original, correct } = await openMeeting();
    const record = await correct(
      { op: 'set', fact: '/items/0/decisions/0', values: { text: 'Repair the seat.' } },
      { op: 'set', fact: 'i1.v1', values: { abstain: 0 } },
      { op: 'set', fact: '/meeting/date', values: { value: '2024-03-13' } },
    );
    expect(
      differencesBetween(original, record)
        .map(({ field }) => field)
        .filter((field) => field !== 'grade'),
    ).toEqual(['date', 'text', 'counts']);
    expect(record.meeting.typed).toEqual(['date']);
    expect(record.items[0]?.decisions).toMatchObject([{ typed: ['text'], confidence: 1, votes: ['i1.v1'] }]);
    expect(record.issues.map(({ code }) => code)).not.toContain('EVIDENCE_MISMATCH');
  });

  it('parses selected text', async () => {
    const record = await (await openMeeting()).correct(
      add('date', dredging),
      add('attendee', 'Dexter Oakes and Edith Pryor'),
      { op: 'delete', fact: 'p1' },
    );
    expect(record.meeting).toMatchObject({ date: '2024-04-03', chair: null });
    expect(record.meeting.typed).toBeUndefined();
    expect(record.attendance.map(({ name }) => name)).toEqual([
      'Bruno Marlow',
      'Cora Tennant',
      'Dexter Oakes',
      'Edith Pryor',
    ]);
  });

  it('changes and deletes added facts that overlap extracted ones', async () => {
    const facts: [FactRole, string, string, FactValues][] = [
      ['heading', 'Village pond', 'i2', { title: 'The pond' }],
      ['attendee', 'Marlow', 'p2', { status: 'absent' }],
      ['decision', 'the bench be repaired', 'i1.d1', { text: 'Repair the seat.' }],
      ['vote', 'carried with 2 votes for', 'i1.v1', { abstain: 0 }],
      ['attachment', 'Estimate from the', '/items/0/attachments/0', { name: 'Estimate' }],
      ['date', '12 March 2024', 'date', { value: '2024-03-13' }],
    ];
    const atOnce = async (edits: Edit[]) => goldOf(await (await openMeeting()).correct(...edits));
    const { correct } = await openMeeting();
    await correct(...facts.map(([role, quote]) => add(role, quote)));
    const changed = await correct(...facts.map(([, , fact, values]): Edit => ({ op: 'set', fact, values })));
    expect(goldOf(changed)).toEqual(await atOnce(facts.map(([role, quote, , values]) => add(role, quote, values))));
    const deletions = facts.map(([, , fact]): Edit => ({ op: 'delete', fact }));
    expect(goldOf(await correct(...deletions))).toEqual(await atOnce(deletions));
  });

  it("splits and merges items, and keeps a profile's facts", async () => {
    const { original, correct } = await openMeeting({ profile: { bodies: ['Hollowbrook'] } });
    const split = await correct({ op: 'split', selection: { quote: 'then came the footpath' } });
    expect(split.items.map(({ decisions }) => decisions.length).slice(0, 3)).toEqual([1, 0, 1]);
    expect(split.meeting.body).toBe('Hollowbrook');
    expect(goldOf(await correct({ op: 'merge', fact: 'i3' }))).toEqual(goldOf(original));
  });

  it.each(['2. Village pond', 'Village pond'])('finds the number of the heading "%s"', async (quote) => {
    const { correct } = await openMeeting();
    await correct({ op: 'delete', fact: 'i2' });
    expect((await correct(add('heading', quote))).items[1]).toMatchObject({ number: '2', title: 'Village pond' });
  });

  it.each<[Edit, string]>([
    [{ op: 'delete', fact: 'i9' }, 'no fact "i9"'],
    [{ op: 'merge', fact: 'i1' }, 'follows another'],
    [{ op: 'close', fact: 'p1' }, 'item or attachment'],
    [{ op: 'set', fact: 'p1', values: { outcome: 'noted' } }, 'You can set: name'],
    [{ op: 'set', fact: 'date', values: { value: '2024-02-30' } }, 'YYYY-MM-DD'],
    [{ op: 'split', selection: { quote: 'Resolved' } }, 'page or occurrence'],
    [{ op: 'split', selection: { start: 9, end: 5 } }, 'select no text'],
    [add('decision', 'Unheard of'), 'not printed'],
    [add('date', 'Village pond'), 'Type the value'],
  ])('rejects %j', async (edit, message) => {
    await expect((await openMeeting()).correct(edit)).rejects.toThrow(message);
  });
});

describe('after new OCR', () => {
  it.each([
    'Grcen 1ight for tbe dredging on 3 Apri1 2O24,',
    'Greenlight for the dred ging on 3 April 2024.',
    'Green light for the dredging on 3',
  ])('a correction is found in "%s"', async (text) => {
    const { correct, extract } = await openMeeting();
    await correct(add('decision', dredging, { outcome: 'adopted' }));
    const record = await extract({ misread: (line) => line.replace(dredging, text).replace('Minutes of', 'Minutes') });
    expect(record.items[1]?.decisions[0]).toMatchObject({ text, outcome: 'adopted' });
  });

  it('a correction whose words are only found elsewhere is reported', async () => {
    const { correct, extract } = await openMeeting();
    await correct(add('decision', dredging));
    const record = await extract({
      misread: (line) => line.replace(dredging, 'xx').replace('then came the footpath', dredging),
    });
    expect(record.review?.unanchored).toEqual([1]);
    expect(record.issues.map(({ code }) => code)).toContain('CORRECTION_UNANCHORED');
    expect(record.items[1]?.decisions).toHaveLength(1);
  });
});

it.each([
  { profile: { notHeadings: ['Village pond'], headings: ['then came the footpath'], bodies: ['Hollowbrook'] } },
  {
    misread: (line: string) =>
      line
        .replace('Resolved', 'Rxsxlvxd')
        .replace('Marlow', 'Mar1ow')
        .replace('12 March', '17 March')
        .replace('2 votes', '7 votes')
        .replace('press and public be excluded', 'prxss and pxblxc be exxxuded'),
  },
])('a review keeps its facts when the extraction changes (%#)', async (conditions) => {
  const { original, correct, extract } = await openMeeting();
  expect(goldOf(await extract(conditions))).not.toEqual(goldOf(original));
  await correct({ op: 'review' });
  const record = await extract(conditions);
  expect(goldOf(record)).toEqual(goldOf(original));
  expect(record).toMatchObject({ review: { status: 'reviewed', unanchored: [] }, extraction: { quality: 1 } });
});
