import { describe, expect, it } from 'vitest';
import { decidedIn, told } from '../decided.ts';

describe('the vote on "the proposal" under a heading of its own', () => {
  it.each([
    [
      'nl',
      'De raad heeft besloten het dak te vernieuwen.',
      'Stemming:',
      'Het voorstel is met 9 stemmen voor en 2 stemmen tegen aangenomen.',
    ],
    ['da', 'Budgettet blev godkendt.', 'Afstemning:', 'Forslaget blev vedtaget med 9 stemmer for og 2 imod.'],
  ] as const)('%s belongs to what was decided above it', (code, decision, label, vote) => {
    const facts = decidedIn(code, [
      { role: 'other', label: null, paragraphs: [decision] },
      { role: 'other', label, paragraphs: [vote] },
    ]);
    expect(told(facts)).toEqual([`adopted: ${decision}`]);
    expect(facts.votes.map(({ counts: { yes, no } }) => [yes, no])).toEqual([[9, 2]]);
  });

  it('decides where nothing was decided above it', () => {
    const facts = decidedIn('nl', [
      { role: 'other', label: null, paragraphs: ['De wethouder licht het voorstel toe.'] },
      { role: 'other', label: 'Stemming:', paragraphs: ['Het voorstel is unaniem aangenomen.'] },
    ]);
    expect(told(facts)).toEqual(['adopted: Het voorstel is unaniem aangenomen.']);
  });
});
