// A decision is doubtful if it may be none or may have another outcome, whatever its confidence.
import { expect, it } from 'vitest';
import { uncertainFacts } from '#catalogue/uncertainty.ts';
import { extractPages, extractPagesWithoutTagger } from '#pipeline/jobs/workers/extract-pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { decision, inventedRecord, item } from '../catalogue/invented.ts';
import { openLines } from '../pipeline/corrections/meeting.ts';
import { inFirstItem, typesetIn } from './minutes-frames.ts';

const doubtsOf = ({ items }: MinutesRecord) =>
  items.flatMap(({ decisions }) => decisions.map(({ doubtful }) => doubtful));

it.each([
  ['en', 'Skov moved to buy a new mower.\nWinter seconded. The motion carried 3-0.'],
  ['en', 'Skov moved to buy a new mower.\nWinter seconded. The motion failed 1-2.'],
  ['da', '!Beslutning\nGodkendt.'],
  ['de', '!Beschluss:\nDer Antrag wird einstimmig abgelehnt.'],
  ['fr', "Le conseil décide à l'unanimité d'acheter une tondeuse."],
] as const)('does not doubt a clear decision: %s, %j', async (language, text) => {
  const { record } = await extractPages(typesetIn(language, inFirstItem(text)));
  expect(doubtsOf(record)).toEqual([false]);
});

it('leaves the field out without the tagger', async () => {
  const { record } = await extractPagesWithoutTagger(typesetIn('da', inFirstItem('!Beslutning\nGodkendt.')));
  expect(doubtsOf(record)).toEqual([undefined]);
});

it('marks what may repeat a decision, until a person confirms it', async () => {
  const { original, correct } = await openLines([
    'Minutes of the Hollowbrook Parish Council',
    'Date: 12 March 2024',
    'Present: Alma Quill (Chair), Bruno Marlow',
    '!1. Notice board',
    'Approved.',
    'Approved.',
    '!2. Pond',
    'Resolved that the pond be dredged.',
  ]);
  expect(doubtsOf(original)).toEqual([true, true, false]);
  expect([...uncertainFacts(original)]).toEqual(['i1.d1', 'i1.d2']);
  const confirmed = await correct({ op: 'set', fact: 'i1.d1', values: { outcome: 'noted' } });
  expect(doubtsOf(confirmed)).toEqual([false, true, false]);
  expect([...uncertainFacts(confirmed)]).toEqual(['i1.d2']);
});

it.each([
  [{ confidence: 0.3, doubtful: false }, false],
  [{ confidence: 0.9, doubtful: true }, true],
  [{ confidence: 0.3 }, true],
  [{ confidence: 0.9 }, false],
])('takes %j for uncertain: %s', (values, isUncertain) => {
  const items = [item(1, 'Pond', { decisions: [decision(1, 'Agreed.', { outcome: 'adopted', ...values })] })];
  const record = inventedRecord({ name: 'March', language: 'en', items });
  expect(uncertainFacts(record).size > 0).toBe(isUncertain);
});
