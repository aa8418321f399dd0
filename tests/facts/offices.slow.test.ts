// Who chairs, who attended a part of the meeting, and which office an election fills.
import type { MinutesRecord } from '#schemas/record.ts';
import { asAttendance, asItems, belowHeader, type FrameName, reader } from './minutes-frames.ts';
import { list, nameOf, people, statuses } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

type Row = [FrameName, ...string[]];

const inLanguages = (topic: string, table: Row[], read: (row: Row) => ReturnType<typeof reader>, expected: string) =>
  table.flatMap((row) => rows(`${row[0]}, ${topic}`, read(row), [[row.at(-1) ?? '', expected]]));

const chairs = (record: MinutesRecord) =>
  `${record.attendance.length} people, chaired by ${list(record.attendance.flatMap(({ name, role }) => (role === 'chair' ? name : [])))}`;

const otherChairs: Row[] = [
  ['nl', 'voorzitter', 'Nora Falk, voorzitter BCSD'],
  ['nl', 'voorzitter', 'Nora Falk, voorzitter van het OCMW'],
  ['nl', 'voorzitter', 'Nora Falk, voorzitter van de sportcommissie'],
  ['nl', 'voorzitter', 'Nora Falk, voorzitter bijzonder comité voor de sociale dienst'],
  ['nl', 'voorzitter', 'Nora Falk, OCMW-voorzitter'],
  ['en', 'Mayor', 'Nora Falk, Chair DDA'],
  ['en', 'Chair', 'Nora Falk, Chair of the Harbour Committee'],
  ['en', 'Chair', 'Nora Falk, Chair, Planning Commission'],
  ['en', 'Chair', 'Nora Falk (Chair, Library Board)'],
  ['en', 'Mayor', 'Planning Commission Chair Nora Falk'],
  ['da', 'formand', 'Nora Falk, formand for Økonomiudvalget'],
  ['da', 'formand', 'Nora Falk, formand Ældrerådet'],
  ['da', 'formand', 'Nora Falk, formand SSP'],
  ['no', 'ordfører', 'Nora Falk, leder av kontrollutvalget'],
  ['no', 'ordfører', 'Nora Falk, leder FAU'],
  ['sv', 'ordförande', 'Nora Falk, ordförande i socialnämnden'],
  ['sv', 'ordförande', 'Nora Falk, ordförande KPR'],
  ['de', 'Vorsitzende', 'Nora Falk, Vorsitzende des Bauausschusses'],
  ['de', 'Vorsitzende', 'Nora Falk, Vorsitzende TSV'],
  ['fi', 'puheenjohtaja', 'Nora Falk, teknisen lautakunnan puheenjohtaja'],
  ['fi', 'puheenjohtaja', 'Nora Falk, puheenjohtaja TELA'],
  ['fr', 'maire', 'Nora Falk, présidente du CCAS'],
  ['fr', 'maire', 'Nora Falk, présidente CPAS'],
  ['es', 'alcaldesa', 'Nora Falk, presidenta de la Comisión de Hacienda'],
  ['es', 'alcaldesa', 'Nora Falk, presidenta AMPA'],
  ['pt', 'presidente', 'Nora Falk, presidente da CPCJ'],
  ['pt', 'presidente', 'Nora Falk, presidente da Comissão de Finanças'],
];

const forOneItem: Row[] = [
  ['nl', 'Peter Winter, raadslid is verontschuldigd tijdens dit agendapunt'],
  ['nl', 'Peter Winter is afwezig bij punt 1.'],
  ['nl', 'Verontschuldigd voor dit punt: Peter Winter'],
  ['en', 'Peter Winter was excused for this item.'],
  ['en', 'Peter Winter was absent during the discussion.'],
  ['en', 'Absent for this item: Peter Winter'],
  ['da', 'Peter Winter havde meldt afbud til dette punkt.'],
  ['no', 'Peter Winter hadde forfall i denne saken.'],
  ['sv', 'Peter Winter var frånvarande under denna punkt.'],
  ['de', 'Peter Winter ist zu diesem Tagesordnungspunkt entschuldigt.'],
  ['fi', 'Peter Winter oli poissa tämän asian käsittelyn ajan.'],
  ['fr', 'Peter Winter est excusé pour ce point.'],
  ['es', 'Peter Winter excusa su asistencia en este punto.'],
  ['pt', 'Peter Winter esteve ausente neste ponto.'],
];

const all = 'Karen Skov, Peter Winter, Maria Brandt, Oskar Lind';
const secondDays: Row[] = [
  ['en', 'Absent:', `The meeting reconvened on 5 May 2021 at 6:00 p.m.\nPresent: ${all}`],
  ['en', 'Apologies:', `!Second day\n\nPresent: ${all}`],
  ['en', 'Absent:', `The meeting resumed on Wednesday with ${all} present.`],
  ['en', 'Absent:', 'The Council reconvened on 5 May. Councillors Skov, Winter, Brandt and Lind were present.'],
  ['da', 'Afbud:', `Mødet blev genoptaget den 5. maj 2021.\nTil stede: ${all}`],
  ['no', 'Forfall:', `Møtet ble gjenopptatt 5. mai 2021.\nTil stede: ${all}`],
  ['sv', 'Frånvarande:', `Sammanträdet återupptogs den 5 maj 2021.\nNärvarande: ${all}`],
  ['de', 'Entschuldigt:', `Die Sitzung wird am 5. Mai 2021 fortgesetzt.\nAnwesend: ${all}`],
  ['nl', 'Afwezig:', `De vergadering wordt op 5 mei 2021 hervat.\nAanwezig: ${all}`],
  ['fi', 'Poissa:', `Kokousta jatkettiin 5.5.2021.\nLäsnä: ${all}`],
  ['fr', 'Absents :', `La séance est reprise le 5 mai 2021.\nPrésents : ${all}`],
  ['es', 'Ausentes:', `Se reanuda la sesión el 5 de mayo de 2021.\nAsistentes: ${all}`],
  ['pt', 'Ausentes:', `A reunião foi retomada em 5 de maio de 2021.\nPresentes: ${all}`],
];

const afterItems = (absent: string, count: number) => (text: string) =>
  belowHeader(
    `{present}\n${absent} Oskar Lind\n\n${['{topic}', 'Budget', 'Park', 'Kiosk']
      .slice(0, count)
      .map((title, at) => `!${at + 1}. ${title}\n…\n\n`)
      .join('')}${text}\n\n!${count + 1}. Sport\n…`,
  );
const withLind = (status: string) =>
  `Karen Skov present; Maria Brandt present; Oskar Lind ${status}; Peter Winter present`;

const nominations: Row[] = [
  [
    'en',
    'Resolved that Mayor Karen Skov; Councillor Peter Winter; and citizen Nora Falk be nominated to the Harbour Commission.',
  ],
  ['en', 'Resolved that Mayor Karen Skov be appointed to the Harbour Authority.'],
  ['en', 'Resolved that Chair Karen Skov and Nora Falk be appointed to the Harbour Commission.'],
  ['en', "Resolved that Nora Falk and one member of the Mayor's Youth Forum be appointed to the Harbour Commission."],
  ['da', 'Borgmester Karen Skov, Peter Winter og Nora Falk blev udpeget til havnens styregruppe.'],
  ['no', 'Ordfører Karen Skov, Peter Winter og Nora Falk ble valgt til havnerådet.'],
  ['sv', 'Ordförande Karen Skov, Peter Winter och Nora Falk utses till hamnrådet.'],
  ['de', 'In den Hafenausschuss werden Bürgermeisterin Karen Skov, Peter Winter und Nora Falk gewählt.'],
  ['nl', 'Voorzitter Karen Skov en Nora Falk worden benoemd in de havenraad.'],
  ['fi', 'Satamaneuvostoon valittiin puheenjohtaja Karen Skov ja Nora Falk.'],
  ['fr', 'Le maire Karen Skov, Peter Winter et Nora Falk sont désignés au syndicat du port.'],
  ['es', 'La alcaldesa Karen Skov, Peter Winter y Nora Falk son designados para el consorcio del puerto.'],
  ['pt', 'A presidente Karen Skov e Nora Falk foram designadas para o conselho do porto.'],
];

const elected = ({ items }: MinutesRecord) =>
  items.flatMap(({ decisions }) => decisions.flatMap((decision) => decision.elected ?? []));
const leading = /mayor|chair|borgm|ordf|bürgerm|voorz|puheenj|maire|alcald|presid/iu;
const inItem = (text: string) => asItems(`!1. {topic}\n…\n\n${text}\n\n!2. Budget\n…`);

testFacts([
  ...inLanguages(
    'the chair of another body',
    otherChairs,
    ([language, title]) =>
      reader(
        language,
        (text) => asAttendance(`{label}\nKaren Skov, ${title}\nPeter Winter\n${text}\nMaria Brandt`),
        chairs,
      ),
    '4 people, chaired by Karen Skov',
  ),
  ...rows('en, the own chair', reader('en', asAttendance, chairs), [
    [
      'Present:\nPeter Winter, Acting Chair of the Council\nMaria Brandt\nApologies: Karen Skov, Mayor',
      '3 people, chaired by Peter Winter',
    ],
    ['Present:\nKaren Skov, Chair of the Town Council\nPeter Winter\nMaria Brandt', '3 people, chaired by Karen Skov'],
    ['Present:\nKaren Skov, Chair\nPeter Winter\nMaria Brandt\nOskar Lind\nNHSE', '4 people, chaired by Karen Skov'],
  ]),
  ...rows(
    'en, who chaired',
    reader('en', asAttendance, (record) => nameOf(record, record.meeting.chair)),
    [['Apologies: Karen Skov (Chair)\nPresent: Peter Winter (Acting Chair), Maria Brandt', 'Peter Winter']],
  ),
  ...rows(
    'en, titles before names',
    reader('en', asAttendance, ({ attendance }) =>
      list(attendance.slice(3).map(({ name, title }) => `${name}: ${title}`)),
    ),
    [
      [
        '{present}\nOthers in attendance were City Manager, Nora Falk, Deputy City Manager, Ida Lund, and City Attorney, Oskar Lind.',
        'Nora Falk: City Manager; Ida Lund: Deputy City Manager; Oskar Lind: City Attorney',
      ],
      [
        '{present}\nAlso in attendance were City Manager Nora Falk, and Deputy City Clerk, Ida Lund.',
        'Nora Falk: City Manager; Ida Lund: Deputy City Clerk',
      ],
    ],
  ),
  ...inLanguages(
    'excused for one item',
    forOneItem,
    ([language]) =>
      reader(
        language,
        (text) => asItems(`!1. {topic}\n${text}\n\n…\n\n!2. Budget\n…`),
        (record) => statuses(record).replace('partial', 'present'),
      ),
    'Karen Skov present; Maria Brandt present; Peter Winter present',
  ),
  ...rows('en, excused above the items', reader('en', asAttendance, statuses), [
    ['{present}\n\nOskar Lind was excused for item 2.', withLind('partial')],
    [
      '{present}\nApologies: Oskar Lind, Nora Falk (for item 2)',
      withLind('excused').replace('Oskar', 'Nora Falk partial; Oskar'),
    ],
  ]),
  ...inLanguages(
    'present on the second day',
    secondDays,
    ([language, absent = '']) => reader(language, afterItems(absent, 4), statuses),
    withLind('partial'),
  ),
  ...rows('en, resumed in the first item', reader('en', afterItems('Absent:', 1), people), [
    [`The meeting reconvened on 5 May 2021.\nPresent: ${all}`, withLind('partial')],
    [
      'The meeting reconvened on 5 May 2021.\nPresent: Karen Skov, Peter Winter, Maria Brandt\nAbsent: Oskar Lind',
      withLind('absent'),
    ],
    [
      'The meeting reconvened on 5 May 2021.\nPresent: Karen Skov, Maria Brandt\nAbsent: Peter Winter, Oskar Lind',
      withLind('absent').replace('Winter present', 'Winter partial'),
    ],
  ]),
  ...inLanguages(
    'a title before a nominee',
    nominations,
    ([language]) =>
      reader(language, inItem, (record) =>
        list(elected(record).flatMap(({ name, office }) => (leading.test(office ?? '') ? name : []))),
      ),
    '',
  ),
  ...rows(
    'en, the office that is filled',
    reader('en', inItem, (record) => list(elected(record).map(({ name, office }) => `${name}: ${office}`))),
    [
      ['Resolved that Karen Skov be elected Mayor.', 'Karen Skov: Mayor'],
      [
        'Resolved that Mayor Karen Skov and Nora Falk be appointed to the Harbour Committee.',
        'Karen Skov: Committee; Nora Falk: Committee',
      ],
    ],
  ),
]);
