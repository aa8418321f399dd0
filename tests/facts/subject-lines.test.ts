// A decision that does not name its matter takes the line above it as its operative text.
import { expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { itemMinutes } from './item-minutes.ts';

it.each([
  ['Street names for the new estate\nThis draft was approved unanimously.', ['Street names for the new estate']],
  ['The clerk had written to the county.\nThis draft was approved unanimously.', []],
  ['Street names for the new estate\nResolved to buy two benches for the green.', []],
])('gives %j the operative text %j', async (text, expected) => {
  const { record } = await extractPages(itemMinutes('en', text, {}));
  const decisions = record.items.slice(1, -1).flatMap((item) => item.decisions);
  expect(decisions.map(({ operative = [] }) => operative.map((part) => part.text))).toEqual([expected]);
});
