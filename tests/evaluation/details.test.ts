import { expect, it } from 'vitest';
import { compareDetails } from '#evaluation/details.ts';
import type { Decision } from '#schemas/record.ts';
import { emptyDecision } from '../empty-record.ts';

it('scores the details of decisions', () => {
  const amounts = [{ value: 50, currency: null, verbatim: '$50', kind: 'expenditure' as const }];
  const decisions: Decision[] = [
    {
      ...emptyDecision('i1.d1', 'Approved.'),
      outcome: 'adopted',
      amounts,
      operative: [{ text: 'Pay $50.', evidence: [] }],
    },
    { ...emptyDecision('i2.d1', 'Ek moved to sell the hall. Lost.'), outcome: 'rejected', amounts },
    {
      ...emptyDecision('i3.d1', 'Holm was elected.'),
      dissent: [{ person: 'Lund', group: null, text: 'Lund dissented.' }],
      elected: [{ name: 'Holm', office: null, evidence: [] }],
    },
  ];
  const labels = {
    pdf: '',
    operative: [{ text: 'Pay $50' }, { text: 'to sell the hall' }],
    expenditure: [{ value: 50, currency: 'CAD' }],
    dissent: [{ name: 'Ann Ek' }],
    elected: [{ name: 'Bo Holm', office: 'chair' }],
  };
  const counts = Object.values(compareDetails(labels, decisions)).map(
    ({ right, wrong, missed }) => `${right}${wrong}${missed}`,
  );
  expect(counts).toEqual(['101', '100', '100', '011', '011', '100', '011']);
});
