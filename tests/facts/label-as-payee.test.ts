import { expect, it } from 'vitest';
import { archiveOf, minutes } from '../assist/samples.ts';

it('takes no label of a decision for its payee', async () => {
  const lines = ['!4. Grant to the library', 'RESOLVED that a grant of £300 be made to the library.'];
  const { items } = await (await archiveOf(minutes(2031, ...lines))).record();
  const amounts = items.at(-1)?.decisions[0]?.amounts;
  expect(amounts?.map(({ value, payee }) => [value, payee?.name])).toEqual([[300, undefined]]);
});
