import { describe, expect, it } from 'vitest';
import { danish, factsOf, page } from '../segment/structure-cases.ts';

const listed = (...lines: string[]) =>
  factsOf(page(...danish, '!1. Molen', 'Planen blev godkendt.', ...lines, '!2. Skolen', 'Sagen blev udsat.')).items[0]
    ?.attachments;

describe('attachment lists of municipal templates', () => {
  it('separate an access word from a name without a space', () => {
    expect(listed('!Bilag:', '2041/09 LukketTilbud på sten')).toMatchObject([
      { reference: '2041/09', public: false, name: 'Tilbud på sten' },
    ]);
  });

  it('take leading document numbers, but not years, out of the names', () => {
    expect(listed('!Bilag:', '71-2 Kort', '904-11 Notat')).toMatchObject([
      { reference: '71-2', name: 'Kort' },
      { reference: '904-11', name: 'Notat' },
    ]);
    expect(listed('!Bilag:', '2020-21 Regnskab', '2021-22 Budget')).toMatchObject([
      { reference: null },
      { reference: null },
    ]);
  });

  it.each([
    ['1 -\n\n4410021\n\nÅben Kort over\n\nmolen.pdf\n\n(5120/22) (H)', '5120/22'],
    ['1. Kort over molen.pdf (4410021 - EMN-2019-01234)', 'EMN-2019-01234'],
    ['Kort over molen.pdf (dok.nr. 4410021)', null],
  ])('have a document number in %j', (entry, caseNumber) => {
    expect(listed('Bilag:', entry)).toMatchObject([{ name: 'Kort over molen.pdf', reference: '4410021', caseNumber }]);
  });

  it('may have names that end in a full stop', () => {
    expect(listed('!Bilag', 'Udtalelse om nye takster m.m.', '• Kort over den nye mole.')).toHaveLength(2);
  });

  it('end at a bold line', () => {
    expect(listed('!Bilag:', '1. Kort', '!Udtalelse i sagen')).toMatchObject([{ name: 'Kort' }]);
  });
});
