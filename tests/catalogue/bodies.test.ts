import { describe, expect, it } from 'vitest';
import { catalogueOf, rowsOf } from './archive.ts';
import { inventedRecord, item, person, type Said, section } from './invented.ts';

const people = (...names: string[]) => ({ attendance: names.map((name, at) => person(at + 1, name)) });
const board = people('Ada Finch', 'Cora Reed', 'Boris Plum');
const strangers = people('Ada Finch', 'Eve Hill', 'Dora Lake');
const template = {
  items: [
    item(1, 'Opening', {
      sections: [
        section(
          'We met at Heron Lodge on Willow Quay, by the rules of Marsh End, as we do on the first day of each month.',
        ),
      ],
    }),
  ],
};

/** `organization/body`; either may be empty. */
function named(text: string, more: Partial<Said> = {}): Partial<Said> {
  const [organization, body] = text.split('/');
  return { organization: organization || null, body: body || null, ...more };
}

async function bodiesOf(...meetings: Partial<Said>[]) {
  const records = meetings.map((said, at) => inventedRecord({ name: `${at}`, date: `2024-01-1${at}`, ...said }));
  return rowsOf(await catalogueOf(...records), 'SELECT body_id FROM meetings ORDER BY date').map(
    ({ body_id }) => body_id,
  );
}

describe('body resolution', () => {
  it('gives the meetings of a volume its only organization', async () => {
    const file = { ...inventedRecord({ name: 'book' }).file, part: { firstPage: 1, lastPage: 1 } };
    const bound = (...names: string[]) => bodiesOf(...names.map((name) => named(name, { more: { file } })));
    expect(await bound('/Board', 'Elm/Board', '/Council')).toEqual(['elm/board', 'elm/board', 'elm/council']);
    expect(new Set(await bound('/Board', '/Board', 'Elm/Board', 'Oak/Board')).size).toBe(3);
  });

  it.each([
    [1, 'da', ['Klitby Sogneraad', 'Sogneraadet', 'Sogneraadsmøde', 'Sognerådet', 'Sogneraaadet']],
    [1, 'en', ['Board', 'Board of Directors', 'Board of Directers']],
    [2, 'da', ['Sogneraadet', 'Menighedsraadet']],
    [2, 'en', ['Council', 'Council Finance Committee']],
    [3, 'en', ['Board', 'Library Board', 'School Board']],
  ])('finds %i bodies in a volume in %s with %j', async (count, language, names) => {
    const file = { ...inventedRecord({ name: 'book' }).file, part: { firstPage: 1, lastPage: 1 } };
    const ids = await bodiesOf(...names.map((name) => named(`/${name}`, { language, more: { file } })));
    expect(new Set(ids).size).toBe(count);
  });

  it.each([
    ['da', 'Klitby Kommune/Byrådet', 'KLITBY KOMMUNE/Klitby Byråd', {}],
    ['da', 'Elm/Bestyrelsen', 'Elm/Ekstraordinært bestyrelsesmøde', {}],
    ['no', 'Elm/Styret', 'Elm/Styremøte', {}],
    ['sv', 'Elm/Ordinarie föreningsstämma', 'Elm/Extra föreningsstämma', {}],
    ['de', 'Elm-Werk e.V./Vorstand', 'ElmWerk e. V./Vorstandssitzung', {}],
    ['nl', 'Elm/Het bestuur', 'Elm/Bestuursvergadering', {}],
    ['fr', "Elm/L'assemblée générale", 'Elm/Assemblée Générale Extraordinaire', {}],
    ['es', 'Elm/Pleno', 'Elm/Sesión ordinaria del Pleno', {}],
    ['pt', 'Elm/Assembleia Geral', 'Elm/Assembleia Geral Ordinária', {}],
    ['fi', 'Elm/Yhtiökokous', 'Elm/Varsinainen yhtiökokous', {}],
    ['en', 'Elm Creek/Board', 'Elm Creek Association, Inc./Special Board Meeting', {}],
    ['en', 'Elm/Board', 'Elm Club/Board of Directors', board],
    ['en', 'Elmwood Club/Finance Committee', 'Elmw0od Club/Flnance Committee', template],
    ['en', 'Elm/Board', '/Board', template],
    ['en', '/Board', '/Board', board],
    ['en', 'Elm/Board', 'Elm/', board],
    ['en', 'Elm Club/Board', 'Acme Auditors/Board', { ...board, ...template }],
  ])('in %s merges %s and %s', async (language, one, other, shared) => {
    const [first, second] = await bodiesOf(named(one, { language, ...shared }), named(other, { language, ...shared }));
    expect(first).not.toBeNull();
    expect(second).toBe(first);
  });

  it.each([
    ['Elm/Council', 'Elm/Council Finance Committee'],
    ['Elm/Board', 'Elm/Annual General Meeting'],
    ['Elm/Finance Committee', 'Elm/Planning Committee'],
    ['Elm/Ward 1 Committee', 'Elm/Ward 2 Committee'],
    ['Elm North Club/Board', 'Elm South Club/Board'],
    ['Elm Water Ltd/Board', 'Elm Water Holding Ltd/Board'],
    ['Strata Plan 120451/Council', 'Strata Plan 120452/Council'],
  ])('keeps %s and %s apart despite the same members and template', async (one, other) => {
    const shared = { language: 'en', ...board, ...template };
    expect(new Set(await bodiesOf(named(one, shared), named(other, shared))).size).toBe(2);
  });

  it.each(['/Board', 'Homeowners Association/Board'])('keeps %s apart by its members', async (name) => {
    const ids = await bodiesOf(named(name, { ...board, ...template }), named(name, { ...strangers, ...template }));
    expect(new Set(ids).size).toBe(2);
  });

  it('does not bridge two organizations through a vague name', async () => {
    const ids = await bodiesOf(
      ...['Elm North/Board', 'Elm/Board', '/Board', 'Elm South/Board'].map((name) => named(name, board)),
    );
    expect(ids[0]).not.toBe(ids[3]);
  });

  it('ignores an undetermined language', async () => {
    const ids = await bodiesOf({}, { language: 'und' }, { body: 'Byråd' });
    expect([...new Set(ids)]).toEqual(['klithede-kommune/byraad']);
  });

  it.each([
    ['Ekstraordinær generalforsamling', 'Ordinær generalforsamling', 'generalforsamling'],
    ['Assemblée Générale Extraordinaire', 'Assemblée Générale', 'Assemblée Générale'],
    ['Special Board Meeting', 'Regular Board Meeting', 'Board Meeting'],
    ['Annual General Meeting', 'ANNUAL GENERAL MEETING', 'Annual General Meeting'],
    ['Special Education Board Meeting', 'Special Education Board', 'Special Education Board Meeting'],
  ])('names a body of "%s" and "%s" by what its meetings share', async (usual, other, name) => {
    const records = [usual, usual, other].map((body, at) =>
      inventedRecord({ name: `${at}`, date: `2024-01-1${at}`, organization: 'Elm', body }),
    );
    expect(rowsOf(await catalogueOf(...records), 'SELECT name FROM bodies')).toEqual([{ name }]);
  });

  it('prefers supplied names, and never merges two of them', async () => {
    const supplied = (organization: string) =>
      named(`${organization}/Board`, { ...board, more: { supplied: { organization } } });
    const printed = named('Elm/Board', board);
    expect([...new Set(await bodiesOf(printed, printed, supplied('Elm Club')))]).toEqual(['elm-club/board']);
    expect(await bodiesOf(supplied('Elm'), supplied('Elm Club'))).toEqual(['elm/board', 'elm-club/board']);
  });
});
