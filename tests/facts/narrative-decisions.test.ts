import { expect, it } from 'vitest';
import { extractPages } from '../../pipeline/workers/extract-pages.ts';
import { documentOf } from '../extractors/typeset.ts';

async function decisionsOf(...lines: string[]): Promise<string[]> {
  const opening = ['Minutes of Board Meeting', 'May 7, 1987', '', 'Holm called the meeting to order at 8:00 PM.', ''];
  const { record } = await extractPages(documentOf([...opening, ...lines, '', 'The meeting adjourned at 9:10 PM.']));
  return record.items.flatMap(({ decisions }) => decisions.map(({ text }) => text));
}

it.each(['Farrow', 'Mr. A. B. Farrow also'])('takes no task of "%s" for a decision', async (subject) => {
  const decided = 'The Board agreed to order two new benches.';
  expect(await decisionsOf(`${subject} agreed to call the insurer tomorrow.`, '', decided)).toEqual([decided]);
});

it.each([
  [
    'Lind also indicated that Ek had found six sponsors and moved that Ek be given a free ticket.',
    'The motion was unanimously approved.',
    'free ticket',
  ],
  [
    'Lind had presented a bill of $4.10 for a new padlock.',
    'Ek made a motion that the bill be allowed. Holm seconded the motion. Motion carried.',
    'padlock',
  ],
])('includes the matter in a decision that only refers to it: %s', async (before, verdict, matter) => {
  const decisions = await decisionsOf(`The hall is ready for the fair. ${before}`, verdict);
  expect(decisions).toEqual([expect.stringContaining(matter)]);
});
