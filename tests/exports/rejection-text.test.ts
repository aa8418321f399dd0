import { expect, it } from 'vitest';
import { rejectionText } from '#exports/decisions/facts.ts';

it.each([
  [false, 'Decided to refuse'],
  [true, null],
])('says how a decision was rejected only if that is certain: uncertain is %s', (uncertain, text) => {
  expect(rejectionText({ rejection: 'refused', uncertain }, 'en')).toBe(text);
});
