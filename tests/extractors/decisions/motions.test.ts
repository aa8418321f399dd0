import { describe, expect, it } from 'vitest';
import { decided, decidedIn, told } from '../decided.ts';

/** Movers and counts of each vote: "Ek, Holm 2-1 pass". */
const voted = ({ votes }: ReturnType<typeof decided>) =>
  votes.map(({ mover, seconder, counts, result }) => `${mover}, ${seconder} ${counts.yes}-${counts.no} ${result}`);

describe('the words of a motion', () => {
  it.each([
    [
      'in the sentence that names who moved and who seconded',
      ['Ms. Ek moved, and Mr. Holm seconded, approval of the grant.', 'Ayes: Ek, Holm', 'Noes: Lund', 'MOTION CARRIED'],
      'adopted: Ms. Ek moved, and Mr. Holm seconded, approval of the grant.',
    ],
    [
      'below a sentence that ends with the numbers of the vote',
      [
        'It was proposed by Councillor Ek, seconded by Councillor Holm and RESOLVED by 2 votes to 1',
        'That this application be refused on the grounds of noise.',
      ],
      'rejected: That this application be refused on the grounds of noise.',
    ],
    [
      'quoted below "resolved:-"',
      [
        'Proposed by Cllr. Ek, seconded by Cllr. Holm and resolved by 2 votes to 1:-',
        '“That we approve the plan of May”.',
      ],
      'adopted: That we approve the plan of May',
    ],
    [
      'over lists and tables until it is seconded',
      [
        'Dr. Ek moved to approve the following items as recommended:',
        'A. Accept the following donations:',
        'Rotary Club of the harbour town 150.00 for the band and its new uniforms.',
        'B. Approve a certificate to the boiler works.',
        'Mr. Holm seconded the motion. The motion passed 2-1.',
      ],
      'adopted: Dr. Ek moved to approve the following items as recommended: Accept the following donations: Rotary Club of the harbour town 150.00 for the band and its new uniforms. Approve a certificate to the boiler works.',
    ],
    [
      'handed in as a quotation, its movers behind it',
      [
        '“That this Council calls on the Minister to restore the hours of the station”.',
        'The motion was proposed by Cllr. Ek, seconded by Cllr. Holm and carried 2-1.',
      ],
      'adopted: That this Council calls on the Minister to restore the hours of the station',
    ],
    [
      'behind "the following motion", said by who moved it',
      [
        'Ek made the following motion:',
        'I move to grant the request made by Ida Lund.',
        'Holm seconded the motion.',
        'Motion passed 2-1.',
      ],
      'adopted: I move to grant the request made by Ida Lund.',
    ],
    [
      'proposed in a sentence that only its second makes a motion',
      ['Cllr Ek proposed that the limit be extended. This was seconded by Cllr Holm.', 'The motion was carried 2-1.'],
      'adopted: Cllr Ek proposed that the limit be extended. This was seconded by Cllr Holm.',
    ],
  ])('stand %s', (_, paragraphs, expected) => {
    const facts = decided('en', ...paragraphs);
    expect(told(facts)).toEqual([expected]);
    expect(voted(facts)).toEqual(['Ek, Holm 2-1 pass']);
  });

  it('are the resolution above, whatever stands below the line of the movers', () => {
    const facts = decided(
      'en',
      'RESOLVED to pay the bill for the roof.',
      'Proposed by Cllr Ek, seconded by Cllr Holm and carried with 2 votes in favour and 1 against.',
      'MINUTE: 04/07/21',
    );
    expect(told(facts)).toEqual(['adopted: RESOLVED to pay the bill for the roof.']);
    expect(voted(facts)).toEqual(['Ek, Holm 2-1 pass']);
  });

  it('are rejected without a vote where nobody seconds them', () => {
    const facts = decided(
      'en',
      '“That the shop be open on Saturdays.”',
      'In the absence of a seconder the motion fell.',
    );
    expect(facts).toMatchObject({ decisions: [{ outcome: 'rejected' }], votes: [] });
  });

  it('decide nothing under the heading of the discussion where the decision has its label', () => {
    const facts = decidedIn('fi', [
      {
        role: 'discussion',
        label: 'Keskustelu',
        paragraphs: ['Bo Ek ehdotti Ida Holmin kannattamana, että asia jätetään pöydälle.'],
      },
      { role: 'decision', label: 'Päätös', paragraphs: ['Ehdotus hyväksyttiin.'] },
    ]);
    expect(told(facts)).toEqual(['adopted: Ehdotus hyväksyttiin.']);
  });
});

describe('what staff recommends', () => {
  it('is no decision of the board', () => {
    const facts = decided(
      'en',
      'It is recommended that the Board adopt the plan.',
      'Ek moved to adopt the plan, seconded by Holm. Carried.',
    );
    expect(told(facts)).toEqual(['adopted: Ek moved to adopt the plan, seconded by Holm.']);
  });
});
