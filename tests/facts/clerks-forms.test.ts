// Habits of single clerks, each of which would be misread in every meeting of an archive.
import { expect, it } from 'vitest';
import { asAttendance, asItems, belowHeader, belowTitle, type FrameName, reader, whole } from './minutes-frames.ts';
import { readPlaced } from './placed-minutes.ts';
import { attachments, outline, statuses } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

const tally = (code: FrameName, roll: string, motion: string) =>
  reader(
    code,
    (text) => belowHeader(`{label} ${roll}\n\n!1. {topic}\n${motion}\n${text}\n\n!2. Budget\n…`),
    ({ items }) =>
      items
        .flatMap(({ votes }) => votes)
        .map(
          ({ counts, ballots }) =>
            `${counts.yes}-${counts.no ?? 0} by ${new Set(ballots.map(({ person }) => person)).size}`,
        )
        .join(),
  );
const motion = 'Motion by Lund to sell the ferry. Second by Dam.';
const wards =
  'Mayor Anna Holm - Ward 2, Vice Mayor Bo Ek - Ward 5,\nTrustee Ida Lund - Ward 1, Trustee Per Dam - Ward 3';

const kind = (code: FrameName, second: string) =>
  reader(
    code,
    (text) => belowHeader(`${text}\n\n!1. {topic}\n\n!2. ${second}\n\n!3. Budget`),
    ({ documentKind }) => documentKind,
  );

const notes = [
  '!2. Mower\nThe mower is old, and we need to look for another one.',
  '!3. Roof\nThe roof leaks over the stage, and Bo will call a roofer.',
  '!4. Tickets\nTickets go on sale in May at the shop.',
].join('\n\n');

const labelled = (labels: string[]): string[] =>
  ['(a) Naming of the landing', '(b) Use of the track'].flatMap((title) => [
    `   ${title}`,
    '',
    ...labels.flatMap((label) => [`!${label}`, 'Karen Skov and Peter Winter', '']),
    'Skov moved to adopt the resolution. Winter seconded. Motion carried.',
    '',
  ]);

testFacts([
  ...rows('titles and wards', tally('en', wards, motion), [
    ['Aye: Trustees Lund, Vice Mayor Ek, and Mayor Holm.\nNay: Trustee Dam.', '3-1 by 4'],
  ]),
  ...rows('a joint answer', tally('en', 'Supervisor Holm, Councilmen Ek, Lund, Dam', motion), [
    ['Vote: Supervisor Holm, Councilman Ek, Lund and Dam all ayes.', '4-0 by 4'],
    ['Vote: Holm, Ek, Lund, Dam - all yes. Motion carried.', '4-0 by 4'],
    ['Roll call: Holm, Ek, Lund, Dam, all aye. Carried.', '4-0 by 4'],
    ['Vote: Supervisor Holm, Councilman Ek and Lund and Councilman\n\nDam all ayes.', '4-0 by 4'],
    ['All ayes.', 'null-0 by 0'],
  ]),
  ...rows('a double name', tally('en', 'Supervisor Holm, Councilmen Ek, Lund, Dam, Ek-Berg', motion), [
    ['Vote: Holm, Ek, Lund, Dam and Ek-Berg all ayes.', '5-0 by 5'],
    ['Ayes: Holm, Ek-Berg, Lund, Dam. Nays: Ek. Carried.', '4-1 by 5'],
  ]),
  ...rows('de, a joint answer', tally('de', 'Anna Holm, Bo Ek, Ida Lund', 'Der Antrag wird angenommen.'), [
    ['Abstimmung: Holm, Ek und Lund alle dafür.', '3-0 by 3'],
  ]),
  ...rows(
    'letters for digits',
    reader('en', belowTitle, ({ meeting }) => meeting.date),
    [
      ['Tuesday 7 March 2O23', '2023-03-07'],
      ['March 1O, 2023', '2023-03-10'],
      ['Date: 14 May l987', '1987-05-14'],
      ['Date: 17.O3.2O23', '2023-03-17'],
    ],
  ),
  ...rows('en, not held', kind('en', 'Public Comment'), [
    ['The meeting was canceled.', 'other'],
    ['!CANCELLED', 'other'],
    ['This meeting did not take place because of the snow.', 'other'],
    ['The meeting was called to order at 6:30 p.m.', 'minutes'],
    ['The next meeting is cancelled.', 'minutes'],
  ]),
  ...rows('da, not held', kind('da', 'Eventuelt'), [['Mødet blev aflyst.', 'other']]),
  ...rows('de, not held', kind('de', 'Anfragen'), [['Die Sitzung wurde abgesagt.', 'other']]),
  ...rows('fr, not held', kind('fr', 'Questions diverses'), [['La séance a été annulée.', 'other']]),
  ...rows(
    'held',
    reader('en', whole, ({ documentKind }) => documentKind),
    [['{header}\n\n!1. Summer\nThe July meeting was cancelled.\n\n!2. {topic}\n…\n\n!3. Budget\n…', 'minutes']],
  ),
  ...rows(
    'held, with notes',
    reader(
      'en',
      (text) => belowHeader(`${text}\n\n${notes}`),
      ({ documentKind }) => documentKind,
    ),
    [
      ['Rescheduled from the meeting of April 10, which was cancelled.', 'minutes'],
      ['The March meeting was cancelled.', 'minutes'],
      ['!1. Fair - cancelled\nIt will be held in the autumn.', 'minutes'],
      ['The meeting was cancelled.', 'other'],
    ],
  ),
  ...rows('attendance', reader('en', asAttendance, statuses), [
    [
      [
        'Present-Anna Holm (Civic Trust), Bo Ek (Grey Foundry Museum), Dan Friis (Elm',
        'Miniature Engineers), Eva Gram (Towpaths)\n\nApologies- Ida Lund (Elm Heritage), Per Dam (Towpaths)',
      ],
      'Anna Holm present; Bo Ek present; Dan Friis present; Eva Gram present; Ida Lund excused; Per Dam excused',
    ],
  ]),
  ...rows('names that are no attendance', reader('en', belowHeader, statuses), [
    [
      [
        'Anna Holm, Chair\nBo Ek, Vice Chair\nIda Lund\nPer Dam\n\n!1. Call to Order & Roll Call',
        'Chair Holm called the meeting to order at 6:01 p.m. Present: Members Ek, Holm, and\nDam. Member Lund had an excused absence.\n\n!2. Budget\n…',
      ],
      'Anna Holm present; Bo Ek present; Ida Lund excused; Per Dam present',
    ],
    [
      [
        'The meeting was called to order at 6:00 PM by President Karen Skov.\n\n!Old Business\n…\n\n!New Business',
        'The slate of nominees for club officers was presented. These are:\n',
        'President         Anna Holm\nVice President    Bo Ek\nSecretary         Ida Lund',
      ],
      'Karen Skov present',
    ],
  ]),
  ...rows('a street', reader('pt', belowHeader, statuses), [
    [
      'A Assembleia decorreu no Salão Nobre, sito na Avenida Dr. Fernando Lopes, 48, com a\nseguinte ordem de trabalhos:\n\n{items}',
      '',
    ],
  ]),
  ...rows('labels in heavier type than their items', reader('en', asItems, outline), [
    [
      ['!1. Action items', '', ...labelled(['Staff Presentation', 'Trustee Remarks']), '!2. Reports', '…'],
      '1 Action items; > a Naming of the landing; > b Use of the track; 2 Reports',
    ],
  ]),
  ...rows(
    'a part of the agenda that comes twice',
    reader('en', asItems, ({ items }) => items.filter(({ title }) => title === 'PUBLIC FORUM').length),
    [
      [
        [
          '!PROCLAMATIONS',
          '',
          '(31-001) Proclamation of Harbour Week.',
          '',
          'The Mayor read the proclamation.',
          '',
          '!PUBLIC FORUM',
          '',
          'Anna Holm spoke about parking on the quay.',
          '',
          '!REGULAR BUSINESS',
          '',
          '(31-002) Lease of the pier.',
          '',
          'Skov moved to lease the pier. Motion carried.',
          '',
          '(31-003) Sale of the ferry.',
          '',
          'Skov moved to sell the ferry. Motion carried.',
          '',
          '!PUBLIC FORUM',
          '',
          'Ida Lund spoke about the library.',
          '',
          '!COUNCIL REFERRALS',
          '',
          '(31-004) Repair of the roof.',
          '',
          'Skov moved to mend the roof. Motion carried.',
          '',
          '!COMMUNICATIONS',
          '',
          'The Mayor thanked the staff.',
          '',
          '!ADJOURNMENT',
          '',
          'The meeting ended at 9 p.m.',
        ],
        2,
      ],
    ],
  ),
]);

it.each([
  ['en', 'No.|Item|Led by|Handouts', 'N/A'],
  ['en', 'No.|Item|Led by|Attachments', 'Verbal'],
  ['en', 'No.|Item|Led by|Papers', 'To follow'],
  ['da', 'Nr.|Emne|Ansvarlig|Bilag', 'Ingen'],
  ['de', 'Nr.|Thema|Bericht|Unterlagen', '-'],
] as const)('reads attachments in the column of %s: %s', async (language, heads, none) => {
  const row = (cells: string, bold = ''): string =>
    cells
      .split('|')
      .map((cell, i) => `@${[60, 100, 280, 420][i]} ${bold || (i === 1 ? '#' : '')}${cell}`)
      .join('|');
  const entry = (cells: string): string => `---\n${row(cells)}\n---\n\nKaren Skov: 12 m, 14 m.\n`;
  const { record } = await readPlaced(
    language,
    [
      '---',
      row(heads, '#'),
      entry('2|Marina|Ida Holm|Plan Nord'),
      entry(`3|Budget|Ida Holm|${none}`),
      entry('4|Parking|Ida Holm|Skizze Ost'),
    ].join('\n'),
  );
  expect(attachments(record)).toBe('2: Plan Nord; 4: Skizze Ost');
});
