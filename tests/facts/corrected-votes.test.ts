// An outcome follows a reviewer's change to the vote on which it rested, and no other.
import { expect, it } from 'vitest';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { extractPages, segmentPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { itemMinutes } from './item-minutes.ts';

/** The outcomes from item 2 on, before and after the edits. */
async function outcomes(text: string, edits: Edit[]): Promise<string> {
  const pages = itemMinutes('en', text, { present: 'Anna Holm, Peter Lund, Ida Berg, Bo Ek, Ada Quill' });
  const [{ record }, { layout }] = [await extractPages(pages), await segmentPages(pages)];
  const changes = anchorEdits({ record, layout }, edits, null);
  const data = { formatVersion: '1.0.0', author: 'Zelda', time: '2024-04-01T10:00:00Z', changes };
  const inputs = [{ number: 1, kind: 'correction', at: null, data } as const];
  const corrected = (await extractPages(pages, undefined, undefined, undefined, inputs)).record;
  return [record, corrected]
    .map(({ items }) => items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome)).join(' '))
    .join(' → ');
}

const motion = 'Motion by Lund, seconded by Berg, to repaint the bus shelter.';
const [lost, won] = ['Vote: 1 for, 4 against.', 'Vote: 4 for, 1 against.'];
const deleted: Edit = { op: 'delete', fact: 'i2.v1' };
const set = (values: object, fact = 'i2.v1'): Edit => ({ op: 'set', fact, values });
const entries = ['A. Approval of the minutes.', 'B. Approval of the bills.', 'C. Approval of the lease.'];

it.each<[string, string, Edit[], string]>([
  ['a deleted lost vote', `${motion}\n${lost}`, [deleted], 'rejected → unknown'],
  ['a deleted won vote', `${motion}\n${won}`, [deleted], 'adopted → unknown'],
  ['a new result', `${motion}\n${lost}`, [set({ result: 'pass' })], 'rejected → adopted'],
  ['new counts', `${motion}\n${lost}`, [set({ yes: 4, no: 1 })], 'rejected → adopted'],
  ['new counts that lose', `${motion}\n${won}`, [set({ yes: 1, no: 4 })], 'adopted → rejected'],
  [
    'new counts that lose a motion that only seems to refuse',
    `Ek moved that the clerk be authorised to reject late bids.\n${won}`,
    [set({ yes: 1, no: 4 })],
    'adopted → rejected',
  ],
  ['new counts that tie', `${motion}\nVote: 3 in favor, 2 opposed.`, [set({ yes: 2, no: 2 })], 'adopted → unknown'],
  [
    'new counts with the old result',
    `${motion}\n${lost}`,
    [set({ yes: 3, no: 2, result: 'fail' })],
    'rejected → rejected',
  ],
  ['a result against its own words', `${motion}\nMotion failed 1-4.`, [set({ result: 'pass' })], 'rejected → adopted'],
  [
    'a decision with words of its own',
    `It was resolved to repaint the shelter.\n${won}`,
    [deleted],
    'adopted → adopted',
  ],
  ['a typed outcome', `${motion}\n${lost}`, [set({ outcome: 'withdrawn' }, 'i2.d1'), deleted], 'rejected → withdrawn'],
  [
    'a decision with a typed number',
    `${motion}\n${lost}`,
    [set({ number: '7' }, 'i2.d1'), deleted],
    'rejected → unknown',
  ],
  [
    'a consent list',
    ['!3. Consent Agenda', ...entries, 'Lund moved to approve the consent agenda, seconded by Berg.', won].join('\n'),
    [set({ result: 'fail' }, 'i3.v1')],
    'adopted adopted adopted adopted → rejected rejected rejected rejected',
  ],
])('follows %s', async (_, text, edits, expected) => {
  expect(await outcomes(text, edits)).toBe(expected);
});
