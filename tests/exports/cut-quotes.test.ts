import { expect, it } from 'vitest';
import { decisionRows } from '#catalogue/rows/decision-rows.ts';
import { idsOf } from '#catalogue/rows/ids.ts';
import { decisionText } from '#exports/decision-text.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { itemMinutes } from '../facts/item-minutes.ts';

const { record } = await extractPages(
  itemMinutes('en', 'The Council resolved to sell the boat, if the harbour has no use for it.'),
);

it.each([
  ['The Council resolved to sell the boat, if the harbour has no use for it.', ''],
  ['The Council resolved to sell the boat', ' …'],
  ['The Council resolved to sell the boat,', ' …'],
])('shows in the catalogue and in exports whether "%s" is cut', (text, mark) => {
  const whole = record.items[1];
  if (!whole) throw new Error('The item was not found.');
  const item = { ...whole, decisions: whole.decisions.map((decision) => ({ ...decision, text })) };
  expect(decisionRows(item, idsOf(record), new Set(), 'en').map((row) => row.text)).toEqual([text + mark]);
  expect(item.decisions.map((decision) => decisionText(decision, item))).toEqual([text + mark]);
});
