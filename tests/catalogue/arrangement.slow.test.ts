// What the folders of a delivery say about its organizations and bodies, and where joint meetings belong.
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { documentsQuery, listDocumentPage } from '#catalogue/browse/documents.ts';
import { overviewOf } from '#catalogue/browse/overview.ts';
import { currentBodyId } from '#catalogue/current-ids.ts';
import { spellingOf } from '#catalogue/links/edits/filing.ts';
import { appendEdit, digestOf, documentAnchor, type NewEdit } from '#catalogue/links/edits/repository.ts';
import { localBoundary } from '#catalogue/protection/local.ts';
import { search } from '#catalogue/search/search.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, dumped, reading, testFolder, updated } from './archive.ts';
import { board, lines, strangers } from './club.ts';
import { filed, readers, rowers } from './folders.ts';
import { item, type Said, storeOf } from './invented.ts';

const elm = { organization: 'Town of Elm' };
const summary =
  'SELECT b.organization, b.name, count(*) FROM meetings m LEFT JOIN bodies b ON b.id = m.body_id GROUP BY b.id ORDER BY 3 DESC, 1, 2';
const bodiesOf = async (...records: MinutesRecord[][]) => lines(await catalogueOf(...records.flat()), summary);
const council = filed('council', 'Town Council', 0, 8, board, elm);

describe('a delivery', () => {
  it.each(['{body}', '{year}/{body}', '{body}/{year}', 'scans/{body} {year}', '{body}/{date}', ''])(
    'is one organization in the folders "%s"',
    async (pattern) => {
      const folder = (body: string) => pattern.replace('{body}', body);
      const library = { organization: 'Elm Free Library' };
      expect(
        await bodiesOf(
          filed(folder('a'), 'Town Council', 8, 8, board, elm),
          filed(folder('b'), 'Harbour Board', 9, 6, strangers),
          filed(folder('c'), 'Elm Free Library Board', 10, 4, readers, library),
          filed(folder('d'), 'Appeals Panel', 9, 1, rowers),
        ),
      ).toEqual([
        'Town of Elm | Town Council | 8',
        'Town of Elm | Harbour Board | 6',
        'Town of Elm | Elm Free Library Board | 4',
        'Town of Elm | Appeals Panel | 1',
      ]);
    },
  );

  describe.each(['folders', 'one folder'])('in %s', (layout) => {
    const [first, second] = layout === 'folders' ? ['a', 'b'] : ['minutes', 'minutes'];
    it.each([
      ['another town', 'Planning Board', { organization: 'Town of Oak' }],
      ['a club of the town', 'Regatta Committee', { organization: 'Elm Rowing Club' }],
      ['a board that names no organization', 'Board of Directors', {}],
      ['another council', 'Town Council', {}],
      ['another language', 'Teknisk Udvalg', { language: 'da' }],
    ])('is two organizations with %s', async (_, body, more: Partial<Said>) => {
      expect(
        await bodiesOf(filed(first, 'Town Council', 0, 8, board, elm), filed(second, body, 0, 5, strangers, more)),
      ).toEqual(['Town of Elm | Town Council | 8', `${more.organization ?? null} | ${body} | 5`]);
    });
  });

  it('of several organizations gives a series only to the one in whose folder it lies', async () => {
    const towns = [
      filed('elm/council', 'Town Council', 0, 8, board, elm),
      filed('oak/council', 'Town Council', 0, 7, strangers, { organization: 'Town of Oak' }),
    ];
    const harbour = (folder: string) => filed(folder, 'Harbour Board', 0, 4, readers);
    expect(await bodiesOf(...towns, harbour('oak/harbour'))).toContain('Town of Oak | Harbour Board | 4');
    expect(await bodiesOf(...towns, harbour('harbour'))).toContain('null | Harbour Board | 4');
  });

  it('is not named after its largest body', async () => {
    const library = filed('library', 'Elm Library Board', 0, 12, readers, { organization: 'Elm Library' });
    expect(await bodiesOf(council, library)).toContain('Town of Elm | Elm Library Board | 12');
  });

  it("leaves out a neighbour's file in one of its folders", async () => {
    const stray = filed('council', 'Town Council', 9, 1, rowers, { organization: 'Town of Oak' });
    expect(await bodiesOf(council, filed('harbour', 'Harbour Board', 0, 4, strangers), stray)).toEqual([
      'Town of Elm | Town Council | 8',
      'Town of Elm | Harbour Board | 4',
      'Town of Oak | Town Council | 1',
    ]);
  });

  it('finds a body by the id that it had without an organization', async () => {
    const harbour = filed('harbour', 'Harbour Board', 0, 4, strangers);
    const [before = ''] = lines(await catalogueOf(...harbour), 'SELECT id FROM bodies');
    const file = await catalogueOf(...council, ...harbour);
    expect(reading(file, (db) => currentBodyId(db, before))).toBe('town-of-elm/harbour-board');
  });
});

const renamed = (folder: string) => [
  filed(folder, 'Beautification Committee', 0, 4, strangers, elm),
  filed(folder, 'Public Art Commission', 12, 6, strangers, elm),
];

describe('a folder', () => {
  it('is one series through a change of name, a missing name and a misread one', async () => {
    const odd = [filed('art', null, 20, 1, []), filed('art', 'Vice-Chair', 21, 1, [])];
    expect(await bodiesOf(council, ...renamed('art'), ...odd)).toEqual([
      'Town of Elm | Public Art Commission | 12',
      'Town of Elm | Town Council | 8',
    ]);
  });

  it.each(['{year}', '{date}', '{year}/{date}'])('for %s says nothing of the body', async (folder) => {
    expect(await bodiesOf(...renamed(folder))).toHaveLength(2);
  });

  it.each([
    ['an agency with the same members', filed('council', 'Housing Authority', 1, 3, board)],
    ['a committee that met once', filed('council', 'Finance Committee', 3, 1, board.slice(0, 3))],
    ['a youth council', filed('council', 'Youth Town Council', 1, 3, readers)],
    ["a members' assembly", filed('council', 'Annual Meeting', 9, 1, board)],
  ])('does not take in %s', async (_, other) => {
    expect(await bodiesOf(council, other)).toContain('Town of Elm | Town Council | 8');
  });

  it('does not take in a file of the body in the next folder', async () => {
    const harbour = [
      filed('harbour', 'Harbour Board', 0, 4, strangers),
      filed('council', 'Harbour Board', 9, 1, strangers),
    ];
    expect(await bodiesOf(council, ...harbour)).toContain('Town of Elm | Harbour Board | 5');
  });

  it('files the public catalogue too, which has no word of its name', async () => {
    const store = await storeOf(
      ...council,
      ...renamed('zyxart').flat(),
      ...filed('zyxport', 'Harbour Board', 0, 3, readers),
    );
    const [catalogue, file] = [path.join(testFolder(), 'full.sqlite'), path.join(testFolder(), 'public.sqlite')];
    await updateCatalogue({ store, file, public: (await localBoundary(store, { catalogue })()).checked });
    const filing = 'SELECT m.id, b.* FROM meetings m JOIN bodies b ON b.id = m.body_id ORDER BY 1';
    expect(lines(file, filing)).toEqual(lines(catalogue, filing));
    expect(lines(file, summary)).toHaveLength(3);
    expect(dumped(file).join()).not.toMatch(/zyx/i);
  });

  it('gives the public no name that only withheld minutes print', async () => {
    const withheld = [
      ...filed('council', 'Town Council', 0, 8, board, { organization: 'Town of Zyxton' }),
      ...filed('art', 'Zyxfund Commission', 0, 6, strangers),
    ].map((record) => ({ ...record, supplied: { restricted: true } }));
    const store = await storeOf(...withheld, ...filed('art', 'Arts Committee', 12, 3, strangers));
    const [catalogue, file] = [path.join(testFolder(), 'full.sqlite'), path.join(testFolder(), 'public.sqlite')];
    await updateCatalogue({ store, file, public: (await localBoundary(store, { catalogue })()).checked });
    expect(lines(catalogue, summary)).toContain('Town of Zyxton | Zyxfund Commission | 9');
    expect(lines(file, summary)).toEqual(['null | Arts Committee | 3']);
    expect(dumped(file).join()).not.toMatch(/zyx/i);
  });
});

const harbour = filed('harbour', 'Parks and Harbour Board', 0, 4, strangers);
const jointIn = (folder: string, body: string, title: string | null = null) =>
  filed(folder, body, 10, 1, [...board, ...strangers], { items: [item(1, 'Weir')] }).map((record) => ({
    ...record,
    meeting: { ...record.meeting, title },
  }));

describe('a joint meeting', () => {
  const bodiesOfJoint = `SELECT b.name FROM meeting_bodies j JOIN bodies b ON b.id = j.body_id
    WHERE meeting IN (SELECT meeting FROM items) ORDER BY position`;
  const [both, reversed] = [
    ['Town Council', 'Parks and Harbour Board'],
    ['Parks and Harbour Board', 'Town Council'],
  ];

  it.each([
    ['council', 'Town Council and Parks and Harbour Board', null, both],
    ['harbour', 'Town Council and Parks and Harbour Board', null, reversed],
    ['', 'Elm Parks and Harbour Board (PHB)/Town Council', null, reversed],
    ['council', 'Joint Council, Water Authority, and Parks and Harbour Board Meeting', null, both],
    ['council', 'Harbour Board', 'Minutes of the Special Joint Town Council and Parks and', both],
    ['council', 'Town Council and Water Authority', null, ['Town Council']],
    ['council', 'Joint Water Authority', null, ['Joint Water Authority']],
    ['council', 'Water Committee, Town Council', null, ['Water Committee, Town Council']],
  ])('in "%s" of the %s', async (folder, body, title, names) => {
    const file = await catalogueOf(...council, ...harbour, ...jointIn(folder, body, title));
    expect(lines(file, bodiesOfJoint)).toEqual(names);
  });

  it('is found in Danish', async () => {
    const danish = { language: 'da', organization: 'Klitby Kommune' };
    const file = await catalogueOf(
      ...filed('', 'Byrådet', 0, 3, board, danish),
      ...filed('', 'Teknik- og Miljøudvalget', 0, 3, strangers, danish),
      ...filed('', 'Fællesmøde mellem Byrådet og Teknik- og Miljøudvalget', 5, 1, board, {
        ...danish,
        items: [item(1, 'Vej')],
      }),
    );
    expect(lines(file, bodiesOfJoint)).toEqual(['Byrådet', 'Teknik- og Miljøudvalget']);
  });

  it('is not a standing committee of two bodies', async () => {
    const name = 'Town Council/School Board';
    expect(await bodiesOf(council, filed('liaison', name, 0, 3, readers))).toContain(`Town of Elm | ${name} | 3`);
  });

  it('is found under each body, and counted once', async () => {
    const file = await catalogueOf(
      ...council,
      ...harbour,
      ...jointIn('council', 'Town Council and Parks and Harbour Board'),
    );
    for (const [body, count] of [
      ['town-of-elm/town-council', 9],
      ['town-of-elm/parks-and-harbour-board', 5],
    ] as const) {
      expect(reading(file, (db) => search(db, 'weir', { body }, 10)).hits).toHaveLength(1);
      expect(reading(file, (db) => listDocumentPage(db, documentsQuery.parse({ body }))).documents).toHaveLength(count);
    }
    expect(lines(file, 'SELECT sum(meetings) FROM body_years')).toEqual(['13']);
    expect(reading(file, (db) => overviewOf(db, false)).bodies).toMatchObject([
      { meetings: 9 },
      { meetings: 4, jointYears: { 2020: 1 } },
    ]);
  });
});

describe('an edit that was stored before folders and joint meetings counted', () => {
  const joint = jointIn('council', 'Town Council and Parks and Harbour Board');
  const reference = (records: MinutesRecord[]) => ({
    id: digestOf(''),
    documents: records.map(({ id }) => documentAnchor(id)),
    spellings: [...new Set(records.map((record) => spellingOf(record.meeting)))],
  });
  const [earlier = [], later = []] = renamed('art');
  const all = [...council, ...harbour, ...joint, ...earlier, ...later];
  const others = [council, later].flatMap((records) => reference(records.slice(0, 1)).documents);
  const confirm = { subject: 'organization', action: 'confirm' } as const;

  it.each<[string, NewEdit, string[]]>([
    [
      'renames a joint meeting',
      { subject: 'body', action: 'rename', targets: [reference(joint)], others, name: 'Liaison' },
      ['Town of Elm | Town Council | 8', 'Town of Elm | Liaison | 1'],
    ],
    [
      'renames the earlier name of a series',
      { subject: 'body', action: 'rename', targets: [reference(earlier)], others, name: 'Gardens' },
      ['Town of Elm | Public Art Commission | 6', 'Town of Elm | Gardens | 4'],
    ],
    [
      'names a joint meeting in the answer about the organization',
      { ...confirm, targets: [reference(all), reference(joint)], names: ['Liaison'] },
      ['Town of Elm | Town Council | 8', 'Town of Elm | Liaison | 1'],
    ],
    [
      'leaves a series out of the organization',
      { ...confirm, targets: [reference(council)], others: reference(harbour).documents, organization: 'Elm' },
      ['null | Parks and Harbour Board | 4'],
    ],
  ])('%s', async (_, edit, expected) => {
    const store = await storeOf(...all);
    await appendEdit(store, edit);
    const { file } = await updated(store, path.join(testFolder(), 'catalogue.sqlite'));
    expect(lines(file, summary)).toEqual(expect.arrayContaining(expected));
  });
});
