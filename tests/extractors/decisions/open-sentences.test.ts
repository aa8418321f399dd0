// Lines that end an open sentence, and lines that tell no decision of their own.
import { describe, expect, it } from 'vitest';
import { decided, told } from '../decided.ts';

describe('A sentence that says who decides', () => {
  it('takes the vote on the line below as its own', () => {
    const { decisions, votes } = decided('fr', 'Le conseil municipal décide la vente du four.', 'Vote : à l’unanimité');
    expect(decisions).toHaveLength(1);
    expect(votes.map(({ result }) => result)).toEqual(['pass']);
  });
});

describe('A line that opens with a label', () => {
  it('is no part of the line above, whatever that ends with', () => {
    const proposal = 'Monsieur le Maire propose la candidature de Madame Ek pour la présente séance';
    expect(told(decided('fr', proposal, 'Vote : à l’unanimité'))).toEqual(['adopted: Vote : à l’unanimité']);
  });
});
