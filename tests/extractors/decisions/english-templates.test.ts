import { describe, expect, it } from 'vitest';
import { decided, decidedIn, underLabel } from '../decided.ts';

describe('a table of results below an item', () => {
  const result = ['MOVER: Ann Ek, Councilmember', 'SECONDER: Bo Holm, Councilmember', 'AYES: Ek, Holm', 'NAYS: Lund'];

  it('is the decision where no motion is printed, without the lines of movers and voters', () => {
    const { decisions, votes } = underLabel('en', 'RESULT:', 'APPROVED AS AMENDED [2 TO 1]', ...result);
    expect(decisions.map(({ text, outcome }) => [text, outcome])).toEqual([
      ['APPROVED AS AMENDED [2 TO 1]', 'adopted-amended'],
    ]);
    expect(votes.map(({ mover, seconder, counts }) => [mover, seconder, counts.yes, counts.no])).toEqual([
      ['Ann Ek', 'Bo Holm', 2, 1],
    ]);
  });

  it('tells what became of the motion printed above it', () => {
    const { decisions, votes } = decidedIn('en', [
      { role: 'other', label: null, paragraphs: ['Ek moved to buy the pump for the well, seconded by Holm.'] },
      { role: 'decision', label: 'RESULT:', paragraphs: ['POSTPONED [2 TO 1]', 'AYES: Ek, Holm', 'NAYS: Lund'] },
    ]);
    expect(decisions.map(({ text, outcome }) => [text, outcome])).toEqual([
      ['Ek moved to buy the pump for the well, seconded by Holm.', 'postponed'],
    ]);
    expect(votes.map(({ mover, counts }) => [mover, counts.yes, counts.no])).toEqual([['Ek', 2, 1]]);
  });
});

describe('votes as councils print them', () => {
  const motion = 'It was moved by Ek, seconded by Holm, to adopt the plan.';

  it.each([
    [
      'a number and a dash before the names',
      ['The motion carried by the following vote:', 'Aye: 2 - Ek and Holm', 'Nay: 1 - Lund'],
    ],
    ['"the following voted aye"', ['Upon roll call, the following voted aye: Ek, Holm. Nay: Lund. Motion carried.']],
    ['"In Favour" in capitals', ['In Favour: Crs Ann Ek and Bo Holm', 'Against: Cr Ida Lund', 'CARRIED']],
    ['"voted in favour" and against', ['2 voted in favour and 1 against.']],
  ])('%s', (_, lines) => {
    const { votes } = decided('en', motion, ...lines);
    expect(votes.map(({ result, counts: { yes, no } }) => [result, yes, no])).toEqual([['pass', 2, 1]]);
  });

  it.each([
    ['The plan was sent back to the committee.', 'returned'],
    ['Ida Lund was co-opted to fill the vacancy.', 'elected'],
    ['The report was received.', 'noted'],
    ['The letter was received and placed on file.', 'noted'],
  ])('%s → %s', (sentence, outcome) => {
    expect(decided('en', sentence).decisions.map((decision) => decision.outcome)).toEqual([outcome]);
  });

  it('keeps "Seconded: …" out of the text of a motion', () => {
    const { decisions } = decided(
      'en',
      'Moved: Cr Ann Ek',
      'Seconded: Cr Bo Holm',
      'That the fence be mended.',
      'CARRIED',
    );
    expect(decisions.map(({ text }) => text)).toEqual(['That the fence be mended.']);
  });
});

describe('What became of a matter', () => {
  it.each([
    ['The Commission adopted the recommendation of the Harbour Panel that the office shall be in Ekby.', 'adopted'],
    ['The Committee noted with appreciation the offer of the delegation of Ekby to pay for the boat.', 'noted'],
  ])('%s', (sentence, outcome) => {
    expect(decided('en', sentence).decisions.map((decision) => decision.outcome)).toEqual([outcome]);
  });
});
