import { describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { findBoundaries } from '#extractors/meetings/boundaries.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '../typeset.ts';
import { closing, header, items, meeting, present, slicesOf } from './samples.ts';

const starts = (...pages: string[][]) => findBoundaries(layOut(documentOf(...pages))).map(({ page }) => page);
const [april, may, june] = [meeting('6 April 1987'), meeting('4 May 1987'), meeting('1 June 1987')];
const committee = (date: string) => [
  '!Allotments Committee',
  `Minutes of a meeting held in the pavilion on ${date}`,
  present,
  ...items,
];
const approval = ['!3. Approval', 'The minutes of 6 April 1987 were approved as a true record.', ''];

describe.each([
  [
    'da',
    'Referat af bestyrelsesmøde',
    'Til stede',
    'Bilag',
    'Det blev besluttet, at der ikke er penge til noget af det.',
  ],
  [
    'no',
    'Protokoll fra styremøte',
    'Til stede',
    'Vedlegg',
    'Det ble vedtatt å vente, og noe av det skal tas opp etter jul.',
  ],
  [
    'sv',
    'Protokoll från styrelsemöte',
    'Närvarande',
    'Bilaga',
    'Styrelsen beslutar att det inte är dags för det och att vänta.',
  ],
  [
    'fi',
    'Hallituksen kokouksen pöytäkirja',
    'Läsnä',
    'Liite',
    'Todettiin, että se on valmis ja että se ei ole kallis.',
  ],
  [
    'de',
    'Niederschrift der Sitzung',
    'Anwesend',
    'Anlage',
    'Der Antrag wird von dem Vorstand und der Verwaltung geprüft.',
  ],
  [
    'nl',
    'Notulen van de vergadering',
    'Aanwezig',
    'Bijlage',
    'Het voorstel van de voorzitter wordt voor een jaar aangenomen.',
  ],
  ['en', 'Minutes of the board', 'Present', 'Appendix', 'It was agreed that the report of the clerk be noted.'],
  [
    'fr',
    'Procès-verbal de la séance',
    'Présents',
    'Annexe',
    'Le conseil approuve les comptes et le budget pour une année.',
  ],
  [
    'es',
    'Acta de la sesión',
    'Asistentes',
    'Anexo',
    'El pleno aprueba las cuentas y los gastos del año con el informe.',
  ],
  ['pt', 'Ata da reunião', 'Presentes', 'Anexo', 'A proposta do presidente não foi aprovada em uma das votações.'],
])('in %s', (code, title, label, appendix, sentence) => {
  const minutes = (month: number) => [
    `!${title}`,
    new Intl.DateTimeFormat(code, { dateStyle: 'long', timeZone: 'UTC' }).format(Date.UTC(2021, month, 14)),
    `${label}: Eva Berg, Jan Holm`,
    ...['', '!1. Budget', sentence, sentence, '', '!2. Internet', sentence, '', ''],
  ];

  it('finds meetings at the top and in the middle of a page', () => {
    expect(starts(minutes(1), [...minutes(2), ...minutes(3)])).toEqual([2, 2]);
  });

  it('keeps an appendix with its meeting', () => {
    expect(starts(minutes(2), [`!${appendix} 1`, '', ...minutes(1)], minutes(3))).toEqual([3]);
  });
});

describe('a volume', () => {
  it.each<[string, string[][], number[]]>([
    ['that starts with the newest', [june, may, april], [2, 3]],
    ['with blank pages', [[], april, [], may], [4]],
    ['whose template changes', [april, committee('4 May 1987'), june], [2, 3]],
    ['with two times on one day', [meeting('4 May 1987, 6.00 pm'), meeting('4 May 1987, 7.30 pm')], [2]],
    ['with two titles on one day', [meeting('4 May 1987', 'Minutes of the Annual Meeting'), may], [2]],
    ['with an illegible date', [april, meeting('4 Nay l9B7'), june], [2, 3]],
    ['with a header across a page break', [[...april, ...may.slice(0, 2)], may.slice(2)], [1]],
    [
      'with a foreword',
      [['!Foreword', ...Array(4).fill('This book was given to the archive by the family.')], april, may],
      [3],
    ],
    [
      'with a second copy of approved minutes',
      [april, [...header('4 May 1987'), ...items, ...approval, ...closing], april, june],
      [2, 4],
    ],
  ])('%s is split', (_, pages, expected) => expect(starts(...pages)).toEqual(expected));

  it('of running text without titles or numbers is split', () => {
    const entry = (date: string) => [
      `At a meeting of the Parish Council held in the schoolroom on ${date}.`,
      present,
      'It was resolved that the pump on the green be repaired.',
      ...['Ann Reed', 'Chairman of the Council', '', ''],
    ];
    const slices = slicesOf(documentOf(['6 April 1897', '4 May 1897', '1 June 1897'].flatMap(entry)));
    expect(slices.map(({ pages }) => pages[0]?.words[0]?.text)).toEqual(['At', 'At', 'At']);
  });

  it('leaves signatures and footers with the meeting above', () => {
    const signed = [...april, 'Secretary to the Council', '', '', 'Council minutes, 6 April 1987'];
    expect(findBoundaries(layOut(documentOf(signed, may)))).toEqual([{ page: 2, side: 0, y: 0 }]);
  });

  it('raises SEVERAL_MEETINGS if it is not split', async () => {
    const { record } = await extractPages(documentOf(april, may, june));
    const issue = record.issues.find(({ code }) => code === 'SEVERAL_MEETINGS');
    expect(issue?.evidence?.map(({ page }) => page)).toEqual([2, 3]);
  });
});

describe('one meeting', () => {
  const open = [...header('4 May 1987'), ...items];
  const running = (date: string) => [...header(date).slice(0, 3), ...items];

  it.each<[string, string[][]]>([
    ['no text', [[]]],
    ['its header and attendance on every page', [open, open, may]],
    ['a misread date in a running header', [open, running('4 May 1997'), running('4 May 1987')]],
    [
      'a closed session',
      [meeting('4 May 1987, 6.00 pm'), meeting('4 May 1987, 9.40 pm', 'Minutes of the Closed Session')],
    ],
    ['minutes quoted in an item', [[...open, ...april, ...approval]]],
    ['minutes introduced by a sentence', [[...open, 'The following minutes were read to the Council:'], april]],
    ['minutes between two items', [[...open, '!3. Reports'], april, ['!4. Car park', ...closing]]],
    [
      'an item that names the minutes to adopt',
      [
        [
          ...['!Minutes of the monthly meeting of the District Council', present, '', '1.', '!Adoption of Minutes', ''],
          'Circulated, draft Minutes of the Monthly Meeting of the',
          'District Council held on 6 April 1987.',
          ...items,
        ],
      ],
    ],
    ["a committee's minutes appended", [may, committee('20 April 1987')]],
    ['the approved minutes appended', [[...open, ...approval, ...closing], april]],
    ['minutes after a divider', [may, ['!Appendix A'], april]],
    [
      'the next agenda appended',
      [
        may,
        ['!Eastby Town Council', '!Agenda of the Council Meeting', '1 June 1987', '', '1. Apologies', '2. Minutes'],
      ],
    ],
    [
      'a notice of the next meeting',
      [[...may, '!Next meeting', '', '!Eastby Town Council Meeting', 'Date: 1 June 1987', 'Place: Town Hall']],
    ],
    [
      'a covering letter',
      [
        [
          'Eastby Town Council',
          '11 May 1987',
          '',
          ...Array(3).fill('We hope that you will find the papers of use.'),
          'Signed',
        ],
        may,
      ],
    ],
  ])('with %s is not split', (_, pages) => expect(starts(...pages)).toEqual([]));
});
