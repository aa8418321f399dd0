// Numbered lines that head no item: chapters of a paper read out, the numbers of a vote, offices with their holder.
import { expect, it } from 'vitest';
import { danishText, segmentedText } from '../segmented-text.ts';

const itemsOf = (lines: readonly string[]): string[] => {
  const { items, layout } = segmentedText([...danishText, '', ...lines]);
  return items.map(({ level, number, title }) => `${level} ${number} ${layout.text.slice(title.start, title.end)}`);
};
const prose = 'Formanden fortalte om arbejdet i året og om de planer, der er for havnen.';
const item = (number: number, title: string, ...below: readonly string[]) => [`!§ ${number} ${title}`, ...below, ''];

it('chapters in Roman numbers below one heading are of a paper', () => {
  const chapters = [
    '!I. Formål',
    prose,
    '',
    '!II. Medlemmer',
    prose,
    '',
    '!Kontingent',
    prose,
    '',
    '!III. Ophør',
    prose,
  ];
  const items = [
    ...item(21, 'Nye vedtægter', prose, '', ...chapters),
    ...item(22, 'Havnen', prose),
    ...item(23, 'Skuret', prose),
  ];
  expect(itemsOf(items)).toEqual(['1 21 Nye vedtægter', '1 22 Havnen', '1 23 Skuret']);
});

it('a number behind an option counts votes', () => {
  const vote = ['!Imod', '', '!2 (Ann Ek ; Bo Holm ; Ida Lund)', ''];
  const items = [1, 2, 3].flatMap((number) => item(number, `Bro nr. ${number}`, prose, '', ...vote));
  expect(itemsOf(items)).toEqual(['1 1 Bro nr. 1', '1 2 Bro nr. 2', '1 3 Bro nr. 3']);
});

it('an office with the names of its holders heads nothing', () => {
  const text = 'Le maire présente le projet de la halle et répond aux questions des conseillers.';
  const item = (title: string) => [`!${title}`, text, ''];
  const heads = ['Approbation du procès-verbal', 'Budget de la commune', 'Questions diverses'];
  const { items, layout } = segmentedText([
    ...['!Conseil municipal de Valmont', '', text, '', text, '', '!Secrétaire de séance : Paul Morel', '', text, ''],
    ...heads.flatMap(item),
  ]);
  expect(items.map(({ title }) => layout.text.slice(title.start, title.end))).toEqual(heads);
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
