import { expect, it } from 'vitest';
import { listEntries, parentsOf } from '#extractors/tagger/features/lists.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '../typeset.ts';

async function listsIn(...lines: string[]) {
  const { segmented } = await extractRuleFacts(documentOf(lines.flatMap((line) => [line, ''])));
  const entries = listEntries(segmented);
  const nameOf = ({ start, end }: { start: number; end: number }) =>
    segmented.layout.text.slice(start, end).split(' ').at(-1);
  return {
    lists: [...new Set(entries.map(({ list }) => list))].map((list) => list.map(nameOf).join(' ')),
    parents: Array.from(parentsOf(entries), ([entry, parent]) => `${nameOf(entry)} in ${nameOf(parent)}`),
  };
}

it('continues a list after the points inside one of its entries', async () => {
  expect(await listsIn('!1. Roof', '!2. Staff', '1. Hire', '2. Train', '3. Pay', '!3. Garden')).toEqual({
    lists: ['Roof Staff Garden', 'Hire Train Pay'],
    parents: ['Hire in Staff', 'Train in Staff', 'Pay in Staff'],
  });
});

it('keeps a list together over a missing number and uneven punctuation', async () => {
  expect((await listsIn('4. Roof', 'It leaks.', '5) Staff', 'None.', '8. Garden')).lists).toEqual([
    'Roof Staff Garden',
  ]);
});

it('starts a new list where the numbering starts again or changes its kind', async () => {
  expect((await listsIn('1. Roof', '2. Staff', 'a) Cook', 'b) Clerk', '1. Hall', '2. Yard')).lists).toEqual([
    'Roof Staff',
    'Cook Clerk',
    'Hall Yard',
  ]);
});
