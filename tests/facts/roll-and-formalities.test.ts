// Names, titles and words of ordinary forms that look like attendance, business or an outcome.
import { expect, it } from 'vitest';
import { asAttendance, asItems, belowHeader, reader } from './minutes-frames.ts';
import { readPlaced } from './placed-minutes.ts';
import { attachments, list, names, statuses } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

const decisions = (key: 'kind' | 'outcome') =>
  reader(
    'en',
    (text) => asItems(`${text}\n\n!8. {topic}\n…\n\n!9. Budget\n…`),
    ({ items }) => list(items.flatMap((item) => item.decisions.map((decision) => decision[key]))),
  );
const carried = (motion: string): string => `Skov moved ${motion}. Winter seconded. Motion carried.`;

const roll = 'Karen Skov; Peter Winter; Maria Brandt';
const speakers = 'Anna Holm, Elm Park\n\nBruce Ekdal, The Pines\n\nIda Lund, Elm Park\n\nPeter Damgard, Mill Quay';
const afterMotion = (text: string): string =>
  asItems(`!1. Agenda\n${carried('to approve the agenda')}\n\n${text}\n\n!5. Budget\n…`);
const laterItem = '!2. Roof\n…\n\n!3. Ferry\n…\n\n!4. {topic}\n…\n';

const namedVote =
  'Skov moved to buy a boat. Motion carried.\n\nYeas:\n\nJ. Holm, B. Ek, I. Lund\n\nS. Dam\n\nS. Friis, E. Gram';

testFacts([
  ...rows('earlier minutes and the agenda', decisions('kind'), [
    [`!1. Secretary's report\n${carried('to buy a new printer')}`, 'business'],
    ['!1. Matters arising\nIt was agreed that the minutes of the flood group be sent to the county.', 'business'],
    ['!1. Matters arising\nIt was agreed to repair the fence.', 'business'],
    [`!1. Approve order of agenda\n${carried('to approve')}`, 'procedure'],
    ['!1. April 6, 2021, Special Budget Town Council Meeting Minutes\nApproved.', 'procedure'],
  ]),
  ...rows('words that are no outcome', decisions('outcome'), [
    [`!1. Bank\n${carried('to accept the terms of the bank as amended')}`, 'adopted-amended'],
    ['!1. Open business\nThat the Deferred Matters List BE RECEIVED.\nMotion Passed', 'adopted'],
  ]),
  ...rows('names below the roll', reader('en', afterMotion, names), [
    [`!2. Public Comment\n\nIn person\n\n${speakers}`, roll],
    ['!2. Public Comment\n\nIn person\n\nAnna Holm, Elm Park', roll],
    ['!2. Public Comment\n\nIn person: John Smith, Mary Jones, Tom Baker', roll],
    [`!2. Public Comment\n\nIn person (4):\n\n${speakers}`, roll],
    [`${laterItem}\nPublic Comments\n\nIn Person\n\n${speakers}`, roll],
    ['!2. Public Hearing\n\nPresent: Karen Skov, Peter Winter, Maria Brandt, Oskar Lind', `${roll}; Oskar Lind`],
    ['!2. Public Comment\n\nResidents present: Anna Holm, Ida Lund', `${roll}; Anna Holm; Ida Lund`],
    [
      `${laterItem}\nAlso present:\n\nAnna Holm\n\nBruce Ekdal\n\nIda Lund`,
      `${roll}; Anna Holm; Bruce Ekdal; Ida Lund`,
    ],
  ]),
  ...rows(
    'initials that look like the letters of an agenda',
    reader(
      'en',
      (text) => belowHeader(`${text}\n\n!1. {topic}\n…\n\n!2. Budget\n${namedVote}`),
      ({ attendance }) =>
        list(attendance.map(({ name, role, status }) => `${name} ${status === 'present' ? role : status}`)),
    ),
    [
      [
        'Present:\n\nJ. Holm, B. Ek, I. Lund\n\nAbsent:\n\nS. Dam\n\nAlso Present:\n\nS. Friis, E. Gram',
        'J. Holm member; B. Ek member; I. Lund member; S. Dam absent; S. Friis guest; E. Gram guest',
      ],
    ],
  ),
  ...rows(
    'remote attendance',
    reader('en', asAttendance, ({ attendance }) =>
      list(attendance.filter(({ status }) => status === 'remote').map(({ role }) => role)),
    ),
    [
      ['{present}\n\nAlso Present:\nE. Friis, E. Gram\n\nRemote Attendance:\nA. Holm, B. Ekdal', 'unknown; unknown'],
      ['{present}\n\nAlso Present:\nE. Friis, E. Gram\n\nMembers attending remotely:\nA. Holm', 'member'],
      ['{present}\n\nGuests: Eva Friis, Emil Gram\n\nBoard attending remotely: Anna Holm', 'member'],
      ['{present}\n\nGuests: Eva Friis, Emil Gram\n\nCouncilors present via Zoom: Anna Holm', 'member'],
      ['{present}\n\nRemote Attendance:\nA. Holm, B. Ekdal\n\nAlso Present:\nE. Friis, E. Gram', 'member; member'],
      ['{present}\n\nAlso Present:\nE. Friis, E. Gram\n\nRemote Attendance:\nCouncillor Anna Holm', 'member'],
    ].map(
      ([text = '', roles]) => [text.replace('{present}', 'Present:\nK. Skov, P. Winter, M. Brandt'), roles] as const,
    ),
  ),
  ...rows(
    'members of a meeting that was held',
    reader(
      'en',
      (text) => belowHeader(`${text}\n\n!1. {topic}\n\n!2. Public Comment\n\n!3. Budget`),
      ({ documentKind }) => documentKind,
    ),
    [
      ['{present}\n\nPicnic - cancelled', 'minutes'],
      ['{present}\n\nMarch meeting cancelled.', 'minutes'],
      ['{present}\n\nThe meeting in July was cancelled.', 'minutes'],
    ],
  ),
]);

it('takes the name under "Yeas:" for no absentee, if "Absent:" heads the last column', async () => {
  const page = [
    '#2. Roof\nThe roof was discussed.',
    '#3. Ferry\nSkov moved to buy a boat.',
    '@60 Yeas:|@200 Nays:|@340 Absent:',
    '@60 Karen Skov|@200 Oskar Lind|@340 Ida Holm',
    '@60 Peter Winter',
    '@60 Maria Brandt',
    'Motion carried.',
    '#4. Budget\nThe costs were discussed.',
  ];
  const { record } = await readPlaced('en', page.join('\n\n'));
  expect(statuses(record)).toContain('Karen Skov present');
});

it.each([
  ['Materials', ''],
  ['Meeting materials', '2: Oak planks; 3: Roofing felt'],
])('reads a column headed %s as "%s"', async (head, expected) => {
  const row = (cells: string, bold = ''): string =>
    cells
      .split('|')
      .map((cell, i) => `@${[60, 100, 280, 420][i]} ${bold || (i === 1 ? '#' : '')}${cell}`)
      .join('|');
  const entry = (cells: string): string => `---\n${row(cells)}\n---\n\nKaren Skov: 12 m, 14 m.\n`;
  const table = [entry('2|Jetty|Ida Holm|Oak planks'), entry('3|Boat shed|Ida Holm|Roofing felt')];
  const { record } = await readPlaced('en', ['---', row(`No.|Item|Led by|${head}`, '#'), ...table].join('\n'));
  expect(attachments(record)).toBe(expected);
});
