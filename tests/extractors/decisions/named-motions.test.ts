// Motions that begin with who put them → their own words, and the mover.
import { describe, expect, it } from 'vitest';
import { type Code, decided } from '../decided.ts';

describe('A sentence that opens with a name and goes on with "that"', () => {
  it.each<[Code, string, string, string]>([
    ['en', 'HOLM: That the accounts be paid as listed.', 'That the accounts be paid as listed.', 'CARRIED'],
    ['sv', 'Ek: Att bryggan lagas före sommaren.', 'Att bryggan lagas före sommaren.', 'Bifölls enhälligt.'],
  ])('is a motion: %s, %s', (code, line, words, result) => {
    const { decisions, votes } = decided(code, line, '', result);
    expect(decisions.map(({ text }) => text)).toEqual([words]);
    expect(votes.map(({ mover }) => mover)).toEqual([line.split(':')[0]]);
  });

  it('is none behind a label', () =>
    expect(
      decided('en', 'Question: How the lamps are paid for was asked again.', 'There was no answer.').votes,
    ).toEqual([]));
});
