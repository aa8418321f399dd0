// The numbers, references, access and pages of attachments.
import type { ReadDocument } from '#schemas/pages.ts';
import type { Attachment, MinutesRecord } from '#schemas/record.ts';
import { asItems, inFirstItem, reader, type Template } from './minutes-frames.ts';
import { attachments, fields, list, outline } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

const fieldsOf =
  (...keys: (keyof Attachment)[]) =>
  (record: MinutesRecord) =>
    list(
      [...record.items.flatMap((item) => item.attachments), ...record.attachments].map((entry) => fields(entry, keys)),
    );

const appended = (record: MinutesRecord) =>
  list(
    [record.items[0]?.attachments ?? [], record.attachments].flatMap((own, i) =>
      own.map((entry) => `${i === 0 ? 'item' : 'document'} ${entry.appended?.pageStart}-${entry.appended?.pageEnd}`),
    ),
  );

const lease = '!1. Parties\nThe council and the club.\n\n!2. Term\nFive years.\n\n!3. Rent\nIt is paid in May.';
const aboveLease: Template = (label) => `${inFirstItem('The lease was approved.')}\f${label}\n\n${lease}`;
const withAppendices: Template = (text) =>
  `${inFirstItem(text)}\f!Appendix 1: Lease\n\n${lease}\fThe tenant keeps the keys.\f!Appendix 2: Site map\n\nNorth is up.`;
const embedding = (document: ReadDocument): ReadDocument => ({
  ...document,
  info: { ...document.info, attachmentsEmbedded: ['annual_report.pdf'] },
});
const labels = [
  '!Appendix 1',
  '!Appendix A: Lease',
  '!EXHIBIT B - LEASE',
  'Annex II. Lease',
  '!Attachment 1 Lease',
  '!APPENDIX',
  '!Appendix: Lease',
];

testFacts([
  ...rows('references', reader('da', inFirstItem, fieldsOf('name', 'reference', 'caseNumber', 'public')), [
    [
      '!Bilag:\n1 - 3366958     Åben        Notat til udvalget.pptx (132893/22) (H)',
      'Notat til udvalget.pptx | 3366958 | 132893/22 | true',
    ],
    [
      '!Bilag:\n1 - 3366958     Åben        Notat.pdf\n2 -             Lukket      Fortrolig aftale.pdf () ()',
      'Notat.pdf | 3366958 | - | true; Fortrolig aftale.pdf | - | - | false',
    ],
    [
      '!Bilag\nÅben        Skitse af gården      31887/17\nLukket      Regnskab 2016/17',
      'Skitse af gården | 31887/17 | - | true; Regnskab 2016/17 | - | - | false',
    ],
    ['!Bilag:\n\n2041/09 LukketTilbud på sten', 'Tilbud på sten | 2041/09 | - | false'],
    ['!Bilag:\n\n71-2 Kort\n\n904-11 Notat', 'Kort | 71-2 | - | -; Notat | 904-11 | - | -'],
    ['!Bilag:\n\n2020-21 Regnskab\n\n2021-22 Budget', '2020-21 Regnskab | - | - | -; 2021-22 Budget | - | - | -'],
    [
      'Bilag:\n\n1 -\n\n4410021\n\nÅben Kort over\n\nmolen.pdf\n\n(5120/22) (H)',
      'Kort over molen.pdf | 4410021 | 5120/22 | true',
    ],
    [
      'Bilag:\n\n1. Kort over molen.pdf (4410021 - EMN-2019-01234)',
      'Kort over molen.pdf | 4410021 | EMN-2019-01234 | -',
    ],
    ['Bilag:\n\nKort over molen.pdf (dok.nr. 4410021)', 'Kort over molen.pdf | 4410021 | - | -'],
  ]),
  ...rows('numbers', reader('da', inFirstItem, fieldsOf('number', 'name')), [
    ['!Bilag\n2.1.a Kort over havnen', '2.1.a | Kort over havnen'],
    ['!Bilag\n3b) Regnskab', '3b | Regnskab'],
    ['!Bilag\n4.2. Brev fra naboerne', '4.2 | Brev fra naboerne'],
    [
      'Bilag:    10.2.1A Vurdering af havnen\n          10.2.1B Kort over kajerne',
      '10.2.1A | Vurdering af havnen; 10.2.1B | Kort over kajerne',
    ],
    ['!Bilag:\n\n1. Kort\n\n!Udtalelse i sagen', '1 | Kort'],
    [
      '!Bilag\n\nUdtalelse om nye takster m.m.\n\n• Kort over den nye mole.',
      '- | Udtalelse om nye takster m.m.; - | Kort over den nye mole.',
    ],
  ]),
  ...rows('files', reader('en', inFirstItem, fieldsOf('name', 'fileName', 'reference', 'pages')), [
    [
      '!Attachments\n\n1. Budget 2024.pdf PDF 217 KB\n\n2. Annual report (12 pages)',
      'Budget 2024.pdf | Budget 2024.pdf | - | -; Annual report | - | - | 12',
    ],
    ['!Attachments\nSurvey (647708)\n\nAccounts (2019)', 'Survey | - | 647708 | -; Accounts (2019) | - | - | -'],
  ]),
  ...rows('embedded', reader('en', inFirstItem, fieldsOf('embeddedFile'), embedding), [
    ['!Attachments\n\nAnnual report.pdf', 'annual_report.pdf'],
  ]),
  ...rows(
    'overview',
    reader(
      'da',
      (text) => asItems(`${text}\n\n{items}`),
      (record) => [attachments(record), fieldsOf('number', 'public')(record)],
    ),
    [
      [
        'Bilagsoversigt:\nBilag 1.1   Kort over havnen\nBilag 2.1   Notat om lejen – fortroligt',
        ['1: Kort over havnen; 2: Notat om lejen', '1.1 | -; 2.1 | false'],
      ],
    ],
  ),
  ...rows(
    'appended pages',
    reader('en', aboveLease, (record) => [outline(record), appended(record)]),
    labels.map((label) => [label, ['1 Budget; 2 Harbour', 'document 2-2']]),
  ),
  ...rows('pages of an item', reader('en', withAppendices, appended), [
    ['!Attachments\n\n1. Lease\n2. Site map', 'item 2-3; item 4-4'],
    ['The lease (appendix 1) and a map (appendix 2) were shown.', 'item 2-3; item 4-4'],
  ]),
]);
