// Tellers, minute-takers and chairs told in sentences or under the heading of their election; marks and groups beside them.
import { describe, expect, it } from 'vitest';
import { danishItems, englishItems, peopleIn } from './cases.ts';

const norwegian = 'Styret orienterte om arbeidet med havna og om kostnadene, som ikke er kjent ennå.';

describe('offices of the meeting', () => {
  it('belong to the names that stand alone below the heading of the election', () => {
    expect(
      peopleIn(
        'Protokoll fra årsmøte',
        '',
        'Sak 1 Godkjenne innkallingen',
        norwegian,
        '',
        'Sak 2 Velge dirigent(er)',
        'Vedtak: Anna Holm ble valgt ved akklamasjon.',
        '',
        'Sak 3 Velge protokollfører(e)',
        'Vedtak: Bo Ek og Ida Lund',
        'Til tellekorps ble Dan Gram og Eva Friis oppnevnt av dirigenten.',
        '',
        'Sak 4 Årsberetning',
        norwegian,
      ),
    ).toEqual([
      'Anna Holm present chair',
      'Bo Ek present secretary',
      'Ida Lund present secretary',
      'Dan Gram present teller',
      'Eva Friis present teller',
    ]);
  });
});

describe('apologies told of several at once', () => {
  it('are those of all who were away', () => {
    expect(
      peopleIn(
        'Referat',
        '',
        'Medlemmerne var mødt, bortset fra Anna Holm og Bo Ek, der havde meldt afbud.',
        ...danishItems,
      ),
    ).toEqual(['Anna Holm excused member', 'Bo Ek excused member']);
  });
});

describe('groups with an empty seat', () => {
  it('do not end the list', () => {
    expect(
      peopleIn(
        'Minutes of the council',
        '',
        'PRESENT:',
        'Division 1:      Ann Holm',
        'Division 2:      Vacant',
        'Division 3:      Bo Ek',
        ...englishItems,
      ),
    ).toEqual(['Ann Holm present member', 'Bo Ek present member']);
  });
});

describe('a grid with a column of letters before the names', () => {
  it('takes the marks behind the names, and no legend for heads', () => {
    expect(
      peopleIn(
        'Minutes of the owners',
        '',
        'Attendance (P = present, A = absent):',
        'Unit    Owner              Mark',
        'A       Ann Holm           P',
        'P       Bo Ek              A',
        'C       Ida Lund           P',
        'D       Dan Gram           P',
        ...englishItems,
      ).filter((line) => line.includes(' ')),
    ).toEqual(['Ann Holm present member', 'Bo Ek absent member', 'Ida Lund present member', 'Dan Gram present member']);
  });
});
