// Attendance set in columns: several people in a row, couples, rosters side by side, remarks in small letters.
import { describe, expect, it } from 'vitest';
import { danishItems, englishItems, peopleIn } from './cases.ts';

describe('rows of a table of people', () => {
  it('go on below a row that holds several, whatever office stands beside them', () => {
    expect(
      peopleIn(
        'Minutes of the council',
        '',
        'Present:   Ann Holm                           Chair,',
        '           Bo Ek, Carla Dam                   Aldermen,',
        '           Ida Lund, Dan Gram                 Councillors,',
        '           Eva Friis                          Clerk.',
        ...englishItems,
      ).map((line) => line.split(' ').slice(0, 3).join(' ')),
    ).toEqual([
      'Ann Holm present',
      'Bo Ek present',
      'Carla Dam present',
      'Ida Lund present',
      'Dan Gram present',
      'Eva Friis present',
    ]);
  });

  it('are read on in the first column, beside a cell of several lines in the next', () => {
    expect(
      peopleIn(
        'Minutes of the council',
        '',
        '          Present',
        '          Anna Holm (S), chair           Bo Ek (C), 2nd deputy leader',
        '          Ida Lund (S)                   Eva Gram (C)',
        '          Dan Friis (S)                  Carla Dam (C)',
        'RC 41     Reports of the auditors',
        ...englishItems,
      ).map((line) => line.split(' ').slice(0, 3).join(' ')),
    ).toEqual([
      'Anna Holm present',
      'Ida Lund present',
      'Dan Friis present',
      'Bo Ek present',
      'Eva Gram present',
      'Carla Dam present',
    ]);
  });

  it('may have one without a gap among those with an office in the first cell', () => {
    expect(
      peopleIn(
        'Referat',
        '',
        'I mødet deltager:',
        'Formand                Anna Holm',
        'Bestyrelsesmedlem      Bo Ek',
        'Bestyrelsesmedlem Ida Lund',
        'Forbrugervalgt         Dan Friis',
        'Direktør               Carla Dam (går kl. 15.30)',
        ...danishItems,
      ),
    ).toEqual([
      'Anna Holm present chair',
      'Bo Ek present member',
      'Ida Lund present member',
      'Dan Friis present member',
      'Carla Dam partial staff',
    ]);
  });

  it('hold a party and its people, who were there where nothing else is said', () => {
    expect(
      peopleIn(
        'Minutes of the council',
        '',
        'Of seven members six met, and one substitute:',
        'Lab    Anna Holm (chair), Bo Ek, Carla',
        '       Dam',
        'Con    Ida Lund, Dan Friis (substitute for Per Lind)',
        'Ind    Eva Gram',
        'Green  Tor Bay',
        ...englishItems,
      ),
    ).toEqual([
      'Anna Holm present chair',
      'Bo Ek present member',
      'Carla Dam present member',
      'Ida Lund present member',
      'Dan Friis present substitute',
      'Per Lind substituted member',
      'Eva Gram present member',
      'Tor Bay present member',
    ]);
  });

  it('may begin with a couple', () => {
    expect(
      peopleIn(
        'Referat',
        '',
        'Afbud:',
        'Hans og Vibeke Holm            Bo Ek',
        'Carla Dam                      Ida Lund',
        ...danishItems,
      ).filter((line) => line.endsWith('excused member')).length,
    ).toBe(5);
  });
});

describe('a remark in small letters behind a comma', () => {
  it('tells when someone came, though it has a number', () => {
    expect(
      peopleIn('Minutes', '', 'Present: Ann Holm, Bo Ek (until HB 19.06), Ida Lund, from item 4', ...englishItems),
    ).toEqual(['Ann Holm present member', 'Bo Ek partial member', 'Ida Lund partial member']);
  });
});

const spanish = [
  '',
  '1. Aprobación del acta',
  'El concejo aprueba el acta de la sesión anterior y el informe de la comisión sobre las obras del puerto.',
];
const german = [
  '',
  '1. Genehmigung der Niederschrift',
  'Die Niederschrift der letzten Sitzung wird einstimmig genehmigt und der Rat dankt für die Arbeit am Hafen.',
];
const norwegian = [
  '',
  '1. Godkjenning av innkalling',
  'Innkallingen ble godkjent, og utvalget drøftet saken om den nye havna og hva det koster å bygge den.',
];
const french = [
  '',
  '1. Adoption du procès-verbal',
  'Le conseil adopte le procès-verbal de la séance du mois de mai et les comptes du port pour cette année.',
];

describe('the words of other languages', () => {
  it('Spanish rosters stand side by side', () => {
    expect(
      peopleIn(
        'Acta de la sesión ordinaria del concejo municipal',
        '',
        '!Regidores Propietarios          Regidores Suplentes',
        'Ana Solano Mora                 Luis Vega Rojas',
        'Eva Campos Gil                  Olga Soto Díaz',
        ...spanish,
      ),
    ).toEqual([
      'Ana Solano Mora present member',
      'Luis Vega Rojas present substitute',
      'Eva Campos Gil present member',
      'Olga Soto Díaz present substitute',
    ]);
  });

  it('German: absent without excuse, and away for an item', () => {
    expect(
      peopleIn(
        'Niederschrift über die Sitzung des Gemeinderates',
        '',
        'Anwesend waren: Anna Holm, Max Ott (bei Pkt. 6 abwesend)',
        'Nicht entschuldigt war: Ida Roth',
        ...german,
      ),
    ).toEqual(['Anna Holm present member', 'Max Ott partial member', 'Ida Roth absent member']);
  });

  it('Norwegian: an office of two words in small letters before the name', () => {
    expect(
      peopleIn(
        'Møteprotokoll for utvalget',
        '',
        'Følgende fra administrasjonen møtte:',
        'teknisk sjef Anna Holm',
        'planlegger Bo Ek',
        ...norwegian,
      ).map((line) => line.split(' ').slice(0, 3).join(' ')),
    ).toEqual(['Anna Holm present', 'Bo Ek present']);
  });

  it('Norwegian: the last column names the member for whom a substitute sat', () => {
    expect(
      peopleIn(
        'Møteprotokoll for utvalget',
        '',
        '!Følgende møtte:',
        '!Navn               Funksjon         Liste       Møtte for',
        'Anna Holm          leder            A',
        'Bo Ek              medlem           H',
        'Ida Lund           varamedlem       A           Dan Gram',
        '',
        'Forfall: Dan Gram (A)',
        ...norwegian,
      ).slice(2),
    ).toEqual(['Ida Lund present substitute', 'Dan Gram substituted member']);
  });

  it('Danish: the office of the meeting right before a name', () => {
    expect(
      peopleIn('Referat af afdelingsmøde', '', '1. Valg af dirigent', 'Dirigent Anna Holm', ...danishItems.slice(3)),
    ).toEqual(['Anna Holm present chair']);
  });

  it('French: who is present as well', () => {
    expect(
      peopleIn(
        'Séance ordinaire du conseil',
        '',
        'Sont présents : Madame Anne Roy, Monsieur Luc Gagnon',
        '',
        'Madame Ève Caron, greffière, est aussi présente.',
        ...french,
      ).at(-1),
    ).toBe('Ève Caron present secretary');
  });
});
