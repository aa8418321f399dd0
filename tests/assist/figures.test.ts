// Which figures of a statement a quote supports.
import { expect, it } from 'vitest';
import { figuresIn, isAmong, unknownFigures } from '#assist/asking/figures.ts';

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
