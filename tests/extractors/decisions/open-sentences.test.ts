// Lines that end an open sentence, and lines that tell no decision of their own.
import { describe, expect, it } from 'vitest';
import { decided, decidedIn, told } from '../decided.ts';

describe('A sentence that says who decides', () => {
  const clauses = [
    "approuve les statuts de l'association du port",
    "décide d'adhérer à cette association",
    'autorise Monsieur le Maire à signer la convention',
  ];
  const whole = [`adopted: ${clauses.join(' ')}`];

  it('is ended by the clauses below it, together one decision', () => {
    expect(told(decided('fr', 'Le conseil municipal après en avoir délibéré :', ...clauses))).toEqual(whole);
  });

  it('may lack its colon', () => {
    expect(told(decided('fr', 'Le conseil municipal après en avoir délibéré', ...clauses))).toEqual(whole);
  });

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

describe('The day on which the minutes were approved', () => {
  const read = (line: string) =>
    told(
      decidedIn('en', [{ role: 'other', label: null, paragraphs: ['The budget was discussed.', line] }], {
        meetingDate: '2019-10-07',
      }),
    );

  it('decides nothing in them', () => {
    expect(read('Approved November 4, 2019')).toEqual([]);
    expect(read('These minutes were approved by the council on November 4, 2019.')).toEqual([]);
    expect(read('Approved October 7, 2019')).toHaveLength(1);
  });

  it('is left out where only who signed is named', () => {
    expect(told(decided('da', 'Formanden takkede for i aften.', 'Godkendt: Ann Ek, dirigent'))).toEqual([]);
    expect(told(decided('da', 'Budgettet blev vist.', 'Godkendt: Budgettet for næste år'))).toHaveLength(1);
  });
});
