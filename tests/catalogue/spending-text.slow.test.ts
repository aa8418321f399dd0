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
