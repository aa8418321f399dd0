import { describe, expect, it } from 'vitest';
import { extractFacts } from '../../../extractors/sources/rules/rules.ts';
import { sliceOf } from '../../../extractors/text/span.ts';
import { danishText, segmentedText } from '../segmented-text.ts';

const agenda = ['1. Valg af dirigent', '2. Regnskabet for foreningen', '3. Valg til bestyrelsen', ''];

const itemsOf = (...lines: readonly string[]) => {
  const { items, layout } = segmentedText([...danishText, '', 'Dagsorden:', ...agenda, ...lines]);
  return items.map(({ number, title, body }) => [number, sliceOf(layout.text, title), sliceOf(layout.text, body)]);
};

describe('numbers below an agenda', () => {
  const text = [
    'Ann Holm blev valgt og takkede for valget.',
    'Regnskabet blev godkendt.',
    'Bo Ek blev valgt for to år.',
  ];
  const items = [
    ['1', 'Valg af dirigent', text[0]],
    ['2', 'Regnskabet for foreningen', text[1]],
    ['3', 'Valg til bestyrelsen', text[2]],
  ];

  it('have its titles where they have none of their own', () => {
    expect(itemsOf(...text.flatMap((sentence, i) => [`Ad ${i + 1}: ${sentence}`, '']))).toEqual(items);
    expect(itemsOf(...text.flatMap((sentence, i) => [`Punkt ${i + 1}:`, '', sentence, '']))).toEqual(items);
  });

  it('have their own where the agenda is repeated', () => {
    const heads = ['Ad 1. Valg af dirigent', 'Ad 2. Regnskabet for foreningen', 'Ad 3. Valg til bestyrelsen'];
    const lines = heads.flatMap((head, i) => [`!${head}`, text[i] ?? '', '']);
    expect(itemsOf(...lines)).toEqual(items);
  });

  it('show where their titles are printed', () => {
    const lines = text.flatMap((sentence, i) => [`Punkt ${i + 1}:`, '', sentence, '']);
    const segmented = segmentedText([...danishText, '', 'Dagsorden:', ...agenda, ...lines]);
    const [first] = extractFacts(segmented).items;
    expect(first?.evidence.map((span) => sliceOf(segmented.layout.text, span))).toEqual([
      'Punkt 1:',
      'Valg af dirigent',
    ]);
  });
});
