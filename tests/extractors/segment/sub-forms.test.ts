// Sub-items that are numbered another way below each heading, and letters that number sentences.
import { describe, expect, it } from 'vitest';
import { danishText, segmentedText } from '../segmented-text.ts';

const itemsOf = (lines: readonly string[]): string[] => {
  const { items, layout } = segmentedText([...danishText, '', ...lines]);
  return items.map(({ level, number, title }) => `${level} ${number} ${layout.text.slice(title.start, title.end)}`);
};

describe('sub-items', () => {
  it('may be lettered below one heading and have a word for item below another', () => {
    const lines = [
      ...['!Punkt 1 Konstituering', '', '!a) Valg af dirigent', 'Anna Holm blev valgt.', ''],
      ...['!b) Forretningsorden', 'Den blev godkendt.', ''],
      ...['!Punkt 2 Indkomne forslag', '', '!Forslag 1: Ny bro', 'Det blev vedtaget.', ''],
      ...['!Forslag 2: Nyt skur', 'Det faldt.', '', '!Punkt 3 Eventuelt', 'Der var intet.'],
    ];
    expect(itemsOf(lines)).toEqual([
      '1 1 Konstituering',
      '2 a Valg af dirigent',
      '2 b Forretningsorden',
      '1 2 Indkomne forslag',
      '2 1 Ny bro',
      '2 2 Nyt skur',
      '1 3 Eventuelt',
    ]);
  });

  it('have a title: before a dash, or none where letters number sentences', () => {
    const report = (letters: readonly string[]) => [
      ...['!1. Godkendelse af referat', 'Det blev godkendt.', '', '!2. Meddelelser', ...letters],
      ...['', '!3. Eventuelt', 'Der var intet.'],
    ];
    const told = [
      'a. Formanden har talt med kommunen. Det gik godt.',
      'b. Der er kommet fire breve i maj. De er besvaret.',
    ];
    expect(itemsOf(report(told)).length).toBe(3);
    const titled = [
      'a) Taget – det er tæt igen efter stormen i maj. Godt.',
      'b) Haven – der er plantet fire nye æbletræer. Godt.',
    ];
    expect(itemsOf(report(titled)).slice(2, 4)).toEqual(['2 a Taget', '2 b Haven']);
  });

  it('may hold lists in small roman numbers and figures', () => {
    const entries = (...titles: string[]) =>
      titles.flatMap((title, i) => [
        `    ${'abcdef'[i]}. ${title}`,
        '        i. alle er velkomne',
        '        ii. der bliver kaffe',
        '            1. Bo henter den',
      ]);
    const lines = [
      ...['1. Sommeren', ...entries('Havnefesten', 'Udflugten til fyret')],
      ...['2. Huset', ...entries('Taget', 'Nye vinduer', 'Haven bag skuret')],
      ...['3. Eventuelt', ...entries('Nøglerne')],
    ];
    expect(itemsOf(lines)).toEqual([
      ...['1 1 Sommeren', '2 a Havnefesten', '2 b Udflugten til fyret'],
      ...['1 2 Huset', '2 a Taget', '2 b Nye vinduer', '2 c Haven bag skuret'],
      ...['1 3 Eventuelt', '2 a Nøglerne'],
    ]);
  });
});
