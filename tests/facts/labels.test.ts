// A label says what follows it: a task, a list of attachments, people who are no members, or the number of a measure.
import { expect, it } from 'vitest';
import { decisionMeasures } from '#catalogue/links/measures.ts';
import { actionRows } from '#catalogue/rows/handling-rows.ts';
import { idsOf } from '#catalogue/rows/ids.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Item } from '#schemas/record.ts';
import type { Code } from '../extractors/lexicons.ts';
import { itemMinutes } from './item-minutes.ts';
import { asAttendance, reader } from './minutes-frames.ts';
import { type Language, readPlaced } from './placed-minutes.ts';
import { rows, testFacts } from './table.ts';

const present = 'Anna Holm (AH), Nils Orme (NO), Ida Berg (IB), Bo Ek (BE)';
const inItem =
  (facts: (item: Item) => unknown[], code: Code = 'en') =>
  async (text: string) =>
    (await extractPages(itemMinutes(code, text, { present }))).record.items.flatMap(facts).join(' | ');
const tasks = ({ actions, decisions }: Item) => [
  ...actions.map(({ text, responsible, deadline }) => [text, responsible, deadline].filter(Boolean).join(' / ')),
  ...decisions.map(({ outcome }) => outcome),
];
const placed = (language: Language, facts: (item: Item) => unknown[]) => async (text: string) =>
  (await readPlaced(language, text)).record.items.slice(1).flatMap(facts);
const attachments = (item: Item) => item.attachments.map(({ name }) => name);
const adopting = (measure: string) => `Motion by Ek, seconded by Berg, to adopt ${measure}. Motion carried 4-0.`;

testFacts([
  ...rows('a task', inItem(tasks), [
    ['ACTION : NO to chase the landowner', 'NO to chase the landowner / NO'],
    ['The editors want six issues. ACTION : IB to put on July agenda', 'IB to put on July agenda / IB'],
    [
      'ACTION: Cllr Ek to answer the letter by 15 April.',
      'Cllr Ek to answer the letter by 15 April. / Cllr Ek / 2021-04-15',
    ],
    ['Action: Clerk to approve the invoice.', 'Clerk to approve the invoice. / Clerk'],
    ['Action: Obtain paint. Owner: Cllr Ek. Due: 20 April 2021', 'Obtain paint. / Cllr Ek / 2021-04-20'],
    ['Action: Obtain paint\nOwner: Bo Ek\nDue: 20 April 2021', 'Obtain paint / Bo Ek / 2021-04-20'],
    ['Bo Ek to report on the stiles', 'Bo Ek to report on the stiles / Bo Ek'],
  ]),
  ...rows('a Danish task', inItem(tasks, 'da'), [
    ['Aktion: Bestille maling. Ansvarlig: Bo Ek. Frist: 1. maj 2021', 'Bestille maling. / Bo Ek / 2021-05-01'],
  ]),
  ...rows(
    'no task',
    inItem(({ actions }) => actions.map(({ text }) => text)),
    [
      'Nothing to report',
      'Action: None.',
      'Action: Approved.',
      'Action: Referred to the Finance Committee.',
      'Action: Motion to approve the lease carried 4-0.',
      'Recommended action: Staff to sign the lease.',
    ].map((text) => [text, '']),
  ),
  ...rows('attachments beside their label', placed('en', attachments), [
    [
      '#2. Paving\nThe contract was awarded.\n#Attachments:|@150 Staff Report\n@150 Bid Tabulation\n@150 2024 Street Map\n@150 Signed Contract\n\n#3. Adjournment\nThe meeting closed at 8.15 pm.',
      ['Staff Report', 'Bid Tabulation', '2024 Street Map', 'Signed Contract'],
    ],
  ]),
  ...rows('a label that repeats the heading', placed('da', attachments), [
    [
      '#2. Broen over åen\nGodkendt.\n#Bilag til Punkt 2: Broen over åen\n- Tilstandsrapport\n- Fotos',
      ['Tilstandsrapport', 'Fotos'],
    ],
    ['#2. Broen over åen\nGodkendt.\n#Bilag\n- Broen over åen\n- Fotos', ['Broen over åen', 'Fotos']],
  ]),
  ...rows(
    'a board above each appointment',
    placed('en', ({ decisions }) => decisions.flatMap(({ kind, text }) => (kind === 'business' ? text : []))),
    [
      [
        [
          '#2. CONSENT AGENDA',
          ...['Elmford Tree Board', 'Ann Prior – term to expire 4-30-2027', 'Elmford Airport Advisory Committee'],
          ...[
            'Sue Marsh – term to expire 4-30-2028',
            'Elm Valley Transit Board',
            'Omar Hadd – term to expire 4-30-2026',
          ],
          'Winter moved, Brandt seconded, to approve the Consent Agenda as presented. Motion carried.',
        ].join('\n\n'),
        [
          'Elmford Tree Board Ann Prior – term to expire 4-30-2027',
          'Elmford Airport Advisory Committee Sue Marsh – term to expire 4-30-2028',
          'Elm Valley Transit Board Omar Hadd – term to expire 4-30-2026',
        ],
      ],
    ],
  ),
  ...rows(
    'a list below the members',
    reader(
      'en',
      (text) => asAttendance(`{present}\n\n${text}`),
      ({ attendance }) => attendance.filter(({ role }) => role === 'member' || role === 'chair').length,
    ),
    [
      ['Sign-in sheet: Una Gale, Tom Bray, Vic Hale', 3],
      ['Remote: Una Gale, Tom Bray', 5],
    ],
  ),
  ...rows(
    'a list below the absentees',
    reader(
      'en',
      (text) => asAttendance(`{present}\nAbsent: Oskar Lind\n${text}`),
      ({ attendance }) => attendance.slice(3).map(({ status }) => status),
    ),
    [
      ['Via Zoom: Una Gale, Tom Bray', ['absent', 'remote', 'remote']],
      ['By telephone: Una Gale, Tom Bray', ['absent', 'remote', 'remote']],
    ],
  ),
  ...rows(
    'the number of a measure',
    inItem((item) => decisionMeasures(item, 'en')),
    [
      [adopting('Ordinance No. 2024 - 19'), 'ordinance 2024-19'],
      [adopting('Ordinance No. 24 – 19'), 'ordinance 24-19'],
      [adopting('Resolution No. 412 - 2025 Budget'), 'resolution 412'],
      [adopting('Resolution No. 412 - 2025-2026 Budget'), 'resolution 412'],
      [`${adopting('the Resolution')}\nEnactment No: R-24-031`, 'resolution r-24-031'],
      [`${adopting('the Resolution')}\nFile No: R-24-031`, ''],
    ],
  ),
]);

it('gives the names for which the initials of a task stand', async () => {
  const text = 'ACTION: NO to chase the owner\nACTION: AH/BE to measure the box\nACTION: XY to buy paint';
  const { record } = await extractPages(itemMinutes('en', text, { present }));
  const found = record.items.flatMap((item) => actionRows(item, record.attendance, idsOf(record)));
  expect(found.map(({ assignee }) => assignee)).toEqual(['Nils Orme', 'Anna Holm, Bo Ek', null]);
});
