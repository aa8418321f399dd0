// Motions in few words → who moved them, what was moved, and the sentence before where they name nothing.
import { describe, expect, it } from 'vitest';
import { decided, told } from '../decided.ts';

const votes = (...text: string[]) =>
  decided('en', ...text).votes.map(({ mover, seconder, result }) => [mover, seconder, result]);

describe('A motion with its movers in brackets', () => {
  it.each([
    'Motion (Ek)/Second (Holm) to buy the pump for the well.',
    'Motion/Second (Ek/Holm) to buy the pump for the well.',
    'Motion/Second, (Ek, Holm) to buy the pump for the well.',
    'Motion (Ek): buy the pump for the well. Second (Holm).',
  ])('%s', (motion) => {
    expect(told(decided('en', `${motion} Motion unanimous.`))).toEqual([`adopted: ${motion}`]);
    expect(votes(`${motion} Motion unanimous.`)).toEqual([['Ek', 'Holm', 'pass']]);
  });
});

describe('A motion that names no matter', () => {
  it.each([
    'A gift of $100 to the fire brigade. Motion by Trustee Ek, seconded by Trustee Holm.',
    'A gift of $100 to the fire brigade. Motion to approve: Trustee Ek, seconded by Trustee Holm.',
    'The chair asked for a motion to pay the bills. Member Ek so moved; Member Holm seconded.',
    'The minutes of May were presented. Member Ek moved to accept, Member Holm seconded.',
  ])('takes the sentence before: %s', (text) => {
    expect(told(decided('en', `${text} Motion carried.`))).toEqual([`adopted: ${text}`]);
  });

  it('is separate where the sentence before is another paragraph', () => {
    const motion = 'Motion by Trustee Ek, seconded by Trustee Holm.';
    expect(told(decided('en', 'The clerk spoke of the well.', `${motion} Motion carried.`))).toEqual([
      `adopted: ${motion}`,
    ]);
  });
});

it('takes the request that a decision approves from the sentence before', () => {
  const text = 'Bo Ek has asked for a permit for his shed. The commission reviewed and approved the request.';
  expect(told(decided('en', text))).toEqual([`adopted: ${text}`]);
});

it('counts the mover once whose vote is beside the motion and in the roll call', () => {
  const moved = 'A gift to the fire brigade. Motion by: Trustee Ek – yes, seconded by Trustee Holm.';
  const roll = 'Roll call as follows: Trustee Ek – yes, Trustee Holm – yes, Trustee Lund – yes.';
  expect(decided('en', `${moved} ${roll}`).votes.map(({ counts }) => counts.yes)).toEqual([3]);
});
