// A reviewer sets the kind of a decision.
import { expect, it } from 'vitest';
import { openLines, openMeeting } from './meeting.ts';

it('keeps a kind through later corrections and new OCR', async () => {
  const { original, correct, extract } = await openMeeting();
  expect(original.items[0]?.decisions[0]?.kind).toBe('business');
  await correct({ op: 'set', fact: 'i1.d1', values: { kind: 'step' } });
  const records = [
    await correct({ op: 'set', fact: 'i1.d1', values: { outcome: 'rejected' } }),
    await extract({ misread: (line) => line.replace('be rep', 'bc rep') }),
  ];
  for (const { items } of records) expect(items[0]?.decisions[0]).toMatchObject({ kind: 'step', outcome: 'rejected' });
});

it('makes business of what was read as procedure', async () => {
  const { original, correct } = await openLines([
    'Minutes of the Hollowbrook Parish Council',
    'Date: 12 March 2024',
    '!1. Previous minutes',
    'Resolved that the minutes be approved.',
    '!2. Village pond',
    'Resolved that the pond be dredged.',
  ]);
  expect(original.items[0]?.decisions[0]?.kind).toBe('procedure');
  const { items } = await correct({ op: 'set', fact: 'i1.d1', values: { kind: 'business' } });
  expect(items[0]?.decisions[0]?.kind).toBe('business');
});

it('refuses the kind of an amount', async () => {
  const { correct } = await openMeeting();
  await expect(correct({ op: 'set', fact: 'i1.d1', values: { kind: 'fee' } })).rejects.toThrow(
    '"business"|"step"|"procedure"',
  );
});
