// Arrivals, departures and recusals, who was present for an item, and the quorum.
import type { MinutesRecord } from '#schemas/record.ts';
import { asAttendance, belowHeader, type FrameName, reader, type Template } from './minutes-frames.ts';
import { fields, list, nameOf, words } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

const numberOf = ({ items }: MinutesRecord, id: string | null) => items.find((item) => item.id === id)?.number;

/** Person, change, item and time. */
const changes = (record: MinutesRecord) =>
  list(
    record.attendanceChanges.map(({ person, change, item, time }) =>
      words(nameOf(record, person), change, numberOf(record, item), time),
    ),
  );

const byItem = (key: 'presentIds' | 'participantIds') => (record: MinutesRecord) =>
  list(record.items.map((item) => item[key]?.map((id) => nameOf(record, id)).join(', ') ?? '-'));

const recusals = ({ items }: MinutesRecord) => items.map((item) => item.recusals);
const quorum = ({ meeting }: MinutesRecord) => meeting.quorum && fields(meeting.quorum, ['met', 'present']);

const aboveThreeItems: Template = (text) => `${asAttendance(`{label} ${text}`)}\n\n!3. Festival\n…`;
const inSecondItem: Template = (text) => belowHeader(`{label} Anna Holm, Bo Ek\n\n{items}\n${text}\n\n!3. Festival\n…`);

const participants: [FrameName, string][] = [
  ['en', 'Eva-Maria Falk attended for this item.'],
  ['da', 'Konstitueret skolechef Eva-Maria Falk deltog under behandlingen af sagen.'],
  ['da', 'Under punktet deltog Eva-Maria Falk.'],
  [
    'da',
    'Sagsfremstilling\nKarl Dahl deltager under punktet.\nBeslutning\nGodkendt. Eva-Maria Falk deltog under emnet.',
  ],
  ['da', 'Baggrund\nKarl Dahl deltager under punktet.\nBeslutning\nUdsat. Eva-Maria Falk deltog under punktet.'],
  ['no', 'Eva-Maria Falk deltok under behandlingen av saken.'],
  ['sv', 'Eva-Maria Falk deltog under denna punkt.'],
  ['de', 'Zu diesem Tagesordnungspunkt war Frau Eva-Maria Falk anwesend.'],
  ['nl', 'Eva-Maria Falk is aanwezig bij dit agendapunt.'],
  ['fr', 'Mme Eva-Maria Falk a participé à ce point.'],
  ['es', 'Eva-Maria Falk asistió a este punto.'],
  ['pt', 'Eva-Maria Falk participou neste ponto.'],
  ['fi', 'Eva-Maria Falk oli läsnä tämän asian käsittelyn ajan.'],
];

testFacts([
  ...rows('da', reader('da', asAttendance, changes), [
    [
      'Til stede: Anna Holm, Bo Ek\nAnna Holm forlod mødet kl. 17.20 under behandling af punkt 2.',
      'Anna Holm departure 2 17:20',
    ],
    [
      [
        'Medlemmer: Anna Holm, Bo Ek, Carla Dam',
        'Fraværende: Bo Ek til kl. 18.40 i punkt 2, Carla Dam fra kl. 21.33 i punkt 2',
      ],
      'Bo Ek arrival 2 18:40; Carla Dam departure 2 21:33',
    ],
    [
      'Til stede: Anna Holm, Bo Ek\nBo Ek deltog ikke i punkt 1-2, da han var inhabil.',
      'Bo Ek recusal 1; Bo Ek recusal 2',
    ],
  ]),
  ...rows('en', reader('en', asAttendance, changes), [
    ['Present: Holm, Ek (arrived at 7.45pm) and Dam', 'Ek arrival 19:45'],
  ]),
  ...rows('da, in item 2', reader('da', inSecondItem, changes), [
    ['Bo Ek deltog ikke i sagens behandling.', 'Bo Ek departure 2; Bo Ek arrival 2'],
    ['Bo Ek deltog ikke i sagens behandling på grund af inhabilitet.', 'Bo Ek recusal 2'],
  ]),
  ...rows('en, in item 2', reader('en', inSecondItem, changes), [
    ['Dr. Holm recused herself from voting on this item.', 'Anna Holm recusal 2'],
    ['Mr Gram left the meeting at 8.15 pm.', ''],
  ]),
  ...rows('present', reader('da', aboveThreeItems, byItem('presentIds')), [
    ['Anna Holm, Bo Ek', '-; -; -'],
    ['Anna Holm, Bo Ek\nBo Ek ankom under behandlingen af punkt 2.', 'Anna Holm; Anna Holm, Bo Ek; Anna Holm, Bo Ek'],
    [
      'Anna Holm, Bo Ek\nBo Ek forlod mødet under behandlingen af punkt 2.',
      'Anna Holm, Bo Ek; Anna Holm, Bo Ek; Anna Holm',
    ],
    ['Anna Holm, Bo Ek\nBo Ek forlod mødet før punkt 2.', 'Anna Holm, Bo Ek; Anna Holm; Anna Holm'],
    ['Anna Holm, Bo Ek\nBo Ek deltog ikke i punkt 2.', 'Anna Holm, Bo Ek; Anna Holm; Anna Holm, Bo Ek'],
  ]),
  ...rows('recused', reader('da', inSecondItem, recusals), [
    ['Bo Ek var inhabil og deltog ikke i sagens behandling.', [[], ['Bo Ek'], []]],
  ]),
  ...participants.flatMap(([code, text]) =>
    rows(`${code}, participant`, reader(code, inSecondItem, byItem('participantIds')), [
      [text, '-; Eva-Maria Falk; -'],
    ]),
  ),
  ...rows('en, participant', reader('en', aboveThreeItems, byItem('participantIds')), [
    ['Anna Holm, Eva Falk (items 2 and 3)', '-; Eva Falk; Eva Falk'],
  ]),
  ...rows('da, participant', reader('da', aboveThreeItems, byItem('participantIds')), [
    ['Anna Holm\n\nEva Falk deltog under punkt 2-3.', '-; Eva Falk; Eva Falk'],
  ]),
  ...rows(
    'quorum',
    reader('en', (text) => asAttendance(`{present}\n\n${text}`), quorum),
    [
      ['A quorum was present.', 'true | -'],
      ['There was no quorum.', 'false | -'],
      ['A quorum was achieved with 65 of 342 homes represented.', 'true | 65'],
      ['Apologies: Ann Holm', null],
    ],
  ),
]);
