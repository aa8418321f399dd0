// Attendance in tables: names turned round, groups behind a label, offices in a column of labels.
import { describe, expect, it } from 'vitest';
import { englishItems, peopleIn } from './cases.ts';

describe('cells of a table', () => {
  it('with the surname first are one person each', () => {
    expect(
      peopleIn(
        'Minutes',
        '',
        '!Present:',
        'Holm, Dr. Anna        Mayor',
        'Ek, Bo                Member',
        'Lund-Dam, Carla       Member',
        ...englishItems,
      ).map((line) => line.split(' ').slice(0, 3).join(' ')),
    ).toEqual(['Anna Holm present', 'Bo Ek present', 'Carla Lund-Dam present']);
  });

  it('may have two surnames before the comma, and other lists beside them', () => {
    expect(
      peopleIn(
        'Minutes',
        '',
        '!Present:',
        'Dam Vinter, Carla      Delegates of the pupils:',
        'Ek Gram, Bo            Friis Dam, Ida',
        'Holm Lund, Anna        Press:',
        'Lind Berg, Eva         Daily News',
        'Moe Krag, Per          Evening News',
        ...englishItems,
      ).map((line) => line.split(' ').slice(0, 4).join(' ')),
    ).toEqual(
      expect.arrayContaining([
        'Anna Holm Lund present',
        'Bo Ek Gram present',
        'Carla Dam Vinter present',
        'Eva Lind Berg present',
        'Per Moe Krag present',
      ]),
    );
  });

  it('hold several groups, each behind its name', () => {
    expect(
      peopleIn(
        'Minutes of the council',
        '',
        '!Time       7.30 pm',
        '!Present    Greens: A. Holm, B. Ek',
        '            Centre: C. Dam',
        '            Liberals: D. Lund',
        '!Absent     E. Gram',
        ...englishItems,
      ),
    ).toEqual([
      'A. Holm present member',
      'B. Ek present member',
      'C. Dam present member',
      'D. Lund present member',
      'E. Gram absent member',
    ]);
  });

  it('tell when someone came', () => {
    expect(
      peopleIn(
        'Minutes',
        '',
        'Present:',
        'Anna Holm     Member',
        'Bo Ek         Member    arrived at 7.25 pm',
        'Carla Dam     Member',
        ...englishItems,
      )[1],
    ).toBe('Bo Ek partial member');
  });
});

describe('a German list by groups', () => {
  const text =
    'Der Ausschuss hat sich mit der Frage des Hafens und mit den Kosten befasst, die für die Stadt entstehen.';

  it('has party and substitution in the second column', () => {
    expect(
      peopleIn(
        ...['Niederschrift', '', 'des Ausschusses für Klima, Umwelt und Hafen', '', 'Anwesend sind:', 'Vorsitzende'],
        ...['Frau Anna Holm                CDU', '', 'Ratsmitglieder', 'Herr Bo Ek                    CDU'],
        ...['Frau Ida Lund                 SPD Vertretung für Herrn Friis', '', 'Es fehlten entschuldigt:'],
        ...['Herr Dan Friis                SPD', '', '1. Einwohnerfragen', text, '', '2. Der Hafen', text],
      ),
    ).toEqual([
      'Anna Holm present chair',
      'Bo Ek present member',
      'Ida Lund present substitute',
      'Dan Friis substituted member',
    ]);
  });
});

describe('initials', () => {
  it('of several letters belong to the name behind them', () => {
    expect(peopleIn('Minutes', '', 'Present: M.J. van der Laan, C.P.H. de Wit, J.W. Terp', ...englishItems)).toEqual([
      'M.J. van der Laan present member',
      'C.P.H. de Wit present member',
      'J.W. Terp present member',
    ]);
  });
});

describe('a table below the label of a list', () => {
  it('has heads that are nobody, and cells that tell who left', () => {
    expect(
      peopleIn(
        'Minutes of the union',
        '',
        'Board members:',
        'Name               Present',
        'Anna Holm',
        'Bo Ek              left at 19:30',
        'Ida Lund',
        ...englishItems,
      ),
    ).toEqual(['Anna Holm present member', 'Bo Ek partial member', 'Ida Lund present member']);
  });

  it('has parties beside the people', () => {
    expect(
      peopleIn(
        'Minutes of the council',
        '',
        'Date               Place',
        'Present:',
        'Name               Party',
        'Anna Holm          LAB',
        'Bo Ek              Greens',
        'Ida Lund           LAB',
        ...englishItems,
      ),
    ).toEqual(['Anna Holm present member', 'Bo Ek present member', 'Ida Lund present member']);
  });
});
