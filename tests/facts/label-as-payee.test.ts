import { expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { archiveOf, minutes } from '../assist/samples.ts';
import { itemMinutes } from './item-minutes.ts';

it('takes no label of a decision for its payee', async () => {
  const lines = ['!4. Grant to the library', 'RESOLVED that a grant of £300 be made to the library.'];
  const { items } = await (await archiveOf(minutes(2031, ...lines))).record();
  const amounts = items.at(-1)?.decisions[0]?.amounts;
  expect(amounts?.map(({ value, payee }) => [value, payee?.name])).toEqual([[300, undefined]]);
});

it.each([
  ['Anna Holm - Ward 3/Peter Lund - Ward 3', 'Ratify the claims of $482,906.14. The motion carried 4-0.'],
  [
    'Fleet/Equipment Coverage Renewal',
    'Lund moved, Berg seconded, to renew the 2024/2025 Fleet/Equipment Coverage package in the amount of $214,380. Carried.',
  ],
])('takes no payee from the title "%s"', async (title, text) => {
  const { record } = await extractPages(itemMinutes('en', text, { title }));
  const amounts = record.items.flatMap(({ decisions }) => decisions.flatMap((decision) => decision.amounts));
  expect(amounts.map(({ kind, payee }) => [kind, payee?.name])).toEqual([['expenditure', undefined]]);
});
