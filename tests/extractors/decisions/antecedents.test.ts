// Results that name nothing → the sentence, list or proposal above them that says what was decided.
import { describe, expect, it } from 'vitest';
import { type Code, decided, told } from '../decided.ts';

describe('A result on a line of its own', () => {
  it.each<[Code, readonly string[], string]>([
    ['da', ['Kassereren gennemgik regnskabet for medlemmerne.'], 'Godkendt med stort flertal.'],
    ['da', ['Hækken er gammel og høj.', 'Den koster meget at klippe.'], 'Vedtaget med stort flertal.'],
  ])('stands for the item below talk: %s', (code, talk, result) =>
    expect(decided(code, ...talk, result).decisions.map(({ text }) => text)).toEqual([result]),
  );
});

describe('A result that speaks of a proposal', () => {
  it('stands alone behind a rival proposal that fell', () => {
    const text = 'Bænken er gammel. Ek foreslog at vente, men forslaget fik ingen støtte. Forslaget blev vedtaget.';
    expect(told(decided('da', text))).toEqual(['adopted: Forslaget blev vedtaget.']);
  });

  it('stands alone where it names the proposal', () => {
    const text = 'Bænken er gammel. Ek foreslår at vente. Forslaget om nye bænke blev vedtaget.';
    expect(told(decided('da', text))).toEqual(['adopted: Forslaget om nye bænke blev vedtaget.']);
  });
});

describe('A motion quoted above the line that says who moved it', () => {
  it('is the decision', () => {
    const motion = '“That the fence at the harbour be mended before the winter.”';
    const result = 'The motion was seconded by Cllr. Ek and unanimously agreed.';
    expect(told(decided('en', motion, result)).join()).toMatch(/^adopted: .?That the fence .* winter\..?$/u);
  });
});

describe('Rows of people elected', () => {
  it('are one decision, with a row that ends in a sentence', () => {
    expect(
      decided('da', 'Bo Ek, A3          genvalgt', 'Ane Holm, A7       Jens Lund, F2 blev valgt ind').decisions,
    ).toHaveLength(1);
  });
});

describe('A result of one word that nobody moved', () => {
  it('is a decision, and tells of no vote', () => {
    const { decisions, votes } = decided('en', 'Adopted.');
    expect([decisions.map(({ text }) => text), votes]).toEqual([['Adopted.'], []]);
  });

  it.each(['Adopted unanimously.', 'Carried.'])('is a vote where it tells of one: %s', (line) =>
    expect(decided('en', line).votes).toHaveLength(1),
  );
});
