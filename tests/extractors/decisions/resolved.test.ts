import { describe, expect, it } from 'vitest';
import { decided, decidedIn, told } from '../decided.ts';

const texts = (...paragraphs: string[]) => decided('en', ...paragraphs).decisions.map(({ text }) => text);

describe('A resolution', () => {
  it('takes all numbered clauses, whatever letter they begin with', () => {
    expect(
      texts('RESOLVED that the Council resolves:', '1. To thank the farmers.', '2. To mend the road to the mill.'),
    ).toEqual(['RESOLVED that the Council resolves: 1. To thank the farmers. 2. To mend the road to the mill.']);
  });

  it('takes the clauses that open with one word', () => {
    expect(
      texts('RESOLVED that:', 'Members note the work on the harbour.', 'Members support the harbour fund.', 'Ek left.'),
    ).toEqual(['RESOLVED that: Members note the work on the harbour. Members support the harbour fund.']);
  });

  it('goes on to the end of its paragraph', () => {
    const paragraph = 'RESOLVED that the Council comments on the plan. In particular, it wants the path to stay open.';
    expect(texts(paragraph)).toEqual([paragraph]);
  });

  it('stands for the motion that it says again, and has the vote on it', () => {
    const facts = decided(
      'en',
      'Mr Ek proposed, and Mr Holm seconded the motion that “Council is asked to endorse the new harbour policy.”',
      'After the debate the motion was put to the vote.',
      'For (3)',
      'Ek, Holm, Lund',
      'Motion carried.',
      'The chairman thanked the members for a good debate.',
      'RESOLVED that Council endorses the new harbour policy.',
    );
    expect(told(facts)).toEqual(['adopted: RESOLVED that Council endorses the new harbour policy.']);
    expect(facts.votes.map(({ mover, result }) => [mover, result])).toEqual([['Ek', 'pass']]);
  });
});

describe('A motion', () => {
  it('that was seconded and carried decides under whatever label it is printed', () => {
    const facts = decidedIn('en', [
      { role: 'other', label: null, paragraphs: ['The treasurer read her report.'] },
      {
        role: 'next-steps',
        label: 'Action items:',
        paragraphs: [
          'Ek motioned to accept the report of the treasurer. Holm seconded the motion. The motion was approved.',
          'Lund will call the bank.',
        ],
      },
    ]);
    expect(told(facts)).toEqual([
      'adopted: Ek motioned to accept the report of the treasurer. Holm seconded the motion.',
    ]);
  });
});

it('The initials of a name end no sentence between the words that decide', () => {
  const sentence = 'De raad heeft mevrouw drs. A. Vink en de heer J.P. Mol benoemd als leden van de commissie.';
  expect(told(decided('nl', sentence))).toEqual([`elected: ${sentence}`]);
});

it('"re." ends no sentence between the words that decide', () => {
  const sentence = 'Letter dated 11th February re. the harbour wall was noted.';
  expect(told(decided('en', sentence))).toEqual([`noted: ${sentence}`]);
});
