import { expect, it } from 'vitest';
import { extractPages, extractPagesWithoutTagger } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '../typeset.ts';
import { meeting, recordsOf } from './samples.ts';

const agenda = [
  '!Eastby Town Council',
  '!Agenda for the Council Meeting',
  '1 June 1987 at 7 pm',
  '',
  '!1. Approval of the last minutes',
  'To approve the minutes, which are enclosed with this agenda.',
  '',
  '!2. New pier',
  'Recommendation: that the design of the pier be approved.',
];
const [april, may, june] = [meeting('6 April 1987'), meeting('4 May 1987'), meeting('1 June 1987')];

const translated = (title: string, minutes: string, present: string, item: string, text: string, decision: string) => [
  [`!${title}`, '01.06.1987', '', `!1. ${item}`, text, '', '!2. Marina', text],
  [
    `!${minutes}`,
    '04.05.1987',
    '',
    `${present}: Ann Reed, Tom Hale`,
    '',
    '!1. Tennis',
    text,
    decision,
    '',
    '!2. Camping',
    text,
    decision,
  ],
];

it.each<[string, string[][]]>([
  ['one set of minutes', [agenda, may]],
  ['two sets', [agenda, april, may]],
  ['minutes on the same page', [[...agenda, '', '', ...may]]],
  ['minutes labelled as an appendix', [agenda, ['!Appendix A', ...may]]],
  ['minutes after a report', [agenda, ['!Report on the pier', 'The pier is old and it is in need of repair.'], may]],
  [
    'da',
    translated(
      'Dagsorden til bestyrelsesmøde',
      'Referat af bestyrelsesmøde',
      'Til stede',
      'Godkendelse af referat',
      'Sagen er beskrevet i det brev, der blev sendt til alle.',
      'Beslutning: Godkendt.',
    ),
  ],
  [
    'de',
    translated(
      'Einladung zur Sitzung des Vorstands',
      'Protokoll der Sitzung des Vorstands',
      'Anwesend',
      'Genehmigung des Protokolls',
      'Die Sache ist in dem Brief an die Mitglieder beschrieben.',
      'Beschluss: Der Antrag wird angenommen.',
    ),
  ],
  [
    'fr',
    translated(
      'Convocation à la réunion du conseil',
      'Procès-verbal de la réunion du conseil',
      'Présents',
      'Approbation du procès-verbal',
      'Le sujet est décrit dans la lettre qui est jointe pour les membres.',
      'Le conseil approuve le projet.',
    ),
  ],
])('an agenda takes no facts from what it encloses: %s', async (_, pages) => {
  const packet = documentOf(...pages);
  for (const extract of [extractPages, extractPagesWithoutTagger]) {
    const { record } = await extract(packet);
    expect(record).toMatchObject({
      documentKind: 'agenda',
      meeting: { date: '1987-06-01', endTime: null },
      attendance: [],
    });
    expect(record.items.flatMap(({ number }) => number ?? [])).toEqual(['1', '2']);
    expect(record.items.flatMap(({ decisions, votes }) => [...decisions, ...votes])).toEqual([]);
    expect(record.issues.filter(({ code }) => /^(?:TEXT|SEVERAL)_/u.test(code))).toMatchObject([
      { code: 'TEXT_EXCLUDED' },
    ]);
  }
});

it('minutes that open with their own agenda keep their decisions', async () => {
  const { record } = await extractPages(documentOf(agenda, june));
  expect(record.attendance).toHaveLength(3);
  expect(record.items.flatMap(({ decisions }) => decisions.map(({ text }) => text)).join()).toContain('three tenders');
});

it('an agenda at the head of a volume is a record of its own', async () => {
  const records = await recordsOf(documentOf(agenda, may, june));
  expect(records.map((record) => [record.meeting.date, record.attendance.length])).toEqual([
    ['1987-06-01', 0],
    ['1987-05-04', 3],
    ['1987-06-01', 3],
  ]);
});

it.each([
  ['N i e d e r s c h r i f t', 'Öffentliche Tagesordnungspunkte'],
  ['N I E D E R S C H R I F T', 'Tagesordnung'],
  ['Gemeinde Lindenau', 'Öffentliche Tagesordnungspunkte'],
])('an item that names the last meeting encloses nothing: %s, %s', async (title, heading) => {
  const items = [
    ['Eröffnung der Sitzung', 'Herr Falk eröffnet die Sitzung, und 4 von 5 Mitgliedern sind anwesend.'],
    ['Beschlussfassung der Tagesordnung', 'Die Tagesordnung wird wie vorliegend bestätigt.'],
    ['Genehmigung der Niederschrift der Sitzung vom 07.03.2023', 'Die Niederschrift wird ohne Änderungen bestätigt.'],
    ['Antrag des Heimatvereins', 'Dem Antrag des Heimatvereins auf eine Förderung wird zugestimmt.'],
    ['Schließung der Sitzung', 'Herr Falk schließt die Sitzung 18.00 Uhr.'],
  ].flatMap(([name, text = ''], i) => [`!${i + 1}      ${name}`, text, '']);
  const head = [
    `!${title}`,
    '',
    '!Sitzung des Ortschaftsrates Birkwitz am 04.04.2023',
    'Sitzungsbeginn: 17:30 Uhr',
    '',
  ];
  const records = await recordsOf(documentOf([...head, `!${heading}`, ...items]));
  expect(records.map(({ documentKind, meeting, items }) => [documentKind, meeting.date, items.length])).toEqual([
    ['minutes', '2023-04-04', 5],
  ]);
});
