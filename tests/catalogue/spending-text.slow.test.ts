// How `minutebook spending` prints sums.
import { expect, it } from 'vitest';
import { clerkIn } from '../operations/updates/clerk.ts';

it('groups the digits of sums, lines up their cents, and gives no totals of nothing', async () => {
  const { must, save } = clerkIn();
  await save('in/december.pdf', { sum: 11_273_771.55, remark: 'The new bench, at $450, arrives in May.' });
  await must('import', 'in');
  expect(await must('spending')).toMatch(/ 2024 +GBP +0\.00 +11,273,771\.55 +0\.00\n/);
  expect(await must('spending', '--count-by', 'payee')).toMatch(/GBP +11,273,771\.55 +0\.00 +1\n/);
  expect(JSON.parse(await must('spending', '--json')).years).toMatchObject([{ total: 11_273_771.55 }]);
  const largest = await must('spending', '--largest');
  expect(largest).toContain('Sums without a currency add nothing to the totals. Check:\n450 · outside the decision');
  expect(largest).not.toContain('0 is confirmed');
});

it('prints both digits of the cents, and lists a sum that is left out until its value is corrected', async () => {
  const { must, save } = clerkIn();
  await save('in/december.pdf', { sum: 11_273_771.5 });
  await must('import', 'in');
  for (const args of [[], ['--count-by', 'payee'], ['--largest']])
    expect(await must('spending', ...args)).toContain('11,273,771.50');
  const [, file = '', amount = ''] = /· (\w{12}) p\. 1 (\S+)/.exec(await must('spending', '--largest')) ?? [];
  await must('corrections', 'set', file, amount, 'kind=income');
  expect(await must('spending')).toContain('In no figure: 1 sum, up to 11,273,771.50 GBP.');
  expect(await must('spending', '--left-out')).toMatch(/^11,273,771\.50 GBP · left out .*A person has left it out/s);
  await must('corrections', 'count', file, '11,273,771');
  await must('corrections', 'set', file, amount, 'value=1200');
  expect(JSON.parse(await must('spending', '--json'))).toMatchObject({
    years: [{ confirmedTotal: 1200 }],
    leftOut: [],
  });
});
