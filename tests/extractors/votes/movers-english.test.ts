import { describe, expect, it } from 'vitest';
import { extractFacts } from '../../../extractors/sources/rules/rules.ts';
import { decided, told, underLabel } from '../decided.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

describe('who moved and who seconded', () => {
  it.each([
    ['both behind the letters of a motion', 'M/S/C (Ek/Holm) to buy the pump for the well.'],
    ['both in brackets', 'Motion (Ek/Holm) to buy the pump for the well. Carried.'],
    ['both behind one word, parted by a stroke', 'Motion by Ek/Holm to buy the pump for the well. Carried.'],
    [
      'the seconder between mover and verb',
      'Councillor Ek, seconded by Councillor Holm, moved that the pump be bought.',
    ],
    ['both right behind their verbs, before a colon', 'The bills were approved – proposed Ek, seconded Holm:'],
    ['each in brackets behind the verb', 'Moved (Ek) and seconded (Holm) to buy the pump for the well.'],
    ['a mover who so moved', 'Ek so moved, Holm seconded, all aye.'],
    ['words in capitals behind a name', 'Moved by Ek, seconded by Holm THAT Council buy the pump. CARRIED'],
  ])('%s', (_, motion) => {
    const { votes } = decided('en', motion, 'The motion was declared carried.');
    expect(votes.map(({ mover, seconder, result }) => [mover, seconder, result])).toEqual([['Ek', 'Holm', 'pass']]);
  });

  it.each([
    ['ACCEPTED: UNANIMOUS', 'adopted', 'pass'],
    ['DEFEATED: 2 – 5', 'rejected', 'fail'],
  ])('ends the words of a motion in capitals at the dash before its mover: %s', (result, outcome, vote) => {
    const facts = decided('en', `MOTION TO BUY THE PUMP FOR THE WELL – B. EK SECONDED: A. HOLM ${result}`);
    expect(told(facts)).toEqual([`${outcome}: MOTION TO BUY THE PUMP FOR THE WELL`]);
    expect(facts.votes.map((one) => [one.mover, one.seconder, one.result])).toEqual([['B. EK', 'A. HOLM', vote]]);
  });

  it('reads both in brackets after the words of a motion under its label', () => {
    const { votes } = underLabel(
      'en',
      'Motion:',
      'To buy the pump for the well (Ek/Holm)',
      'MOTION APPROVED 7 YES – 2 NO',
    );
    expect(votes.map(({ mover, seconder, counts }) => [mover, seconder, counts.yes, counts.no])).toEqual([
      ['Ek', 'Holm', 7, 2],
    ]);
  });

  it('names nobody in "IT WAS MOVED AND SECONDED"', () => {
    const { votes } = decided('en', 'IT WAS MOVED AND SECONDED that the pump be bought. CARRIED');
    expect(votes.map(({ mover, seconder }) => [mover, seconder])).toEqual([[null, null]]);
  });
});

describe('who moved and who seconded, with no word of a vote', () => {
  const movers = (...paragraphs: string[]) =>
    decided('en', ...paragraphs).votes.map(({ mover, seconder, result }) => [mover, seconder, result]);

  it('are on lines of their own above what was resolved', () => {
    const lines = ['It was proposed by Cllr. A. Ek', 'Seconded by Cllr. B. Holm', 'And Resolved:'];
    expect(movers(...lines, '“That we the Members of the Council approve the sale of the land.”')).toEqual([
      ['A. Ek', 'B. Holm', 'pass'],
    ]);
  });

  it('are before who was elected', () => {
    const sentence = 'On the proposal of Cllr. A. Ek and seconded by Cllr. B. Holm, Ms. Lund was elected to the Board.';
    expect(movers(sentence)).toEqual([['A. Ek', 'B. Holm', 'pass']]);
  });
});

it('an agreement that counts votes is voted on', () => {
  const { votes } = decided('en', 'The Committee agreed, by 5 votes to 1, to ask the tenants.');
  expect(votes.map(({ counts: { yes, no } }) => [yes, no])).toEqual([[5, 1]]);
});

describe('a motion of which nobody is named', () => {
  it('has its words on the line below', () => {
    const facts = decided('en', 'It was moved and seconded', 'That the pump be bought for the well.', 'CARRIED');
    expect(told(facts)).toEqual(['adopted: That the pump be bought for the well.']);
  });
});

describe('numbers of a vote that was lost', () => {
  it.each([['The motion was lost on a vote of 3 to 4.'], ['The motion was rejected by 4 votes to 3.']])(
    '%s',
    (result) => {
      const { votes } = decided('en', 'Ek moved to buy the pump, seconded by Holm.', result);
      expect(votes.map(({ counts: { yes, no } }) => [yes, no])).toEqual([[3, 4]]);
    },
  );
});

describe('sentences that decide', () => {
  it.each([
    ['The Council had no objection to the fence.', 'adopted'],
    ['The minutes, having been circulated, were taken as read and signed.', 'noted'],
    ['Report noted with thanks.', 'noted'],
    ['Item deferred until the June meeting as the officer was away.', 'postponed'],
    ['The subscription for next year was set at £20.', 'adopted'],
    ['The shareholders approved the report on pay.', 'adopted'],
    ['The proposal was put to the vote and was carried by 7 votes to 3.', 'adopted'],
  ])('%s', (sentence, outcome) => {
    expect(decided('en', sentence).decisions.map((decision) => decision.outcome)).toEqual([outcome]);
  });
});

it('who moved and who seconded may be in the title alone', () => {
  const voted = ['Adopted Item', 'Ayes: Ek, Holm, Lund, Berg (4); Nays: (0)', ''];
  const titles = [
    'MOTION (EK - HOLM) relative to the pier.',
    'MOTION (LUND - BERG) relative to fees.',
    'REPORT on clubs.',
  ];
  const lines = titles.flatMap((title, i) => [`!${i + 1}. ${title}`, ...englishText, '', ...voted]);
  const { items } = extractFacts(segmentedText([...englishText, '', ...lines]));
  expect(items.flatMap(({ votes }) => votes.map(({ mover, seconder }) => [mover, seconder]))).toEqual([
    ['EK', 'HOLM'],
    ['LUND', 'BERG'],
    [null, null],
  ]);
});
