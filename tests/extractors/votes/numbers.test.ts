import { describe, expect, it } from 'vitest';
import { countsIn } from '../../../extractors/parse/votes/counts.ts';
import { fold } from '../../../extractors/text/folding.ts';
import { wordKeys } from '../../../extractors/text/phrases/word-keys.ts';
import { decided, lexiconOf, underLabel } from '../decided.ts';

describe('the numbers of a vote', () => {
  it.each([
    ['da', 'For ændringsforslaget stemte 3 (B og F).', [3, null, null]],
    ['da', 'Imod forslaget stemte 4 medlemmer.', [null, 4, null]],
    ['da', 'Vedtaget med stemmerne 9-4', [9, 4, null]],
    ['da', '5 stemte ja, 2 nej', [5, 2, null]],
    ['da', '3 stemte hverken for eller imod', [null, null, 3]],
    ['da', 'Indstillingen blev godkendt med 10 stemmer.', [10, null, null]],
    ['da', 'Forslaget blev vedtaget med 2 stemmer imod.', [null, 2, null]],
    ['da', 'Godkendt. 5 stemte for, og 2 (Ann Ek og Bo Holm) stemte imod.', [5, 2, null]],
    ['no', 'Enstemmig vedtatt i samsvar med sekretariatets innstilling (5 voterende).', [5, null, null]],
    ['no', 'Vedtatt med 2 stemmer mot.', [null, 2, null]],
    ['no', 'Framlegget vart vedteke med 4 mot 1 røyst.', [4, 1, null]],
    ['no', 'Innstillingen falt med 11 (9 Ap, 2 SV) mot 16 stemmer.', [11, 16, null]],
    ['nl', 'Aangenomen met 11 stemmen vóór en 1 stem tegen.', [11, 1, null]],
    ['de', '9 Stimmen dafür, 3 Gegenstimmen, 2 Stimmenthaltungen', [9, 3, 2]],
    ['de', '13 Stimmen dafür, 1 Stimmenthaltung', [13, null, 1]],
    ['de', '14 Pro- und 3 Contra-Stimmen', [14, 3, null]],
    ['fr', '15 POUR – 2 CONTRE – 1 ABSTENTION', [15, 2, 1]],
    ['es', '9 síes, 3 noes y 1 abstención', [9, 3, 1]],
    ['pt', 'por 9 votos a 3', [9, 3, null]],
    ['en', 'The motion passed 4 to 1', [4, 1, null]],
    ['en', '4 yeas and 3 nays', [4, 3, null]],
    ['de', 'bei 6 Enthaltungen ohne Gegenstimme', [null, 0, 6]],
    ['en', 'MOTION FAILED 7 YES – 10 NO – 1 AB', [7, 10, 1]],
    ['en', 'Ayes: Four (4) Nays: One (1)', [4, 1, null]],
    ['en', 'Ayes: 4 (four) Nays: 1 (one) Abstain: 2 (two)', [4, 1, 2]],
    ['en', 'Ayes: Four Nays: One', [4, 1, null]],
    ['en', 'Ayes: Four (4) Nays: None', [4, 0, null]],
    ['en', 'Ayes: 4 Nays: Ek', [4, null, null]],
    ['en', 'Ayes: Four (4) Nays: One (2)', [4, null, null]],
    ['en', 'Carried with five (5) ayes and two (2) nays.', [5, 2, null]],
    ['es', 'Aprobado con siete (7) votos a favor y dos (2) votos en contra.', [7, 2, null]],
    ['en', '5 Ayes.', [5, null, null]],
    ['en', '1 Nay.', [null, 1, null]],
    ['en', 'Ayes 5 Nays 2', [5, 2, null]],
    ['en', 'CARRIED BY ABSOLUTE MAJORITY 5/1', [5, 1, null]],
    ['fi', 'Ei: 2 ääntä (Ek, Holm)', [null, 2, null]],
    ['fr', 'Se sont abstenu(e)s: 2', [null, null, 2]],
    ['da', 'Imod stemte Havnelisten og Bylisten (7).', [null, 7, null]],
    ['da', 'Forslaget blev vedtaget med 31 ejere for.', [31, null, null]],
  ] as const)('%s: %s', (code, text, told) => {
    const folded = fold(text);
    const counts = countsIn(folded, 0, lexiconOf(code), wordKeys(folded))?.counts;
    expect([counts?.yes, counts?.no, counts?.abstain]).toEqual(told);
  });
});

describe('a resolution below the names of its movers', () => {
  const lines = ['Moved by: Ann Ek', 'Seconded by: Bo Holm', 'Be it resolved that the road be closed.'];

  it.each([
    ['Carried', 'adopted', 'pass'],
    ['Defeated', 'rejected', 'fail'],
  ])('is given by the word below it: %s', (verdict, outcome, result) => {
    const { decisions, votes } = decided('en', ...lines, verdict);
    expect(decisions.map((decision) => [decision.text, decision.outcome])).toEqual([[lines[2], outcome]]);
    expect(votes.map((vote) => [vote.mover, vote.seconder, vote.result])).toEqual([['Ann Ek', 'Bo Holm', result]]);
  });
});

describe('a motion without the names of its movers', () => {
  it.each([
    ['CARRIED', 'adopted', 'pass'],
    ['DEFEATED (2 in favour, 3 opposed)', 'rejected', 'fail'],
  ])('is what was moved, not the word below it: %s', (verdict, outcome, result) => {
    const moved = 'It was moved and seconded to paint the fence by the mill.';
    const { decisions, votes } = decided('en', moved, verdict);
    expect(decisions.map((decision) => [decision.text, decision.outcome])).toEqual([[moved, outcome]]);
    expect(votes.map((vote) => vote.result)).toEqual([result]);
  });
});

describe('a vote reported in short sentences after its motion', () => {
  const moved = 'Motion by Commissioner Ek, seconded by Commissioner Holm, to approve the minutes.';

  it.each([
    ['Vote. 4 Ayes. (Commissioner Lund abstained.) Motion approved.', 'adopted', ['Lund abstain']],
    ['Vote. 1 Aye. 2 Nays. (Commissioners Lund and Moe voted Nay.) Motion failed.', 'rejected', ['Lund no', 'Moe no']],
  ])('%s', (told, outcome, voters) => {
    const { decisions, votes } = decided('en', `${moved} ${told}`);
    expect(decisions.map((decision) => [decision.text, decision.outcome])).toEqual([[moved, outcome]]);
    expect(votes.flatMap(({ ballots }) => ballots.map(({ name, option }) => `${name} ${option}`))).toEqual(voters);
  });
});

describe('numbers in brackets after what was decided', () => {
  it('leave it the decision', () => {
    const { decisions, votes } = underLabel('en', 'Resolved:', 'that Ann Ek be co-opted (4 votes to 2)');
    expect(decisions.map(({ text, outcome }) => [text, outcome])).toEqual([
      ['that Ann Ek be co-opted (4 votes to 2)', 'elected'],
    ]);
    expect(votes.map(({ counts }) => [counts.yes, counts.no])).toEqual([[4, 2]]);
  });
});

describe('sentences that decide nothing', () => {
  it.each([
    ['en', 'She recommended that the hearing be opened and continued.'],
    ['nl', 'De voorzitter verklaart de zitting besloten.'],
  ] as const)('%s: %s', (code, sentence) => {
    expect(decided(code, sentence).decisions).toEqual([]);
  });
});

describe('a motion whose last word already gives how it went', () => {
  it('is one matter with the word below it', () => {
    const { decisions, votes } = decided(
      'en',
      'Moved by Ek that the bylaw be read a third time and adopted.',
      'CARRIED',
    );
    expect(decisions).toHaveLength(1);
    expect(votes.map(({ mover, result }) => [mover, result])).toEqual([['Ek', 'pass']]);
  });
});
