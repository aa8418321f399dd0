// The forms of names, and what is printed with them.
import type { Attendance, MinutesRecord } from '#schemas/record.ts';
import { asAttendance, type FrameName, reader, type Template } from './minutes-frames.ts';
import { fields, list, names, statuses } from './record-summaries.ts';
import { type Miss, miss, rows, testFacts } from './table.ts';

const listed: Template = (text) => asAttendance(`{label} ${text}`);

const singleNames: [FrameName, string, Miss?][] = [
  ['en', 'Otto Falk, Jr.'],
  ['en', 'Otto Falk, III'],
  ['en', 'Otto Falk Jnr'],
  ['en', "Mary-Jane O'Neil-Smythe"],
  ['en', 'Omar al-Rashid'],
  ['en', 'Mary Anne Louise Carter Brown Whitfield'],
  [
    'da',
    'Anne-Mette Bak Friis Lund Skov Nielsen',
    miss('Anna Holm; Anne-Mette Bak Friis; Lund Skov Nielsen; Ida Berg'),
  ],
  ['da', 'Otto Falk jun.'],
  ['no', 'Otto Falk jr.'],
  ['sv', 'Otto Falk d.y.'],
  ['de', 'Otto Falk sen.'],
  ['de', 'Karl-Heinz von der Falkenburg'],
  ['nl', 'Jan Van Den Broek'],
  ['fr', 'Jean-Luc De La Tour'],
  ['es', 'María del Carmen de la Fuente García'],
  ['es', 'Luis Ortiz y Galán'],
  ['pt', 'Rui Pedro dos Santos de Sousa e Melo'],
  ['fi', 'Anna-Liisa Ala-Korpi'],
  ['en', 'Will May'],
  ['sv', 'Dag Ask'],
  ['nl', 'Dan Bos'],
];

const markedLists: [FrameName, string][] = [
  ['en', '\n(a) Anna Holm;\n(b) Peter Lund; and\n(c) Ida Berg.'],
  ['en', '(i) Anna Holm (ii) Peter Lund (iii) Ida Berg'],
  ['en', '\nA. Anna Holm\nB. Peter Lund\nC. Ida Berg'],
  ['da', '\na. Anna Holm\nb. Peter Lund\nc. Ida Berg'],
  ['de', '\na) Anna Holm\nb) Peter Lund\nc) Ida Berg'],
  ['fr', 'a) Anna Holm, b) Peter Lund et c) Ida Berg'],
  ['sv', '(1) Anna Holm, (2) Peter Lund, (3) Ida Berg'],
  ['en', 'Anna Holm, K@rl D#hl, Peter Lund, Ida Berg'],
  ['en', 'Anna Holm, Karl D?hl, Peter Lund, Ida Berg'],
  ['da', 'Anna Holm, ???, Peter Lund og Ida Berg'],
  ['da', '\nAnna Holm\nKarl D?hl\nPeter Lund\nIda Berg'],
];

const fieldsOf =
  (...keys: (keyof Attendance)[]) =>
  (record: MinutesRecord) =>
    list(record.attendance.map((person) => fields(person, keys)));

const isReadOrReported = (record: MinutesRecord) =>
  names(record).includes('The Vu') ||
  record.issues.some(({ code, message }) => code === 'NAME_UNRESOLVED' && message.includes('The Vu'));

testFacts([
  ...singleNames.flatMap(([code, name, ...known]) =>
    rows(code, reader(code, listed, names), [
      [`Anna Holm, ${name}, Ida Berg`, `Anna Holm; ${name}; Ida Berg`, ...known],
    ]),
  ),
  ...markedLists.flatMap(([code, text]) =>
    rows(code, reader(code, listed, names), [[text, 'Anna Holm; Peter Lund; Ida Berg']]),
  ),
  ...rows('en', reader('en', listed, names), [['Lund, P., Lund, E., Holm, A.', 'P. Lund; E. Lund; A. Holm']]),
  ...rows('en, read or reported', reader('en', listed, isReadOrReported), [['Anna Holm, The Vu, Ida Berg', true]]),
  ...rows('de', reader('de', listed, names), [
    [
      '\nHerr Otto Falk        SPD, ab TOP 2\nFrau Ida Berg         Heimatverein\nHerr Karl Dahl        CDU',
      'Otto Falk; Ida Berg; Karl Dahl',
    ],
  ]),
  ...rows('fr', reader('fr', listed, statuses), [
    [
      'Anna Holm, Ida Berg\n\nPouvoirs : Karl Dahl -> Ida Berg',
      'Anna Holm present; Ida Berg present; Karl Dahl excused',
    ],
  ]),
  ...rows('fr', reader('fr', listed, names), [
    ['Anna Holm, Ida Berg, Otto Falk formant la majorité des membres en exercice.', 'Anna Holm; Ida Berg; Otto Falk'],
  ]),
  ...rows('initials after a name', reader('en', listed, names), [
    ['Maud Ferris MF, Owen Tarrant OT, Priya Nandy PN', 'Maud Ferris; Owen Tarrant; Priya Nandy'],
    ['\nMaud Ferris MF\nOwen John Tarrant OJT\nPriya Nandy', 'Maud Ferris; Owen John Tarrant; Priya Nandy'],
    ['Maud Ferris MF (Chair), Sine Toftum STO, Priya Nandy', 'Maud Ferris; Sine Toftum; Priya Nandy'],
    ['Anne Marie ADAM, Lars Erik LIE, Priya NANDY', 'Anne Marie ADAM; Lars Erik LIE; Priya NANDY'],
  ]),
  ...rows('party and title', reader('da', listed, fieldsOf('name', 'party', 'title')), [
    ['Anna Holm (A), formand, og Bo Ek', 'Anna Holm | A | formand; Bo Ek | - | -'],
    ['\nBorgmester Anna Holm (A)\nBo Ek (V), næstformand', 'Anna Holm | A | Borgmester; Bo Ek | V | næstformand'],
  ]),
  ...rows('da, organisation', reader('da', listed, fieldsOf('name', 'organization')), [
    [
      '\nAnna Holm, Roklubben\nBo Ek, Skak\nCarla Dam, SSB (gik før punkt 2)',
      'Anna Holm | Roklubben; Bo Ek | Skak; Carla Dam | SSB',
    ],
  ]),
  ...rows('en, organisation', reader('en', listed, fieldsOf('name', 'organization')), [
    ['\nAnn Holm\nBo Ek – representing Acme', 'Ann Holm | -; Bo Ek | Acme'],
  ]),
  ...rows('de, organisation', reader('de', listed, fieldsOf('name', 'organization')), [
    [
      '\nJan Ott, Altdorf\nIda Roth, Bad Neuhof\nMax Lang, Altdorf',
      'Jan Ott | Altdorf; Ida Roth | Bad Neuhof; Max Lang | Altdorf',
    ],
  ]),
]);
