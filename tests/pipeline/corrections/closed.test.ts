import { expect, it } from 'vitest';
import { publicView } from '#pipeline/public/view.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { add } from './guild.ts';
import { openLines, openMeeting } from './meeting.ts';

const published = (record: MinutesRecord) => JSON.stringify(publicView(record));

it.each<Edit>([
  { op: 'merge', fact: 'i3' },
  { op: 'split', selection: { quote: 'Resolved that the salary' } },
  { op: 'set', fact: 'i3', values: { title: 'Typed hush' } },
  { op: 'delete', fact: 'i3.d1' },
  { op: 'open', fact: 'i2' },
  { op: 'review' },
  add('attendee', '900 pounds', { name: 'Typed hush' }),
  add('location', '900 pounds', { value: 'Typed hush' }),
])('%j publishes no closed text and no author', async (edit) => {
  const { correct } = await openMeeting({
    misread: (line) => line.replace('Dexter Oakes and Edith Pryor', 'See also Salary of the clerk.'),
  });
  const text = published(await correct(edit));
  expect(text).toContain('bench');
  expect(text).not.toMatch(/salary|pounds|hush|Zelda/i);
});

it('opens and closes an item; the last correction wins', async () => {
  const { correct } = await openMeeting();
  expect(published(await correct({ op: 'open', fact: 'i3' }))).toContain('900 pounds');
  expect(published(await correct({ op: 'close', fact: 'i3' }))).not.toContain('900 pounds');
});

it('closes an opened item that takes in closed text', async () => {
  const { correct } = await openMeeting();
  await correct({ op: 'open', fact: 'i2' });
  expect(published(await correct({ op: 'merge', fact: 'i3' }))).not.toMatch(/pounds|pond/);
});

it.each(['i1', 'i1.a1'])('keeps %s closed when it is deleted', async (fact) => {
  const { correct } = await openMeeting();
  await correct({ op: 'close', fact });
  const text = published(await correct({ op: 'delete', fact }));
  expect(text).toContain('pond');
  expect(text).not.toContain('joiner');
});

it('withholds a decision that was added to closed text which has lost its item', async () => {
  const { correct } = await openMeeting();
  await correct({ op: 'close', fact: 'i1' }, add('decision', 'the bench be repaired'));
  expect(published(await correct({ op: 'delete', fact: 'i1' }))).not.toContain('bench');
});

it('closes the page if closed text is no longer found', async () => {
  const { correct, extract } = await openMeeting();
  await correct({ op: 'close', fact: 'i2' });
  const record = await extract({ misread: (line) => (line.includes('pond') ? 'xx' : line) });
  expect(record.review?.unanchored).toEqual([1]);
  expect(published(record)).not.toMatch(/dredging|pond/);
});

it('keeps a typed header value withheld if its closed text is no longer found', async () => {
  const { correct, extract } = await openMeeting();
  await correct(add('location', '900 pounds', { value: 'Typed hush' }));
  expect(published(await extract({ misread: (line) => line.replace('900 pounds', '') }))).not.toContain('hush');
});

const unclear = [
  'Minutes of the Hollowbrook Parish Council',
  ...['Bench', 'Salary', 'Pond', 'Lease (confidential)', 'Hedge', 'Gate', 'Complaint'].flatMap((title, i) => [
    `!${i + 1}. ${title}`,
    'The council spoke of the work and of the costs that are to come with it.',
    ...(i === 0 || i === 5 ? ['The press and public were excluded.'] : []),
  ]),
];
const titles = (record: MinutesRecord) => publicView(record).record?.items.map(({ title }) => title);

it('opens from an item onward, but not what is closed for another reason', async () => {
  const { original, correct } = await openLines(unclear);
  expect(titles(original)).toEqual(['Bench']);
  expect(titles(await correct({ op: 'open', fact: 'i3', onward: true }))).toEqual(['Bench', 'Pond', 'Hedge', 'Gate']);
  await expect(correct({ op: 'open', fact: 'i1', onward: true })).rejects.toThrow('not a withheld item');
});

it('does not open onward what a reviewer has closed', async () => {
  const { correct } = await openLines(unclear);
  await correct({ op: 'close', fact: 'i5' });
  expect(titles(await correct({ op: 'open', fact: 'i3', onward: true }))).toEqual(['Bench', 'Pond', 'Gate']);
});
