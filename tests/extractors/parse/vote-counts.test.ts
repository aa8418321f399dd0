import { describe, expect, it } from 'vitest';
import { countsIn } from '#extractors/parse/votes/counts.ts';
import { lonePairIn } from '#extractors/parse/votes/lone-pairs.ts';
import { fold } from '#extractors/text/folding.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { lexiconOf } from '../lexicons.ts';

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

describe('a line with nothing but two numbers', () => {
  it.each([
    ['12 : 0', [12, 0]],
    ['(7:1)', [7, 1]],
    ['19:30', null],
    ['12 : 0 ja', null],
  ])('%s', (line, pair) => {
    const found = lonePairIn(line);
    expect(found && [found.yes, found.no]).toEqual(pair);
  });
});
