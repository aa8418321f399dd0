import { describe, expect, it } from 'vitest';
import { voteTablesIn } from '#extractors/parse/votes/vote-tables.ts';
import { fold } from '#extractors/text/folding.ts';
import { type Code, lexiconOf } from '../lexicons.ts';

function countsIn(code: Code, text: string) {
  const tables = voteTablesIn(text, fold(text), { start: 0, end: text.length }, lexiconOf(code));
  return tables.map(({ counts: { yes, no, abstain } }) => [yes, no, abstain]);
}

describe('a small table of votes', () => {
  it.each([
    ['en', 'Approved.\nFor\tAgainst\tAbstained\n5\t1\t0\nNext.', [[5, 1, 0]]],
    ['da', 'Ja\tNej\tBlank\n4\t3\t1', [[4, 3, 1]]],
    ['fi', 'Puolesta\tVastaan\tTyhjää\n6\t2\t0', [[6, 2, 0]]],
    ['pt', 'A favor\tContra\tAbstenções\n4 frações / 424‰\t3 frações / 248,5‰\t0', [[4, 3, 0]]],
    ['de', 'Ja\tNein\n8 (80 %)\t2 (20 %)', [[8, 2, null]]],
    ['es', 'A favor\tEn contra\tAbstenciones\n2\t5\t0', [[2, 5, 0]]],
  ] as const)('%s: %j', (code, text, counts) => {
    expect(countsIn(code, text)).toEqual(counts);
  });

  it.each([
    ['one side alone', 'For\n5'],
    ['words below the sides', 'For\tAgainst\nHolm\tEk'],
    ['more numbers than sides', 'For\tAgainst\n5\t1\t0'],
    ['heads that are no sides', 'Year\tBudget\n2019\t5'],
  ])('is none with %s', (_, text) => {
    expect(countsIn('en', text)).toEqual([]);
  });
});
