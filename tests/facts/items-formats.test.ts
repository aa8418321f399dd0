// Headings in municipal templates, in scans and with underlining, and the kind of a document.
import type { ReadDocument } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { recognised } from '../extractors/recognised.ts';
import { asItems, reader, type Template } from './minutes-frames.ts';
import { list, outline } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

/** Three items whose headings have the form: `#` is the number and `@` the title. */
const headed =
  (titles: readonly string[], body: string): Template =>
  (form) =>
    asItems(
      titles.map((title, i) => `${form.replaceAll('#', `4${i + 1}`).replaceAll('@', title)}\n\n${body}`).join('\n\n'),
    );
const danish = headed(
  ['Ny mole', 'Udbud af rengøring', 'Salg af areal'],
  '!Sagsfremstilling\n…\n\n!Beslutning\nGodkendt.',
);
const english = headed(['Harbour dues', 'Street lights', 'Sale of land'], '…\nThe plan was approved.');
const danishForms: [form: string, caseNumber: string | null][] = [
  ['!Punkt # @\n\n00.01.00-P35-#-19', '00.01.00-P35-41-19'],
  ['!#.\n\n00.01.00-P35-#-19\n\n!@', '00.01.00-P35-41-19'],
  ['!#. @\n00.01.00A00 - 2008/1457#', '2008/145741'],
  ['!#. 11/158# @', '11/15841'],
  ['!Nr. #  BR 3#/07. @', 'BR 341/07'],
  ['!Pkt. # @\nnotat.pdf\n\n!Pkt. #\n\n!@', null],
  ['!# Åben        @', null],
  ['!#.  #. @', null],
  ['!#@', null],
];
const englishForms: typeof danishForms = [
  ['!#. ORD 21-1#       @', 'ORD 21-141'],
  ['!#. 21-01# @', '21-0141'],
  ['!#. File No. 21-01#\n\n!@', '21-0141'],
  ['!Item # — @', null],
];
const withCaseNumber = (record: MinutesRecord) => [outline(record), record.items[0]?.caseNumber];

/** An item for each of the marks, which commas separate. */
const marked: Template = (marks) =>
  asItems(
    marks
      .split(', ')
      .map((mark, i) => `${mark} ${['Regnskab', 'Stien', 'Lys i hallen', 'Nye medlemmer', 'Bænke'][i]}\n\n…`)
      .join('\n\n'),
  );
const numbers = ({ items }: MinutesRecord) => items.map(({ number }) => number).join(' ');

/** Draws a rule below the lines that match. */
const underlined =
  (pattern: RegExp) =>
  (document: ReadDocument): ReadDocument => ({
    ...document,
    pages: document.pages.map((page) => ({
      ...page,
      rules: [...Map.groupBy(page.words, ({ baseline }) => baseline + 1)]
        .filter(([, line]) => pattern.test(line.map(({ text }) => text).join(' ')))
        .map(([y, line]) => ({
          x1: line[0]?.box[0] ?? 0,
          x2: Math.max(...line.map(({ box }) => box[0] + box[2])),
          y1: y,
          y2: y,
          width: 0.5,
        })),
    })),
  });
const application = (n: number) => `PA31/0551${n} – Mill House, Church Road: Erection of a garage. Mr Holm`;
const longTitle = [
  'Membership of the association that prepares the nature park around the',
  'country of the lakes, approval of its articles and of its rules, and the',
  'election of those who are to speak for the council at all its meetings',
];
const links = '…\n\nAttachments:\nMap of the harbour\nLetter from the school\n';

/** The title, and after a comma the numbers of the items that have a resolution. */
const titled: Template = (text) => {
  const [title, decided = ''] = text.split(', ');
  const items = ['Pier', 'Crane', 'Lamps', 'Shed', 'Boat'].map((topic, i) => {
    const resolution = '\nResolution:\nThat the board authorizes the director to sign the contract.';
    return `!${i + 1}. ${topic}\nThe costs of the work are set out in the report.${decided.includes(`${i + 1}`) ? resolution : ''}`;
  });
  return [`!${title}\nHarbour Board, 3 May 2021`, ...items].join('\n\n');
};

testFacts([
  ...rows(
    'da',
    reader('da', danish, withCaseNumber),
    danishForms.map(([form, number]) => [form, ['41 Ny mole; 42 Udbud af rengøring; 43 Salg af areal', number]]),
  ),
  ...rows(
    'en',
    reader('en', english, withCaseNumber),
    englishForms.map(([form, number]) => [form, ['41 Harbour dues; 42 Street lights; 43 Sale of land', number]]),
  ),
  ...rows('scan', reader('da', marked, numbers, recognised), [
    ['!398, !408, !418, !428, !438', '39 40 41 42 43'],
    ['§ 39 , § 40 , 41 , § 42 , § 43 ', '39 40 41 42 43'],
    ['§ 10\n\n, § 11\n\n, § 12\n\n, I 13\n\n, § 14\n\n', '10 11 12 13 14'],
    ['!|., !Il., !lll., !IV.', 'I II III IV'],
    ['!1., !2,, !3., !4.', '1 2 3 4'],
    ['!| 1. |, !| 2. |, !| 3. |, !| 4. |', '1 2 3 4'],
  ]),
  ...rows('text layer', reader('da', marked, numbers), [['!398, !408, !418, !428, !438', '398 408 418 428 438']]),
  ...rows('en scan', reader('en', asItems, outline, recognised), [
    [
      [
        'HARBOUR: The master read two letters from the school.\n\nASSESSOR: No report.\n\nOLD BUSINESS: None.\n',
        'NEW BUSINESS: The lease of the house was approved.\n\nANNOUNCEMENTS: None.',
      ],
      'HARBOUR; ASSESSOR; OLD BUSINESS; NEW BUSINESS; ANNOUNCEMENTS',
    ],
  ]),
  ...rows(
    'underlined',
    reader(
      'en',
      asItems,
      outline,
      underlined(/PA31|^(?:The harbour|The school|Membership|country|election|Map|Letter)/u),
    ),
    [
      [[1, 2, 3].map((n) => `${n}. ${application(n)}\n\n…\n`), list([1, 2, 3].map((n) => `${n} ${application(n)}`))],
      [
        ['!The harbour\n…\n', ...longTitle.map((line) => `!${line}`), '\n…\n\n!The school\n…'],
        `The harbour; ${longTitle.join(' ')}; The school`,
      ],
      [['!Roads', links, '!Parks', links, '!Pier', links], 'Roads; Parks; Pier'],
    ],
  ),
  ...rows(
    'kind',
    reader('en', titled, ({ documentKind }) => documentKind),
    [
      ['Minutes', 'minutes'],
      ['Agenda', 'agenda'],
      ['Agenda, 4', 'agenda'],
      ['Agenda, 1 2 4', 'minutes'],
      ['Board, 4', 'minutes'],
      ['Policy', 'other'],
    ],
  ),
]);
