// Bodies and organizations that lie side by side in a delivery, and must not be taken for one.
import { describe, expect, it } from 'vitest';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf } from './archive.ts';
import { board, lines, strangers } from './club.ts';
import { filed, readers, rowers } from './folders.ts';

const elm = { organization: 'Town of Elm' };
const summary =
  'SELECT b.organization, b.name, count(*) FROM meetings m LEFT JOIN bodies b ON b.id = m.body_id GROUP BY b.id ORDER BY 3 DESC, 1, 2';
const bodiesOf = async (...records: MinutesRecord[][]) => lines(await catalogueOf(...records.flat()), summary);
const council = filed('council', 'Town Council', 0, 12, board, elm);

describe('two names that follow each other in a folder', () => {
  it.each([
    ['School Building Committee', 'Library Building Committee', strangers, readers, 2],
    ['Ward 1 Committee', 'Ward 2 Committee', strangers, readers, 2],
    ['North Area Committee', 'South Area Committee', strangers, readers, 2],
    ['Charter Review Committee', 'Fire Station Committee', [], [], 2],
    ['Charter Review Committee', 'Budget Committee', board.slice(0, 3), board.slice(1, 4), 2],
    ['Parks and Trees Committee', 'Parks and Culture Committee', strangers, strangers, 1],
    ['Arts Committee', 'Public Arts Commission', strangers, readers, 1],
  ])('%s and %s', async (first, second, before, after, count) => {
    const committees = [filed('other', first, 0, 5, before, elm), filed('other', second, 6, 4, after, elm)];
    expect(await bodiesOf(council, ...committees)).toHaveLength(1 + count);
  });
});

it.each([null, 'Regular Meeting'])('files a misplaced meeting with the heading %s by its members', async (body) => {
  const planning = [filed('plan', 'Planning Board', 0, 10, strangers, elm), filed('plan', body, 12, 1, board, elm)];
  expect(await bodiesOf(council, ...planning)).toContain('Town of Elm | Town Council | 13');
});

describe('a series that prints the name of the same place', () => {
  it.each([
    ['de', 'Stadt Ulmbach', 'Stadtrat', 'Landkreis Ulmbach', 'Jugendhilfeausschuss', false],
    ['de', 'Stadt Ulmbach', 'Stadtrat', 'Verbandsgemeinde Ulmbach', 'Verbandsgemeinderat', false],
    ['de', 'Gemeinde Ulmbach', 'Gemeinderat', 'Schulverband Ulmbach', 'Verbandsversammlung', false],
    ['sv', 'Almby kommun', 'Kommunfullmäktige', 'Region Almby', 'Regionstyrelsen', false],
    ['no', 'Almvik kommune', 'Kommunestyret', 'Almvik fylkeskommune', 'Fylkesutvalget', false],
    ['nl', 'Gemeente Olmen', 'Gemeenteraad', 'Waterschap Olmen', 'Dagelijks bestuur', false],
    ['es', 'Ayuntamiento de Olmeda', 'Pleno', 'Diputación de Olmeda', 'Junta de Gobierno', false],
    ['fi', 'Jalavan kunta', 'Kunnanvaltuusto', 'Jalavan seurakunta', 'Kirkkoneuvosto', false],
    ['pt', 'Município de Olmos', 'Câmara Municipal', 'Freguesia de Olmos', 'Assembleia de Freguesia', false],
    ['en', 'Town of Elm', 'Town Council', 'Elm Historical Society', 'Collections Committee', false],
    ['en', 'Town of Elm', 'Town Council', 'Elm Heritage Society', 'Events Committee', false],
    ['fr', 'Commune de Valorme', 'Conseil municipal', 'Ville de Valorme', 'Commission des sports', true],
    ['fr', 'Commune de Valorme', 'Conseil municipal', 'Mairie de Valorme', 'Commission des sports', true],
    ['en', 'Town of Elm', 'Town Council', 'Elm Historic District', 'Historic District Commission', true],
    ['en', 'Town of Elm', 'Town Council', 'Elm Historic District Commission', 'Historic District Commission', true],
  ])('%s: %s, %s and %s, %s', async (language, town, main, other, body, isOne) => {
    expect(
      await bodiesOf(
        filed('a', main, 0, 6, board, { language, organization: town }),
        filed('b', body, 0, 4, strangers, { language, organization: other }),
      ),
    ).toEqual([`${town} | ${main} | 6`, `${isOne ? town : other} | ${body} | 4`]);
  });
});

describe('a committee of the one neighbour of a large town', () => {
  const boards = ['Planning', 'Library', 'Harbour', 'Parks', 'Arts', 'Tree'].map((topic) =>
    filed(topic, `${topic} Board`, 0, 4, [], elm),
  );

  it.each([
    ['has its members', 'Elm School District', 'School Board', strangers.slice(0, 4), null],
    ['prints its name', 'Town of North Elm', 'Town Council', readers, 'Town of North Elm'],
  ])("is the neighbour's if it %s", async (_, neighbour, body, listed, organization) => {
    const found = await bodiesOf(
      council,
      ...boards,
      filed('neighbour', body, 0, 5, strangers, { organization: neighbour }),
      filed('finance', 'Finance Committee', 0, 3, listed, { organization }),
    );
    expect(found.at(-1)).toBe(`${neighbour} | Finance Committee | 3`);
  });
});

it('keeps apart the boards of two towns that have named their folders alike', async () => {
  const oak = { organization: 'Town of Oak' };
  const found = await bodiesOf(
    council,
    filed('harbour', 'Harbour Board', 0, 6, strangers),
    filed('council', 'Town Council', 0, 14, readers, oak),
    filed('harbour', 'Harbour Board', 0, 8, rowers, oak),
  );
  expect(found).toContain('Town of Oak | Harbour Board | 8');
});

describe('a heading with two bodies that recurs', () => {
  const delegates = [...board.slice(0, 2), ...strangers.slice(0, 2)];
  const schools = filed('schools', 'School Board', 0, 8, strangers, elm);

  it.each([
    ['council', 'Town Council/School Board Liaison Committee'],
    ['council', 'Town Council/School Board'],
    ['liaison', 'Joint Town Council and School Board Facilities Committee'],
  ])('is a standing committee in "%s" if only delegates attend: %s', async (folder, name) => {
    const found = await bodiesOf(council, schools, filed(folder, name, 0, 4, delegates, elm));
    expect(found).toContain(`Town of Elm | ${name} | 4`);
  });

  it('is a joint meeting if the minutes of the bodies are of other years', async () => {
    const heading = 'Joint Meeting of the Town Council and School Board';
    const joint = filed('council', heading, -100, 4, [...readers, ...rowers], elm);
    expect(await bodiesOf(council, schools, joint)).toHaveLength(2);
  });

  it('is a joint meeting if the bodies attend', async () => {
    const joint = filed('council', 'Town Council/School Board', 0, 4, [...board, ...strangers], elm);
    expect(await bodiesOf(council, schools, joint)).toHaveLength(2);
  });
});

it('finds the bodies of a joint meeting in the German genitive', async () => {
  const german = { language: 'de', organization: 'Stadt Ulmbach' };
  const heading = 'Gemeinsame Sitzung des Stadtrates und des Finanzausschusses';
  const file = await catalogueOf(
    ...filed('', 'Stadtrat', 0, 4, board, german),
    ...filed('', 'Finanzausschuss', 0, 4, readers, german),
    ...filed('', heading, 5, 1, [...board, ...readers], german),
  );
  expect(lines(file, 'SELECT count(*) FROM meeting_bodies GROUP BY body_id')).toEqual(['5', '5']);
});
