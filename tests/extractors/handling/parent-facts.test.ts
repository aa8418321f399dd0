import { describe, expect, it } from 'vitest';
import { factsOfParents } from '../../../extractors/assemble/parent-facts.ts';
import type { Decision, Item, Vote } from '../../../schemas/record.ts';
import { emptyDecision, emptyVote, emptyItem as item } from '../../empty-record.ts';

const decision = (id: string, text: string, votes: string[]): Decision => ({ ...emptyDecision(id, text), votes });

const vote = (id: string): Vote => ({
  ...emptyVote(id),
  counts: { yes: 5, no: 0, abstain: null, absent: null },
  result: 'pass',
});

const block = (text: string): Item[] => [
  { ...item(1), title: 'CONSENT CALENDAR' },
  { ...item(2), title: 'Minutes', level: 2, parent: 'i1' },
  {
    ...item(3),
    title: 'Bills',
    level: 2,
    parent: 'i1',
    decisions: [decision('i3.d1', text, ['i3.v1'])],
    votes: [vote('i3.v1')],
  },
];

const moved = (items: Item[]) => [...factsOfParents(items, (evidence) => evidence)];

describe('facts of the item above', () => {
  it('take the decision that names them', () => {
    expect(moved(block('Lewis moved to approve the Consent Calendar.'))).toMatchObject([{ id: 'i3.d1' }]);
  });

  it('leave every other decision where it stands', () => {
    expect(moved(block('Lewis moved to approve the bills.'))).toEqual([]);
  });

  it('leave a decision above the last entry, which names them by chance', () => {
    const [head, first, last] = block('Adopted.');
    if (!head || !first || !last) throw new Error('no block');
    const named = { ...first, decisions: [decision('i2.d1', 'To leave it on the consent calendar.', [])] };
    expect(moved([head, named, last])).toEqual([]);
  });

  it('are also those set further left than the sub-item', () => {
    const at = (x: number) => [
      {
        page: 1,
        box: [x, 0, 50, 10] as [number, number, number, number],
        start: 0,
        end: 1,
        source: 'text-layer' as const,
        rule: 'test',
      },
    ];
    const [report, sub] = block('Adopted.');
    if (!report || !sub) throw new Error('no block');
    const set = (x: number) =>
      moved([
        report,
        { ...sub, evidence: at(196), decisions: [{ ...decision('i2.d1', 'Adopted.', []), evidence: at(x) }] },
      ]);
    expect(set(85)).toHaveLength(1);
    expect(set(196)).toEqual([]);
  });
});
