import { describe, expect, it } from 'vitest';
import { danishItems, englishItems, peopleIn } from './cases.ts';

describe('groups inside a list', () => {
  it('are headed by whatever stands alone above a person', () => {
    expect(
      peopleIn(
        'Referat af møde i udvalget',
        '',
        'Til stede:',
        'SF',
        'Anna Holm',
        'Bo Ek',
        'LISTE Ø',
        'Carla Dam',
        '',
        'Afbud:',
        'Dan Friis',
        ...danishItems,
      ),
    ).toEqual([
      'Anna Holm present member',
      'Bo Ek present member',
      'Carla Dam present member',
      'Dan Friis excused member',
    ]);
  });

  it('may be people whom the paper does not name', () => {
    const lines = ['Til stede:', 'Andelshavere ifølge fremmødelisten', '', 'Anna Holm, formand', '', 'Bo Ek'];
    expect(peopleIn('Referat af generalforsamling', '', ...lines, ...danishItems)).toEqual([
      'Anna Holm present chair',
      'Bo Ek present member',
    ]);
  });

  it('end an absence that was told for the group before', () => {
    expect(
      peopleIn(
        'Referat af parlamentsmøde',
        '',
        'Til stede:',
        '',
        'JUR: Anna Holm, Bo Ek',
        'Fraværende: Carla Dam',
        '',
        'MED: Dan Friis, Ida Lund',
        ...danishItems,
      ),
    ).toEqual([
      'Anna Holm present member',
      'Bo Ek present member',
      'Carla Dam absent member',
      'Dan Friis present member',
      'Ida Lund present member',
    ]);
  });
});

describe('offices in cells of their own', () => {
  it('belong to the person behind, and ditto marks repeat them', () => {
    expect(
      peopleIn(
        'Minutes of the council',
        '',
        'Present:',
        '1.) Chairman        Anna Holm',
        '2.) Secretary       Bo Ek',
        '3.) Councillor      Ida Lund',
        '4.)  "              Dan Friis',
        ...englishItems,
      ),
    ).toEqual([
      'Anna Holm present chair',
      'Bo Ek present secretary',
      'Ida Lund present member',
      'Dan Friis present member',
    ]);
  });
});

describe('cells of several lines beside the people', () => {
  it('give each line to the person it stands with', () => {
    expect(
      peopleIn(
        'Minutes of the board',
        '',
        'Members:      Anna Holm       Chair',
        '              Bo Ek           Director of Care',
        '              Ida Lund        Director (by video link)',
        '              Dan Friis       Director (until 11:45)',
        ...englishItems,
      ),
    ).toEqual([
      'Anna Holm present chair',
      'Bo Ek present member',
      'Ida Lund remote member',
      'Dan Friis partial member',
    ]);
  });
});
