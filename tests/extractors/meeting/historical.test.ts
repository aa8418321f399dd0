import { describe, expect, it } from 'vitest';
import { calendarOf } from '../../../extractors/text/dates.ts';
import { extractPages, extractPagesWithoutTagger } from '../../../pipeline/run/extract-pages.ts';
import { danishText, englishText } from '../segmented-text.ts';
import { documentOf } from '../typeset.ts';

const texts = {
  en: ['Minutes of the Town Council', englishText.join(' ')],
  da: ['Referat af bestyrelsesmøde', danishText.join(' ')],
  de: [
    'Protokoll der Sitzung',
    'Der Vorsitzende sagt, dass die Kosten für das Dach nicht zu hoch sind und von der Stadt mit dem Verein geteilt werden.',
  ],
  sv: [
    'Protokoll',
    'Ordföranden sade att det inte är för dyrt och att arbetet ska börja efter mötet, och från och med hösten är det klart.',
  ],
  no: [
    'Møteprotokoll',
    'Lederen sa at det ikke ble noe av arbeidet etter møtet, og at noen av sakene ble sendt inn til styret for å bli tatt opp.',
  ],
  nl: [
    'Notulen',
    'De voorzitter zegt dat het dak van de zaal niet te duur is en dat er een plan voor het werk wordt gemaakt door de leden.',
  ],
  fi: [
    'Pöytäkirja',
    'Puheenjohtaja sanoi, että katto on vanha ja että se ei ole kallis, mutta myös ovi sekä ikkunat ovat huonot, kun ne on tehty.',
  ],
  fr: [
    'Procès-verbal',
    'Le maire dit que les travaux de la salle ne sont pas chers et que le toit est dans un bon état pour une partie des murs.',
  ],
  es: [
    'Acta',
    'El alcalde dice que las obras del tejado y de los muros son para el verano y que se pagan con una parte de la ayuda.',
  ],
  pt: [
    'Ata',
    'O presidente disse que as obras do telhado e da sala não são caras e que foi feito um plano com os membros para uma parte.',
  ],
};
type Code = keyof typeof texts;

function minutesOf(code: Code, head: string, ...more: string[]) {
  const [title, text = ''] = texts[code];
  const lines = [`!${title}`, ...head.split('|'), '', '!1. Alfa', text, '', '!2. Beta', text, '', '!3. Gamma', ...more];
  return documentOf(lines);
}

async function recordOf(code: Code, head: string, ...more: string[]) {
  const { record } = await extractPages(minutesOf(code, head, ...more));
  expect(record.language).toBe(code);
  expect(record.issues.filter((issue) => ['EVIDENCE_MISMATCH', 'DATE_AMBIGUOUS'].includes(issue.code))).toEqual([]);
  return record;
}

describe('the meeting date', () => {
  it.each<[Code, string, string, string | null]>([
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
    ['da', '14.03.29 kl. 1930', '', '2029-03-14'],
    ['de', 'Dienstag, 14.3.33', '', '1933-03-14'],
    ['da', 'den 14/3 33', 'Vejen paa Bakken maa vente.', '1933-03-14'],
    ['da', 'den 14/3 93', 'Vejen paa Bakken maa vente.', '1893-03-14'],
    ['en', 'Aug. 11th 09', 'The budget for 1910.', '1909-08-11'],
    ['en', 'Wednesday, Aug. 11th 09', '', '1909-08-11'],
    ['en', 'Aug. 11th 09', '', null],
    ['da', 'i Skolen', 'Intet.||Ringby Sogneraad d. 5/4 1945||Ole Holm', '1945-04-05'],
    ['da', '2.3.1945', 'Intet.||Ringby Sogneraad d. 5/4 1945||Ole Holm', '1945-03-02'],
    ['da', 'i Skolen', 'Lejen gælder fra den 5/4 1945.', null],
    ['da', 'i Skolen', 'Intet.||Næste Møde den 5/4 1945', null],
  ])('%s: "%s" with "%s" is %s', async (code, head, text, date) => {
    expect((await recordOf(code, head, ...text.split('|'))).meeting.date).toBe(date);
  });

  it.each<[Code, string]>([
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
  ])('%s: %s', async (code, head) => {
    expect((await recordOf(code, head)).meeting.date).toBe('1893-03-02');
  });

  it.each<[Code, string]>([
    ['en', 'Originally scheduled for Tuesday, March 5, 2019|Tuesday, March 12, 2019'],
    ['en', 'March 12, 2019 (postponed from March 5, 2019)'],
    ['en', 'Date: March 5, 2019, rescheduled to March 12, 2019'],
    ['en', 'March 5, 2019 (moved to March 12)'],
    ['en', 'Original date: 5 March 2019|Date: 12 March 2019'],
    ['en', 'The meeting called for March 5, 2019 was held on March 12, 2019.'],
    ['en', 'March 5, 2019 (cancelled due to snow)|March 12, 2019'],
    ['en', 'March 12, 2019|Next meeting: April 2, 2019, moved to April 9, 2019'],
    ['da', '(flyttet fra tirsdag den 5. marts 2019)|12. marts 2019'],
    ['no', 'Utsatt fra 05.03.2019|12.03.2019'],
    ['sv', 'Framflyttat från 2019-03-05|2019-03-12'],
    ['de', 'ursprünglich geplant für den 5. März 2019|12. März 2019'],
    ['nl', 'verplaatst van 5 maart 2019 naar 12 maart 2019'],
    ['fi', 'Siirretty päivältä 5.3.2019|12.3.2019'],
    ['fr', 'initialement prévue le 5 mars 2019|12 mars 2019'],
    ['es', 'aplazada del 5 de marzo de 2019|12 de marzo de 2019'],
    ['pt', 'adiada de 5 de março de 2019|12 de março de 2019'],
  ])('of a rescheduled meeting, %s: %s', async (code, head) => {
    expect((await recordOf(code, head)).meeting.date).toBe('2019-03-12');
  });
});

describe('the start time', () => {
  it.each<[Code, string, string]>([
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
  ])('%s: %s', async (code, printed, time) => {
    expect((await recordOf(code, `23.3.1893 ${printed}`)).meeting.startTime).toBe(time);
  });

  it.each(['Kl. 5 Aften', 'Kl. 5'])('"%s" gives its part of the day to the end time', async (start) => {
    const { meeting } = await recordOf('da', `2.3.1893 ${start}`, 'Mødet hævet Kl. 9½.');
    expect(meeting).toMatchObject({ startTime: '17:00', endTime: '21:30' });
  });
});

describe('old spelling', () => {
  it.each<[Code, string, string]>([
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
    ['de', 'Der Gemeinderath beſchließt, das Dach zu erneuern.', 'adopted'],
  ])('%s: "%s" is %s, and is quoted as printed', async (code, text, outcome) => {
    const { record } = await extractPagesWithoutTagger(minutesOf(code, '2.3.1893', text));
    expect(record.items[2]?.decisions).toMatchObject([{ text, outcome }]);
  });

  it('leaves names alone', async () => {
    const { attendance } = await recordOf('da', '2.3.1893||Nærværende vare: Aage Kjær, Niels Overgaard og Steen Juul');
    expect(attendance.map(({ name }) => name)).toEqual(['Aage Kjær', 'Niels Overgaard', 'Steen Juul']);
  });
});

it('builds a calendar with the extra months of each call', () => {
  expect(calendarOf('de', 'dmy', {}).months.get('hornung')).toBeUndefined();
  expect(calendarOf('de', 'dmy', { hornung: 2 }).months.get('hornung')).toBe(2);
});
