// Changes and deletes each kind of fact that the review app lists.
import { describe, expect, it } from 'vitest';
import { type FactKind, factsOf } from '#apps/review/document/facts/facts.ts';
import { correctionHistory } from '#pipeline/jobs/review/corrections/history.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { FactValues } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { openLines } from './meeting.ts';

const lines = [
  '!Hollowbrook Parish Council',
  '!Minutes of the Finance Committee',
  'Meeting no. 4',
  'Date: 12 March 2024',
  'Time: 19:00',
  'Venue: Village Hall',
  'Present: Alma Quill (Chair), Bruno Marlow, Cora Tennant',
  '!1. Minutes of the previous meeting',
  'The minutes of the previous meeting held on 13 February 2024 were approved.',
  'Resolved that the chair sign them.',
  'The motion was carried with 2 votes for and 1 against.',
  '!2. Repair of the bench',
  'Previous decisions:',
  'Planning Committee, 5 February 2024, item 3: Recommended for approval.',
  'Resolved that the bench be repaired.',
  'Appendix 1: Estimate from the joiner',
  'Action: Bruno Marlow to write to Dexter Oakes by 1 April 2024.',
  'Cora Tennant left the meeting at 19:40.',
  '!3. Village pond',
  'Resolved that the matter be referred to the Planning Committee.',
  'The next meeting will be held on 9 April 2024.',
  'The meeting closed at 20:30.',
];

const changes: Record<Exclude<FactKind, 'mask' | 'issue'>, FactValues> = {
  organization: { value: 'Hollowbrook Town Council' },
  body: { value: 'Audit Committee' },
  number: { value: '5' },
  date: { value: '2024-03-13' },
  startTime: { value: '18:00' },
  endTime: { value: '21:00' },
  location: { value: 'The Old School' },
  title: { value: 'Record of the spring meeting' },
  previousMeeting: { value: '2024-01-09' },
  nextMeeting: { value: '2024-05-14' },
  attendee: { name: 'Alma Quiller', party: 'Ind', status: 'remote', role: 'guest' },
  change: { person: 'Bruno Marlow', change: 'recusal', timing: 'before', itemNumber: '3', time: '20:00' },
  heading: { title: 'Last minutes', number: '1a', caseNumber: '24/17' },
  decision: { text: 'They were put off.', outcome: 'postponed' },
  vote: { yes: 1, no: 2, result: 'fail', mover: 'Bruno Marlow' },
  attachment: { name: 'Offer', number: '2', reference: 'B-7' },
  history: { text: 'Not recommended.', body: 'Parks Committee', date: '2024-02-06', itemNumber: '8' },
  referral: { text: 'Sent on.', body: 'Parks Committee', date: '2024-06-03' },
  action: { text: 'Call the joiner.', responsible: 'Alma Quill', deadline: '2024-04-15' },
};

const listed = (record: MinutesRecord, kind: string) =>
  factsOf(record).filter((fact) => fact.kind === kind && (fact.group !== 'meeting' || fact.text !== ''));
const errors = ({ issues }: MinutesRecord) =>
  issues.filter(({ code }) => code === 'EVIDENCE_MISMATCH' || code === 'CORRECTION_UNANCHORED');

it.each(Object.entries(changes))('changes, reviews and deletes: %s', async (kind, values) => {
  const { original, correct } = await openLines(lines);
  const [{ pointer: fact } = expect.fail(`No ${kind} was read.`), ...others] = listed(original, kind);
  const changed = await correct({ op: 'set', fact, values });
  expect(listed(changed, kind)[0]?.values).toMatchObject(values);
  expect(errors(changed)).toEqual([]);
  expect(listed(await correct({ op: 'review' }), kind)[0]?.values).toMatchObject(values);
  const deleted = await correct({ op: 'delete', fact });
  expect(listed(deleted, kind).map(({ text }) => text)).toEqual(others.map(({ text }) => text));
  expect(errors(deleted)).toEqual([]);
});

describe('a secondary fact', () => {
  it('changes who was present when a departure is corrected', async () => {
    const { original, correct } = await openLines(lines);
    const fact = '/attendanceChanges/0';
    expect(original.items[2]?.presentIds).toEqual(['p1', 'p2']);
    const changed = await correct({ op: 'set', fact, values: { person: 'Bruno Marlow' } });
    expect(changed.items[2]?.presentIds).toEqual(['p1', 'p3']);
    expect((await correct({ op: 'delete', fact })).items[2]?.presentIds).toBeNull();
  });

  it('can be typed again after it was deleted, and is in the history without a new role', async () => {
    const { correct, inputs } = await openLines(lines);
    await correct({ op: 'delete', fact: '/meeting/title' });
    const record = await correct({ op: 'set', fact: 'title', values: { value: 'Spring meeting' } });
    expect(record.meeting).toMatchObject({ title: 'Spring meeting', typed: ['title'] });
    expect(errors(record)).toEqual([]);
    const entries = correctionHistory(inputs, null).flatMap((entry) => entry.changes);
    expect(entries.map(({ op, role, secondary }) => [op, role, secondary])).toEqual([
      ['delete', undefined, 'title'],
      ['set', undefined, 'title'],
    ]);
  });

  it('keeps its correction when the rules miss it in another reading, and reports one that is lost', async () => {
    const { correct, extract } = await openLines(lines);
    await correct({ op: 'set', fact: '/items/1/actions/0', values: { deadline: '2024-04-15' } });
    const misread = await extract({ misread: (line) => line.replace('to write', 'to wrile') });
    expect(misread.items[1]?.actions[0]?.deadline).toBe('2024-04-15');
    const lost = await extract({ misread: (line) => (line.startsWith('Action') ? 'Tea was served.' : line) });
    expect(lost.review?.unanchored).toEqual([1]);
  });

  it('does not bring back a masked name', async () => {
    const { correct, layout } = await openLines(lines);
    await correct({ op: 'mask', selection: { quote: 'Dexter Oakes' } });
    const record = await correct({ op: 'set', fact: '/items/1/actions/0', values: { text: 'Ring D. Oakes' } });
    expect(JSON.stringify(publicView(record, layout.text).record?.items)).not.toContain('Oakes');
  });

  it('leaves a document closed when its title is deleted', async () => {
    const { original, correct } = await openLines(lines.with(1, '!Confidential minutes of the closed session'));
    expect(publicView(original).record).toBeNull();
    expect(publicView(await correct({ op: 'delete', fact: '/meeting/title' })).record).toBeNull();
  });

  it.each([
    ['/attendanceChanges/0', { person: 'Edith Pryor' }, 'No attendee is called'],
    ['/attendanceChanges/0', { itemNumber: '9' }, 'No item has the number'],
    ['/meeting/nextMeeting', { value: 'April' }, 'YYYY-MM-DD'],
    ['/items/1/actions/0', { name: 'Alma' }, 'You can set: text, responsible, deadline'],
  ])('refuses a wrong value for %s', async (fact, values, message) => {
    const { correct } = await openLines(lines);
    await expect(correct({ op: 'set', fact, values })).rejects.toThrow(message);
  });
});
