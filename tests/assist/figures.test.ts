// Which figures of a statement a quote supports.
import { expect, it } from 'vitest';
import { figuresIn, isAmong, unknownFigures } from '#assist/asking/figures.ts';
import { checkClaims } from '#assist/asking/support.ts';
import { lexiconFor } from '#extractors/languages/languages.ts';

it.each([
  ['$1.2 million', '$1.2 million', true],
  ['$1,200,000', '$1.2 million', true],
  ['$1.2m', '1,200,000', true],
  ['1,2 mio. dollars', '$1.2 million', true],
  ['1.200.000 kr.', '1,2 mio. kr.', true],
  ['DKK 450,000', '450 t.kr.', true],
  ['1,2 Millionen Euro', '€ 1.200.000', true],
  ['5 per cent', 'a rise of 5%', true],
  ['12 metres', 'a 12 m bridge', true],
  ['on 4 March 2019', '4.3.2019', true],
  ['on March 4th', '2019-03-04', true],
  ['on 4 March', 'on the 4th', true],
  ['on 3 April 2019', '2019-03-04', false],
  ['3 for and 4 against', '4 March 2019, 2019-03-04', false],
  ['3-2 on March 4, 2019', '3 to 2, 2019-03-04', true],
  ['£1,200.25 in March', 'claims of £1,200.25', true],
  ['£30', 'a fee of £30 in May', true],
  ['£30', 'the £30 March rent', true],
  ['In March 1,200 came', '1,200 visitors', true],
  ['2 of 5', '2 out of 5', true],
  ['3 options', 'it set out 3 options', true],
  ['den 4. maj, le 4 mai, 4 de mayo de 2019', '2019-05-04', true],
  ['$300', 'rows of $200 $300', true],
  ['2 million pounds', 'two million pounds', true],
  ['Two million pounds', '£2,000,000', true],
  ['two billion pounds', '£1.2 million', false],
  ['$1.2 billion', '$1.2 million', false],
  ['a $1.2-billion bridge', '$1.2 million', false],
  ['1,2 mia. kr.', '1,2 mio. kr.', false],
  ['$1.20', '$1.2 million', false],
  ['$1.2 million', '$1.20', false],
  ['$2', '$1.2', false],
  ['€1.2 million', '$1.2 million', false],
  ['$25', '25%', false],
])('"%s" is supported by "%s": %s', (statement, quote, expected) => {
  const known = figuresIn(quote);
  expect(unknownFigures(statement, (figure) => isAmong(known, figure)).length === 0).toBe(expected);
});

/** Of item 2 of a meeting on 4 March 2024. */
function isKept(text: string, quote: string, language = 'en'): boolean {
  const place = { document: 'a', item: 'a.i2', file: 'a.pdf', page: 1, pageEnd: null, span: null };
  const meeting = { title: 'Grant', body: 'Ward 9 Committee', date: '2024-03-04' };
  const citation = { type: 'quote', before: '', quote, after: '', ...place, ...meeting } as const;
  const quotes = [[[{ citation, sentenceKey: 'a', number: '2.', lexicon: lexiconFor(language) }]]];
  const claims = [{ text, quotes: [{ id: 'a.i2', quote }], query: '', terms: [] }];
  const evidence = { question: 'Did it grant $75,000 in 2023?', quotes, queries: new Map(), hasWithheld: false };
  return checkClaims(claims, evidence).statements.length === 1;
}

const granted = 'The committee granted $45,481 to the club.';
const rollCall = 'Ayes: Cllr A. Holm (Chair), Bo van Lind and Berg. Nays: Ek, Dahl. Abstaining: Toft.';

it.each([
  ['Yes, it granted $75,000.', granted, false],
  ['It granted $45,481 in 2023.', granted, false],
  ['It passed with 3 for and 2 against.', granted, false],
  ['It passed with three for and two against.', granted, false],
  ['It passed 4-3 under item 2.', granted, false],
  ['Item 2 had 2 objectors.', granted, false],
  ['It was granted under item 3.', granted, false],
  ['It was granted on 4 April 2024.', granted, false],
  ['It granted $2,024.', granted, false],
  ['It passed with 4 for and 2 against.', rollCall, false],
  ['No, it granted $45,481 to one club, to be paid at once.', granted, true],
  ['On March 4, 2024, the Ward 9 Committee granted $45,481 under item 2.', granted, true],
  ['Den 4. marts 2024 bevilgede udvalget 45.481 dollars under punkt 2.', granted, true],
  ['It passed with 3 for and 2 against.', 'Three voted for the grant, and two against.', true],
  ['It passed with twenty-three for and two against.', 'The motion carried 23-2.', true],
  ['It passed with 3 for, 2 against and 1 abstention.', rollCall, true],
])('keeps "%s" above "%s": %s', (text, quote, expected) => {
  expect(isKept(text, quote)).toBe(expected);
});

it('reads number words in the language of each text', () => {
  expect(isKept('It passed with 5 for and 2 against.', 'Fem stemte for, og to stemte imod.', 'da')).toBe(true);
  expect(isKept('Der var fem for og to imod, og det blev godkendt.', 'It was carried by 5 to 1.')).toBe(false);
  expect(isKept('There were 2 grants.', 'It went to the fire brigade.')).toBe(false);
  expect(
    isKept('La taxe de la commune a été augmentée de 5 pour cent dans le budget.', 'The local tax was raised by 5%.'),
  ).toBe(true);
});
