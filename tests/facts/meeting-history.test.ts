// Dates and times as old minutes print them, and the dates of rescheduled meetings.
import type { MinutesRecord } from '#schemas/record.ts';
import { belowTitle, type FrameName, reader, type Template } from './minutes-frames.ts';
import { fields, names } from './record-summaries.ts';
import { type Case, type Miss, miss, rows, testFacts } from './table.ts';

const date = ({ meeting, issues }: MinutesRecord) =>
  issues.find(({ code }) => code === 'EVIDENCE_MISMATCH' || code === 'DATE_AMBIGUOUS')?.code ?? meeting.date;

/** The header, the text of the last item, and the date. */
const shortYears: [FrameName, string, string, string | null, Miss?][] = [
  ['en', '10/13/64', '', '1964-10-13'],
  ['en', '10/13/25', '', '2025-10-13'],
  ['en', 'Tuesday, 10/13/25', '', '1925-10-13'],
  ['en', '10/13/25', 'The budget for 1926.', '1925-10-13'],
  ['en', 'Tuesday, 10/13/25', 'The budget for 2026.', '2025-10-13'],
  ['en', '10/13/25', 'Built in 1924 and repaired in 2010.', '2025-10-13'],
  ['en', "Oct. 13, '64", '', '1964-10-13'],
  ['en', '13-Oct-58', '', '1958-10-13'],
  ['en', 'October l3, l96O', '', '1960-10-13'],
  ['da', 'den 14/3 93', 'Regnskabet for 1892.', '1893-03-14'],
  ['da', 'den 14. marts 52', '', '1952-03-14'],
  ['da', '14.03.27 kl. 1930', '', '2027-03-14'],
  ['da', '14.03.29 kl. 1930', '', null],
  ['da', '14.03.35', '', null],
  ['da', '14.03.35', 'Regnskabet for 1934.', '1935-03-14'],
  ['da', '14.03.35', 'Regnskabet for 2034.', '2035-03-14'],
  ['de', 'Dienstag, 14.3.33', '', '1933-03-14'],
  ['da', 'den 14/3 33', 'Vejen paa Bakken maa vente.', '1933-03-14'],
  ['da', 'den 14/3 93', 'Vejen paa Bakken maa vente.', '1893-03-14'],
  ['en', 'Aug. 11th 09', 'The budget for 1910.', '1909-08-11'],
  ['en', 'Wednesday, Aug. 11th 09', '', '1909-08-11'],
  ['en', 'Aug. 11th 09', '', null],
  ['da', 'i Skolen', 'Intet.\n\nRingby Sogneraad d. 5/4 1945\n\nOle Holm', '1945-04-05', miss(null)],
  ['da', '2.3.1945', 'Intet.\n\nRingby Sogneraad d. 5/4 1945\n\nOle Holm', '1945-03-02'],
  ['da', 'i Skolen', 'Lejen gælder fra den 5/4 1945.', null],
  ['da', 'i Skolen', 'Intet.\n\nNæste Møde den 5/4 1945', null],
];

const oldDates: [FrameName, string][] = [
  ['da', 'den 2den Marts 1893'],
  ['da', 'Aar 1893, Torsdagen den 2. Marts'],
  ['da', 'Aar 1893 den anden Marts'],
  ['no', 'Aar 1893 den 2den Marts'],
  ['sv', 'År 1893 den 2:dra mars'],
  ['de', 'am 2ten März 1893'],
  ['de', 'am 2. III. 1893'],
  ['nl', 'den 2den Maart 1893'],
  ['fi', 'maaliskuun 2 päivänä 1893'],
  ['fi', '2 p:nä maaliskuuta 1893'],
  ['en', 'March 2d, 1893'],
  ['en', 'the second day of March, A.D. 1893'],
  ['fr', "L'an 1893, le 2 mars"],
];

const rescheduled: [FrameName, string][] = [
  ['en', 'Originally scheduled for Tuesday, March 5, 2019\nTuesday, March 12, 2019'],
  ['en', 'March 12, 2019 (postponed from March 5, 2019)'],
  ['en', 'Date: March 5, 2019, rescheduled to March 12, 2019'],
  ['en', 'March 5, 2019 (moved to March 12)'],
  ['en', '5 March 2019, postponed to 12 March'],
  ['en', 'Original date: 5 March 2019\nDate: 12 March 2019'],
  ['en', 'The meeting called for March 5, 2019 was held on March 12, 2019.'],
  ['en', 'March 5, 2019 (cancelled due to snow)\nMarch 12, 2019'],
  ['en', 'March 12, 2019\nNext meeting: April 2, 2019, moved to April 9, 2019'],
  ['da', '(flyttet fra tirsdag den 5. marts 2019)\n12. marts 2019'],
  ['no', 'Utsatt fra 05.03.2019\n12.03.2019'],
  ['sv', 'Framflyttat från 2019-03-05\n2019-03-12'],
  ['de', 'ursprünglich geplant für den 5. März 2019\n12. März 2019'],
  ['nl', 'verplaatst van 5 maart 2019 naar 12 maart 2019'],
  ['fi', 'Siirretty päivältä 5.3.2019\n12.3.2019'],
  ['fr', 'initialement prévue le 5 mars 2019\n12 mars 2019'],
  ['es', 'aplazada del 5 de marzo de 2019\n12 de marzo de 2019'],
  ['pt', 'adiada de 5 de março de 2019\n12 de março de 2019'],
];

const startTimes: [FrameName, string, string][] = [
  ['da', 'Kl. 1700', '17:00'],
  ['da', 'Kl 930', '09:30'],
  ['da', 'Kl. 19 30', '19:30'],
  ['da', 'Kl. 7½', '07:30'],
  ['da', 'Kl. 2¼', '14:15'],
  ['da', 'Kl. 2 om Natten', '02:00'],
  ['da', 'kl. 02.15', '02:15'],
  ['da', 'Kl. 13 1/2', '13:30'],
  ['da', 'Kl. 7¼ Aften', '19:15'],
  ['da', 'Kl. 11 Fm.', '11:00'],
  ['da', 'Eftermiddag Kl. 3', '15:00'],
  ['da', 'Klokken halv otte om Aftenen', '19:30'],
  ['no', 'kl. 5 eftm.', '17:00'],
  ['sv', 'Storgatan 18, 19.00', '19:00'],
  ['sv', 'kl. 1/2 8 e.m.', '19:30'],
  ['de', 'abends 7 3/4 Uhr', '19:45'],
  ['de', 'um halb ein Uhr nachmittags', '12:30'],
  ['nl', 'des avonds ten zeven ure', '19:00'],
  ['fi', 'kello 6 j.pp.', '18:00'],
  ['en', 'at 7 o’clock in the evening', '19:00'],
  ['en', "at seven o'clock P. M.", '19:00'],
  ['en', "at 10 o'clock a. m.", '10:00'],
  ['en', 'at half past seven in the evening', '19:30'],
  ['en', 'at 8 in the evening', '20:00'],
  ['fr', 'à sept heures et demie du soir', '19:30'],
  ['es', 'a las siete de la tarde', '19:00'],
  ['es', 'a las ocho y media de la noche', '20:30'],
  ['pt', 'pelas oito horas da noite', '20:00'],
];

const oldDecisions: [FrameName, string, string, Miss?][] = [
  ['da', 'Andragendet blev afslaaet.', 'rejected'],
  ['da', 'Andragendet afsloges.', 'rejected'],
  ['da', 'Forslaget forkastedes.', 'rejected'],
  ['da', 'Andragendet kunde ikke bevilges.', 'rejected'],
  ['da', 'Andragendet bevilgedes.', 'adopted'],
  ['da', 'Regnskaberne bleve godkjendte.', 'adopted'],
  ['da', 'Regnskabet godkjendtes.', 'adopted'],
  ['da', 'Sogneraadet vedtog at istandsætte Veien.', 'adopted'],
  ['da', 'Skrivelsen toges til Efterretning.', 'noted'],
  ['da', 'Sagen henvistes til Udvalget.', 'referred'],
  ['no', 'Forslaget blev enstemmig vedtatt.', 'adopted'],
  ['sv', 'Ansökan afslogs.', 'rejected'],
  ['de', 'Der Gemeinderath beſchließt, das Dach zu erneuern.', 'adopted', miss([])],
];

const inOldMinutes: Template = (text) => `${belowTitle('2.3.1893')}\n\n!3. Budget\n${text}`;
const lastDecisions = ({ items }: MinutesRecord) => items.at(-1)?.decisions.map(({ text, outcome }) => [text, outcome]);

testFacts([
  ...shortYears.map(
    ([code, header, text, ...facts]): Case => [
      `${code}: ${header} / ${text}`,
      () => reader(code, (own) => `${belowTitle(header)}\n${own}`, date)(text),
      ...facts,
    ],
  ),
  ...oldDates.flatMap(([code, text]) => rows(code, reader(code, belowTitle, date), [[text, '1893-03-02']])),
  ...rescheduled.flatMap(([code, text]) => rows(code, reader(code, belowTitle, date), [[text, '2019-03-12']])),
  ...startTimes.flatMap(([code, text, time]) =>
    rows(
      code,
      reader(code, belowTitle, ({ meeting }) => meeting.startTime),
      [[`23.3.1893 ${text}`, time]],
    ),
  ),
  ...rows(
    'da',
    reader(
      'da',
      (text) => `${belowTitle(text)}\n\nMødet hævet Kl. 9½.`,
      ({ meeting }) => fields(meeting, ['startTime', 'endTime']),
    ),
    [
      ['2.3.1893 Kl. 5 Aften', '17:00 | 21:30'],
      ['2.3.1893 Kl. 5', '17:00 | 21:30'],
    ],
  ),
  ...oldDecisions.flatMap(([code, text, outcome, ...known]) =>
    rows(code, reader(code, inOldMinutes, lastDecisions), [[text, [[text, outcome]], ...known]]),
  ),
  ...rows(
    'da',
    reader('da', (text) => `{title}\n2.3.1893\n\n${text}\n\n{items}`, names),
    [['Nærværende vare: Aage Kjær, Niels Overgaard og Steen Juul', 'Aage Kjær; Niels Overgaard; Steen Juul']],
  ),
]);
