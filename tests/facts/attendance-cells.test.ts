// What the other cells of a person's row mean.
import { asAttendance, type FrameName, reader } from './minutes-frames.ts';
import { list, names, statuses } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

const row = (...cells: string[]): string => cells.map((cell, i) => cell.padEnd([14, 24, 14][i] ?? 0)).join('');
const grid = (first: string, second: string): string[] => [
  `!${row('', '', first, second)}`,
  row('', 'Anna Holm', 'x'),
  row('', 'Bo Ek', '', 'x'),
  row('', 'Carla Dam', 'x'),
  row('', 'Dan Friis', 'x'),
];
const oneAway = 'Anna Holm present; Bo Ek absent; Carla Dam present; Dan Friis present';
const particulars: [FrameName, string[], string, string][] = [
  ['en', ['Place:', 'Time:', 'Room:'], 'Present', 'Absent'],
  ['da', ['Sted:', 'Tid:', 'Lokale:'], 'Til stede', 'Fraværende'],
  ['de', ['Ort:', 'Beginn:', 'Raum:'], 'Anwesend', 'Abwesend'],
  ['fr', ['Lieu :', 'Heure :', 'Salle :'], 'Présent', 'Absent'],
];

const four = ['Anna Holm', 'Bo Ek', 'Carla Dam', 'Dan Friis'];
const described = (label: string, cells: string): string[] => [
  label,
  ...cells.split('; ').map((cell, i) => `${four[i]?.padEnd(18)}${cell}`),
];
const inverted = (label: string, entry: string): string[] => [label, 'Dam, Carla', 'Ek, Bo', entry, 'Holm, Anna'];
const among = (name: string): string => list(['Carla Dam', 'Bo Ek', name, 'Anna Holm']);

const titles = (code: FrameName, label: string) =>
  reader(
    code,
    (text) => asAttendance(`${label}\nAnna Holm\n${'Bo Ek'.padEnd(24)}${text}\nCarla Dam\nDan Friis`),
    ({ attendance }) => list(attendance.flatMap(({ title }) => title ?? [])),
  );

testFacts([
  ...particulars.flatMap(([code, labels, present, absent]) =>
    rows(`${code}, heads below other rows`, reader(code, asAttendance, statuses), [
      [
        [...labels.map((label, i) => row(label, ['Grange Hall', '19:00', '4'][i] ?? '')), ...grid(present, absent)],
        oneAway,
      ],
    ]),
  ),
  ...rows('a grid over two pages', reader('en', asAttendance, statuses), [
    [
      [...grid('Present', 'Absent'), `\f${row('', 'Eva Lind', '', 'x')}`, row('', 'Finn Hald', 'x')],
      `${oneAway}; Eva Lind absent; Finn Hald present`,
    ],
  ]),
  ...rows('en, descriptions', reader('en', asAttendance, names), [
    [described('Present:', 'Chair; Member; Member, Dean, Marine Studies, Ex Officio; Member'), list(four)],
    [described('Present:', 'Dean, Marine Studies; Dean, Fine Arts; Provost, Student Affairs; Chair'), list(four)],
    [described('Present:', 'Chair; Director, Human Resources; Manager, Parks and Open Spaces; Member'), list(four)],
  ]),
  ...rows('de, descriptions', reader('de', asAttendance, names), [
    [described('Anwesend:', 'Vorsitzende; Mitglied; Mitglied, Dekanin, Bildende Kunst; Mitglied'), list(four)],
  ]),
  ...rows('de, a surname like a title', reader('de', asAttendance, names), [
    [inverted('Anwesend:', 'von Amtsberg, Leonie'), among('Leonie von Amtsberg')],
    [inverted('Anwesend:', 'Amtmann, Leonie'), among('Leonie Amtmann')],
    [inverted('Anwesend:', 'Richter, Leonie'), among('Leonie Richter')],
    [inverted('Anwesend:', 'von Rath, Leonie'), among('Leonie von Rath')],
  ]),
  ...rows('en, a surname like a title', reader('en', asAttendance, names), [
    [inverted('Present:', 'Bishop, Lucy'), among('Lucy Bishop')],
    [inverted('Present:', 'Warden, Lucy'), among('Lucy Warden')],
  ]),
  ...rows('de, a time is no title', titles('de', 'Anwesend:'), [
    ['ab 19:40 Uhr', ''],
    ['bis TOP 4', ''],
    ['19:40 - 21:00 Uhr', ''],
    ['Kämmerer, bis 20 Uhr', 'Kämmerer'],
  ]),
  ...rows('en, a time is no title', titles('en', 'Present:'), [
    ['arrived at 7:40 pm', ''],
    ['from 7.40pm', ''],
    ['Treasurer (left at 8:15)', 'Treasurer'],
    ['Online Services Manager', 'Online Services Manager'],
  ]),
  ...rows('a proxy holder', reader('en', asAttendance, statuses), [
    [
      'Present: Anna Holm, Dan Friis\n\n!Member            Proxy\nBo Ek             Anna\nCarla Dam         Dan\nEva Lind          Anna',
      'Anna Holm present; Bo Ek excused; Carla Dam excused; Dan Friis present; Eva Lind excused',
    ],
  ]),
  ...rows('da, a proxy that may be held or given', reader('da', asAttendance, statuses), [
    [
      'Til stede:\n!Navn              Fuldmagt\nBo Ek             Anna\nCarla Dam         Dan\nEva Lind          Ida',
      'Bo Ek present; Carla Dam present; Eva Lind present',
    ],
  ]),
  ...rows('da, a time is no title', titles('da', 'Til stede:'), [['fra kl. 19.40', '']]),
]);
