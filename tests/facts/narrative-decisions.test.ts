import { expect, it } from 'vitest';
import type { Region } from '#extractors/annotations/regions.ts';
import { resolveDecisions } from '#extractors/resolve/decisions/decisions.ts';
import { extractPages, extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import { documentOf } from '../extractors/typeset.ts';
import { itemMinutes } from './item-minutes.ts';
import { readPlaced } from './placed-minutes.ts';

async function recordedDecisions(...lines: string[]) {
  const opening = ['Minutes of Board Meeting', 'May 7, 1987', '', 'Holm called the meeting to order at 8:00 PM.', ''];
  const { record } = await extractPages(documentOf([...opening, ...lines, '', 'The meeting adjourned at 9:10 PM.']));
  return record.items.flatMap(({ decisions }) => decisions);
}

const decisionsOf = async (...lines: string[]) => (await recordedDecisions(...lines)).map(({ text }) => text);

it.each(['Farrow', 'Mr. A. B. Farrow also'])('takes no task of "%s" for a decision', async (subject) => {
  const decided = 'The Board agreed to order two new benches.';
  expect(await decisionsOf(`${subject} agreed to call the insurer tomorrow.`, '', decided)).toEqual([decided]);
});

it.each([
  [
    'Lind also indicated that Ek had found six sponsors and moved that Ek be given a free ticket.',
    'The motion was unanimously approved.',
    'free ticket',
  ],
  [
    'Lind had presented a bill of $4.10 for a new padlock.',
    'Ek made a motion that the bill be allowed. Holm seconded the motion. Motion carried.',
    'padlock',
  ],
])('gives its matter to a decision that only refers to it: %s', async (before, verdict, matter) => {
  const decisions = await recordedDecisions(`The hall is ready for the fair. ${before}`, verdict);
  expect(decisions).toMatchObject([{ operative: [{ text: expect.stringContaining(matter) }] }]);
});

it.each([
  ['The Board met in closed session first.', 'Back in open session,', false],
  ['The Board met at the hall.', 'After that,', true],
])('quotes text outside the items only if nothing is closed: %s', async (opening, lead, isQuoted) => {
  const paragraph = `${opening} A bill of £900 from Zorblatt was read. ${lead} Ek moved that the bill be paid. Motion carried.`;
  const items = ['Fence', 'Gate'].flatMap((title, i) => [
    '',
    `!${i + 1}. ${title}`,
    '',
    'RESOLVED: that it be painted.',
  ]);
  const head = [
    '!Elmford Parish Council',
    'Minutes of the meeting held on 10 February 2024',
    '',
    'Present: Anna Holm, Bo Ek',
    '',
  ];
  const { record } = await extractPages(
    documentOf([...head, ...(paragraph.match(/\S.{0,78}(?= |$)/gu) ?? []), ...items]),
  );
  expect(JSON.stringify(publicView(record).record).includes('Zorblatt')).toBe(isQuoted);
});

it('takes the row of a table for the matter, and not its head', async () => {
  const head = '@60 #Motion Text|@300 #Moved by|@380 #Seconded by|@470 #Status';
  const row = '@60 Accept previous meeting minutes|@300 Karen|@380 Peter|@470 Accepted';
  const { record } = await readPlaced(
    'en',
    ['#2. Members', '', 'The list was sent out.', '', head, row, '', '#3. Close'].join('\n'),
  );
  const decisions = record.items.flatMap((item) => item.decisions);
  const quoted = decisions.flatMap(({ text, operative = [] }) => [text, ...operative.map((part) => part.text)]).join();
  expect(quoted).toContain('Accept previous meeting minutes');
  expect(quoted).not.toContain('Moved by');
});

const moved = (paper: string) =>
  `Motion was made by Commissioner Bo Ek, seconded by Commissioner Peter Lund, vote unanimous, to approve the following ${paper} accepting the bid for the north lot.`;
const resolved = (lot: string) =>
  `!RESOLUTION\nWHEREAS, an offer for the ${lot} lot was received; and\nNOW, THEREFORE, BE IT RESOLVED by the Board that the ${lot} lot is hereby sold.`;
const another = 'Motion was made by Berg, seconded by Ek, vote unanimous, to approve the purchase of a mower.';

it.each([
  ['its resolution', [moved('resolution'), resolved('north')], 1],
  ['its resolutions', [moved('resolutions'), resolved('north'), resolved('south')], 1],
  ['another motion', [moved('resolution'), resolved('north'), another], 2],
])('counts a motion that is followed by %s', async (_, paragraphs, count) => {
  const { items } = (await extractPages(itemMinutes('en', paragraphs.join('\n')))).record;
  expect(items.flatMap(({ decisions }) => decisions)).toHaveLength(count);
});

it('finds the matter of a planning verdict below a declaration of interest', async () => {
  const application = (number: string, work: string, lead: string[] = []) =>
    [`!${number}`, ...lead, 'Applicant: Mr and Mrs Quill', `${work} at 4 Mill Lane, Elmford.`, 'NO OBJECTION'].join(
      '\n',
    );
  const text = [
    application('21/00411/FUL', 'New porch'),
    application('21/00412/FUL', 'Rear extension', ['Cllr Lund declared an interest and left the room.']),
    application('21/00413/FUL', 'Double garage'),
  ];
  const { items } = (await extractPages(itemMinutes('en', text.join('\n'), { title: 'Planning' }))).record;
  const matters = items.flatMap(({ decisions }) => decisions.flatMap(({ operative = [] }) => operative));
  expect(matters.map(({ text }) => text)).toContain('Rear extension at 4 Mill Lane, Elmford.');
});

it('keeps a sentence that the network takes for an earlier decision, if no region agrees', async () => {
  const text = 'The council decided to renew the lease of the pier.';
  const rules = await extractRuleFacts(itemMinutes('en', text));
  const start = rules.segmented.layout.text.indexOf(text);
  const scores = { probability: 0.9, network: 0.9, touched: 0.9, agreement: 0, values: {} };
  const candidates = [{ start, end: start + text.length, role: 'earlierDecision' as const, ...scores }];
  const outcomesIn = (regions: Region[], waived: string[] = []) =>
    resolveDecisions({ rules, candidates, regions, waived, headings: [], votes: [] }).facts.map(
      ({ outcome }) => outcome,
    );
  expect(outcomesIn([])).toEqual(['adopted']);
  expect(outcomesIn([], ['ownResolutionCounts'])).toEqual([]);
  expect(outcomesIn([{ kind: 'quotation', start, end: start + text.length }])).toEqual([]);
});
