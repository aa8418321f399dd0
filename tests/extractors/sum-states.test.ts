// The state of each sum of money, as `--explain` shows it and as a record stores it.
import { expect, it } from 'vitest';
import { isUnknownAmount } from '#catalogue/rows/unknown-amounts.ts';
import { annotateFound } from '#extractors/annotators/annotators.ts';
import { explainMeeting } from '#extractors/explain/explain.ts';
import { extractWithCandidates } from '#pipeline/jobs/workers/extract-pages.ts';
import { itemMinutes } from '../facts/item-minutes.ts';

const text = [
  'Resolved to buy a gate for £800 net, or £960 with VAT.',
  '!3. Stipends',
  "Motion by Hale, seconded by Ortiz, to increase the chair's annual stipend to £9,400. Motion carried.",
  '!4. Reserves',
  'Resolved to transfer up to £5,000 to the deposit account.',
].join('\n');
const { found, record } = await extractWithCandidates(itemMinutes('en', text));
const lines = explainMeeting(found, annotateFound(found), 'minutes.pdf').split('\n');

it.each([
  ['£800', /state covered by "£960";.*decided by netPrice$/u],
  ['£960', /state counted; kind expenditure .*decided by tagger$/u],
  ['£9,400', /state unknown;.*decided by newRateIsNoPayment$/u],
  ['£5,000', /state not spent;.*wording transfer;.*decided by tagger$/u],
])('explains %s in one line', (sum, explanation) => {
  expect(lines.filter((line) => line.includes(`  "${sum}"`))).toEqual([expect.stringMatching(explanation)]);
});

it('stores a covered sum as neither spent nor unknown, and claims no more certainty than that needs', () => {
  const decision = record.items[1]?.decisions[0];
  const net = decision?.amounts[0];
  expect(net).toMatchObject({ value: 800, kind: 'other', confidence: 0.7 });
  expect(net && decision && isUnknownAmount(net, decision)).toBe(false);
});
