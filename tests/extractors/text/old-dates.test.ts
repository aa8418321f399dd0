import { describe, expect, it } from 'vitest';
import { findAllDates } from '#extractors/languages/dates/old-dates.ts';
import { fallbackLexicon, lexicons } from '#extractors/languages/languages.ts';
import { calendarOf } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';

function datesOf(code: string, text: string) {
  const lexicon = lexicons.find(({ language }) => language.code === code) ?? fallbackLexicon;
  return findAllDates(fold(text), lexicon).map(({ iso, month, day }) => iso ?? `${day}/${month}`);
}

describe('old dates', () => {
  it.each([
    ['da', "20' Januar 1893", '1893-01-20'],
    ['da', "Aaret 1893, Lørdag d. 4' Marts", '1893-03-04'],
    ['da', 'Aar 1893 d.4/3', '1893-03-04'],
    ['da', 'd. 4/3 1893', '1893-03-04'],
    ['da', 'd 4 - 3 - 1893', '1893-03-04'],
    ['da', 'den 4-3 1893', '1893-03-04'],
    ['da', '4/3 - 1893', '1893-03-04'],
    ['da', 'd 4/3 -48', '1948-03-04'],
    ['da', 'd 4/3 48 i Skolen', '1948-03-04'],
    ['da', '20 Nobr. 1893', '1893-11-20'],
    ['da', 'Aar 1893 den 15. Oktb', '1893-10-15'],
    ['da', 'den 3die Janr. 1893', '1893-01-03'],
    ['da', 'Anno 1793 den 28. Julii', '1793-07-28'],
    ['da', 'Aar atten hundrede og tre og halvfems den anden Marts', '1893-03-02'],
    ['no', 'Aar nitten hundre og tolv den 5te Mai', '1912-05-05'],
    ['sv', 'År adertonhundranittiotre den 2 Martii', '1893-03-02'],
    ['de', 'den 12ten 7ber 1793', '1793-09-12'],
    ['de', 'am 12. Xber 1793', '1793-12-12'],
    ['de', 'Im Jahre achtzehnhundertdreiundneunzig am zweiten Merz', '1893-03-02'],
    ['nl', 'den tweeden Maart achttienhonderd drie en negentig', '1893-03-02'],
    ['nl', 'den 2den Maart negentienhonderd tweeëntwintig', '1922-03-02'],
    ['fi', 'Vuonna 1893 maaliskuun toisena päivänä', '1893-03-02'],
    ['fi', 'maaliskuun 2 p:nä vuonna tuhatkahdeksansataayhdeksänkymmentäkolme', '1893-03-02'],
    ['en', 'the fourth day of June in the year of our Lord one thousand eight hundred and ninety-three', '1893-06-04'],
    ['pt', 'Ao décimo primeiro dia do mês de março de dois mil e vinte', '2020-03-11'],
    ['pt', 'Ao vigésimo terceiro dia do mês de março do ano de dois mil e vinte', '2020-03-23'],
    ['pt', 'No trigesimo-primeiro dia do mês de março de 2020', '2020-03-31'],
    ['pt', 'Ao terceiro dia do mês de março de dois mil e vinte', '2020-03-03'],
    ['es', 'el vigésimo primero de marzo de dos mil veinte', '2020-03-21'],
    ['es', 'el decimotercer día del mes de marzo de 2020', '2020-03-13'],
    ['es', 'a las diez horas del cinco de marzo de dos mil veinte', '2020-03-05'],
    ['fr', 'le vingt et unième jour de mars deux mille vingt', '2020-03-21'],
    ['fr', 'le dix-septième jour du mois de mars 2020', '2020-03-17'],
    ['en', 'the twenty- third day of March 1893', '1893-03-23'],
    ['en', 'the one and twentieth day of March 1793', '1793-03-21'],
    ['en', 'March twentieth one thousand eight hundred and two', '1802-03-20'],
    ['de', 'am drei und zwanzigsten März 1893', '1893-03-23'],
    ['de', 'am einunddreißigsten März 1893', '1893-03-31'],
    ['nl', 'den tweeëntwintigsten Maart 1893', '1893-03-22'],
    ['da', 'den een og tyvende Marts 1893', '1893-03-21'],
    ['da', 'den sex og tyvende Marts 1893', '1893-03-26'],
    ['no', 'den tjue tredje mars 1963', '1963-03-23'],
    ['no', 'den otte og tyvende mars 1893', '1893-03-28'],
    ['sv', 'den tjugu tredje mars 1893', '1893-03-23'],
    ['fi', 'maaliskuun kolmantena toista päivänä 1893', '1893-03-13'],
    ['fi', 'maaliskuun kahdentenakymmenentenä kolmantena päivänä 1893', '1893-03-23'],
    ['en', 'Feby 4th 1893', '1893-02-04'],
    ['fr', "L'an mil huit cent quatre-vingt-treize, le deux mars", '1893-03-02'],
    ['fr', "L'an dix-huit cent soixante-douze et le vingt-deux du mois de 9bre", '1872-11-22'],
    ['fr', 'le 1er 8bre 1793', '1793-10-01'],
    ['es', 'á los dos días del mes de Marzo del año del Señor de mil ochocientos noventa y tres', '1893-03-02'],
    [
      'pt',
      'Aos vinte e dous dias do mez de Março do anno do Nascimento de Nosso Senhor Jesus Christo de mil oitocentos e noventa',
      '1890-03-22',
    ],
  ])('%s: %s', (code, text, date) => {
    expect(datesOf(code, text)).toEqual([date]);
  });

  it.each([
    ['da', "Onsdag d. 14' Februar", '14/2'],
    ['da', 'den 16/9', '16/9'],
    ['da', '20 Nobr.', '20/11'],
    ['da', 'den anden Marts', '2/3'],
    ['en', 'the fourth day of June', '4/6'],
    ['fr', 'le douze mars', '12/3'],
  ])('without a year, %s: %s', (code, text, date) => {
    expect(datesOf(code, text)).toEqual([date]);
  });

  it.each([
    ['da', 'afdrages med 1/12 om Aaret'],
    ['da', 'den 31/2 1893'],
    ['en', 'it was raised first in March'],
    ['pt', 'os 2 sete 1893'],
  ])('none in %s: %s', (code, text) => {
    expect(datesOf(code, text)).toEqual([]);
  });
});

it('builds a calendar with the extra months of each call', () => {
  expect(calendarOf('de', 'dmy', {}).months.get('hornung')).toBeUndefined();
  expect(calendarOf('de', 'dmy', { hornung: 2 }).months.get('hornung')).toBe(2);
});
