// Numbered lines that head no item: chapters of a paper read out, the numbers of a vote, offices with their holder.
import { expect, it } from 'vitest';
import { danishText, segmentedText } from '../segmented-text.ts';

const itemsOf = (lines: readonly string[]): string[] => {
  const { items, layout } = segmentedText([...danishText, '', ...lines]);
  return items.map(({ level, number, title }) => `${level} ${number} ${layout.text.slice(title.start, title.end)}`);
};
const prose = 'Formanden fortalte om arbejdet i året og om de planer, der er for havnen.';
const item = (number: number, title: string, ...below: readonly string[]) => [`!§ ${number} ${title}`, ...below, ''];

it('a number behind an option counts votes', () => {
  const vote = ['!Imod', '', '!2 (Ann Ek ; Bo Holm ; Ida Lund)', ''];
  const items = [1, 2, 3].flatMap((number) => item(number, `Bro nr. ${number}`, prose, '', ...vote));
  expect(itemsOf(items)).toEqual(['1 1 Bro nr. 1', '1 2 Bro nr. 2', '1 3 Bro nr. 3']);
});

it('a number of the filing plan may stand between a number and its title', () => {
  const items = [21, 22, 23].flatMap((number) => [
    `!§ ${number}`,
    '',
    `632.${number}`,
    '',
    `!Bro nr. ${number}`,
    '',
    prose,
    '',
  ]);
  expect(itemsOf(items)).toEqual(['1 21 Bro nr. 21', '1 22 Bro nr. 22', '1 23 Bro nr. 23']);
});
