// Which titles are those of one matter, and the index that finds them.
import { DatabaseSync } from 'node:sqlite';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { titleDefinitions, titleIndex } from '#catalogue/links/title-index.ts';
import { type Titled, titleMatch } from '#catalogue/links/titles.ts';

it.each([
  ['en', 'Rezoning of 41 Mill Street', 'Rezoning of 41 Mill Street (Continued from March 12, 2024)', true],
  ['en', 'Skate park - tabled from the 4 June meeting', 'Skate park, continued from 7/2/2024', true],
  ['en', 'Demolishing the old footbridge', 'Approval of the demolition of the old footbridge', true],
  ['en', 'First reading: a new fire engine', 'A new fire engine – second and final reading', true],
  ['en', 'Rezoning of 41 Mill Street', 'Rezoning of 43 Mill Street (Continued from March 12, 2024)', false],
  ['en', 'Sale of a plot (Elm Road)', 'Sale of a plot (Oak Road)', false],
  ['en', 'Parking on The Green (Page 306)', 'Parking on The Green (Page 311)', true],
  ['en', 'Budget proposal', 'Budget', false],
  ['en', 'Police review', 'Policy review', false],
  ['en', 'Preliminary plat of Heron Ridge', 'Final plat of Heron Ridge', false],
  ['en', 'Reconsideration of Resolution 24-101', 'Reconsideration of Resolution 24-102', false],
  ['da', 'Nedrive den gamle gangbro', 'Nedrivning af den gamle gangbro (udsat fra mødet den 4. juni 2024)', true],
  ['da', '1. behandling af ny svømmehal', 'Ny svømmehal - andenbehandling', true],
  ['da', 'Fortov på Skolevej', 'Fortov på Skolegade', false],
  ['no', 'Rive den gamle gangbrua', 'Riving av den gamle gangbrua - utsatt fra møtet 4. juni', true],
  ['sv', 'Riva den gamla gångbron', 'Rivning av den gamla gångbron (bordlagt 2024-06-04)', true],
  ['de', 'Alten Steg sanieren', 'Sanierung des alten Stegs - am 12.03.2024 vertagt', true],
  ['de', 'Sanierung der Hauptstraße', 'Sanierung der Hauptschule', false],
  [
    'nl',
    'Inrichten van een speelplein (voorstel van fractie Kompas)',
    'Inrichting van een speelplein - goedkeuren',
    true,
  ],
  ['fr', 'Démolir la vieille passerelle', 'Démolition de la vieille passerelle (reporté du 4 juin 2024)', true],
  ['es', 'Construir una pasarela', 'Construcción de una pasarela (aplazado el 4 de junio)', true],
  ['pt', 'Demolir a ponte velha', 'Demolição da ponte velha - adiado de 4 de junho', true],
  ['fi', 'Vanhan sillan purkaminen', 'Vanhan sillan purku (jatkoa kokouksesta 4.6.2024)', true],
])('in %s, "%s" and "%s" are one matter: %s', (language, first, second, isSame) => {
  const [one, other] = [first, second].map((title) => ({ title, language }));
  if (!one || !other) throw new Error('Two titles were given.');
  expect([searchAmong([one])(other).length, searchAmong([other])(one).length]).toEqual([
    Number(isSame),
    Number(isSame),
  ]);
});

/** Returns a search for the distinct titles that one matches, in an index that has had the `removed` ones too. */
function searchAmong(titles: Titled[], removed: Titled[] = []): (titled: Titled) => string[] {
  const db = new DatabaseSync(':memory:');
  db.exec(titleDefinitions.join(';'));
  const index = titleIndex(db, 'town');
  for (const each of removed) index.add(each);
  for (const each of removed) index.remove(each);
  for (const each of titles) index.add(each);
  return (one) => index.search(one).flatMap((other) => (titleMatch(one, other) > 0 ? other.title : []));
}

it('finds the same titles, whichever were indexed before', async () => {
  const words = fc.constantFrom(...'the of sale plot Elm Road roads mower repair repairing (continued) 41'.split(' '));
  const titled = fc
    .array(words, { minLength: 1, maxLength: 5 })
    .map((all) => ({ title: all.join(' '), language: 'en' }));
  const lists = [fc.array(titled, { minLength: 40, maxLength: 60 }), fc.array(titled, { maxLength: 3 })] as const;
  const property = fc.property(...lists, (earlier, added) => {
    for (const items of [earlier, [...added, ...earlier.slice(3)]]) {
      const search = searchAmong(items, earlier);
      for (const one of items) {
        const matching = new Set(items.flatMap((other) => (titleMatch(one, other) > 0 ? other.title : [])));
        expect(search(one).sort()).toEqual([...matching].sort());
      }
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 20 });
});
