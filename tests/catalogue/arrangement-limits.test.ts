// What the arrangement of a delivery must not override: versions, earlier answers and masks.
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { spellingOf } from '#catalogue/links/edits/filing.ts';
import { appendEdit, digestOf, documentAnchor } from '#catalogue/links/edits/repository.ts';
import { localBoundary } from '#catalogue/protection/local.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, dumped, testFolder, updated } from './archive.ts';
import { board, lines, strangers } from './club.ts';
import { filed, readers, rowers } from './folders.ts';
import { item, type Said, section, storeOf } from './invented.ts';

const elm = { organization: 'Town of Elm' };
const council = filed('council', 'Town Council', 0, 8, board, elm);

const reference = (records: MinutesRecord[]) => ({
  id: digestOf(''),
  documents: records.map(({ id }) => documentAnchor(id)),
  spellings: [...new Set(records.map((record) => spellingOf(record.meeting)))],
});

describe('two copies of one meeting in different folders', () => {
  const complaint =
    'The board heard a complaint about the mooring fees at the north quay and agreed to write to the owner before the season opens with an offer of another berth near the slipway';
  const dredging =
    'The contractor will start dredging the inner basin after the regatta and the harbour master will move the boats to the outer pontoon';
  const copy = (folder: string, body: string | null, listed: string[], more: Partial<Said> = elm, text = complaint) =>
    filed(folder, body, 30, 1, listed, {
      ...more,
      date: '2020-09-20',
      items: [
        item(1, 'Mooring complaint', { sections: [section(text)] }),
        item(2, 'Dredging of the basin', { sections: [section(dredging)] }),
      ],
    });
  const town = [council, filed('harbour', 'Harbour Board', 0, 6, strangers, elm)];
  const original = copy('harbour', 'Harbour Board', strangers);
  const revised = complaint.replace(
    /to write.*opens/u,
    'that the clerk should first look into the old lease and call her',
  );
  const collection = [
    filed('a', 'Board', 0, 6, board),
    filed('b', 'Regatta Committee', 0, 6, rowers, { organization: 'Oak Rowing Club' }),
    filed('c', 'Town Council', 0, 6, readers, elm),
  ];

  it.each([
    ['one names no body', [...town, original, copy('council', null, strangers.slice(1))]],
    ['a draft names no body', [...town, original, copy('council', null, strangers, elm, revised)]],
    ['neither names a body', [...town, copy('council', 'Special Meeting', []), copy('harbour', 'Special Meeting', [])]],
    ['only one is read as joint', [...town, original, copy('council', 'Town Council and Harbour Board', board)]],
    [
      "one lies with another organization's",
      [...collection, copy('a', 'Board', board, {}), copy('b', 'Board', board, {})],
    ],
  ])('are versions if %s', async (_, records) => {
    const file = await catalogueOf(...records.flat());
    expect(lines(file, 'SELECT count(*) FROM meetings WHERE superseded_by NOT NULL')).toEqual(['1']);
  });

  it.each([
    ['Town Council', readers],
    ['Town Council', []],
    [null, readers],
  ])("are versions if the one with another organization's names only %s and %j", async (body, listed) => {
    const copies = [...copy('c', 'Town Council', listed), ...copy('b', body, listed, {})];
    const file = await catalogueOf(...collection.flat(), ...copies);
    expect(lines(file, 'SELECT count(*) FROM meetings WHERE superseded_by NOT NULL')).toEqual(['1']);
  });
});

describe('an answer of format 3 about one of two organizations', () => {
  const library = filed('library', 'Elm Free Library Board', 0, 4, readers, { organization: 'Elm Free Library' });
  const harbour = filed('harbour', 'Harbour Board', 0, 4, strangers);

  it.each([
    ['a library', library, council, 'Town of Elm'],
    ['a series without a name', harbour, council, 'Town of Elm'],
    ['a town', council, library, 'Elm Free Library'],
  ])('names only %s', async (_, own, other, name) => {
    const store = await storeOf(...own, ...other);
    const targets = [reference(own)];
    await appendEdit(store, { subject: 'organization', action: 'confirm', targets, others: [], organization: 'Given' });
    const { file } = await updated(store, path.join(testFolder(), 'catalogue.sqlite'));
    expect(lines(file, 'SELECT organization FROM bodies').sort()).toEqual(['Given', name].sort());
  });
});

it('does not give the confirmed name of unnamed minutes to a later series that prints another', async () => {
  const harbour = filed('harbour', 'Harbour Board', 0, 4, strangers);
  const store = await storeOf(...harbour, ...council);
  const answer = { targets: [reference(harbour)], others: [], organization: 'Port Trust', identity: digestOf('port') };
  await appendEdit(store, { subject: 'organization', action: 'confirm', ...answer });
  const { file } = await updated(store, path.join(testFolder(), 'catalogue.sqlite'));
  expect(lines(file, 'SELECT organization FROM bodies ORDER BY 1')).toEqual(['Port Trust', 'Town of Elm']);
});

it('keeps a district apart from the town that it is named after', async () => {
  const schools = filed('schools', 'School Board', 0, 5, strangers, { organization: 'Elm Unified School District' });
  const file = await catalogueOf(...council, ...schools);
  expect(lines(file, 'SELECT organization FROM bodies ORDER BY 1')).toEqual([
    'Elm Unified School District',
    'Town of Elm',
  ]);
});

it('keeps a withheld name out of the public id of a body whose organization has no name', async () => {
  const [main, part] = [filed('', 'Board', 0, 6, board), filed('', 'Board of Directors', 6, 2, board)];
  const store = await storeOf(...main, ...part);
  const targets = [reference([...main, ...part]), reference(part)];
  await appendEdit(store, { subject: 'body', action: 'split', targets, name: 'Zyxby, CPR 010180-1234' });
  const [catalogue, file] = [path.join(testFolder(), 'full.sqlite'), path.join(testFolder(), 'public.sqlite')];
  await updateCatalogue({ store, file, public: (await localBoundary(store, { catalogue })()).checked });
  expect(lines(catalogue, 'SELECT id FROM bodies').join()).toMatch(/zyxby/);
  expect(lines(file, 'SELECT name FROM bodies ORDER BY 1')).toEqual(['Board', 'Board of Directors']);
  expect(dumped(file).join()).not.toMatch(/zyxby/i);
});
