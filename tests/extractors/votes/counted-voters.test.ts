import { expect, it } from 'vitest';
import { decided } from '../decided.ts';

const voteWith = (ending: string) =>
  decided('en', `It was moved and seconded to approve the plan. This motion was carried by majority vote. ${ending}`)
    .votes[0];

it.each([
  ['Two opposed.', { no: 2 }],
  ['One opposed.', { no: 1 }],
  ['Three abstained.', { abstain: 3 }],
])('"%s" counts voters and names none', (ending, counts) => {
  expect(voteWith(ending)).toMatchObject({ counts, ballots: [] });
});

it('takes a number word after a title for a name', () => {
  expect(voteWith('Mr. Six opposed.')?.ballots).toMatchObject([{ name: 'Six', option: 'no' }]);
});
