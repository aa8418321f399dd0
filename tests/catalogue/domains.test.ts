// Organizations that are clearly apart are filed apart, so that a new meeting touches only its own.
import path from 'node:path';
import { expect, it } from 'vitest';
import { domainsOf } from '#catalogue/links/bodies/domains.ts';
import { readSignatures } from '#catalogue/links/signature.ts';
import { catalogueOf, dumped, reading, rowsOf, testFolder, updated } from './archive.ts';
import { inventedRecord, keep, person, storeOf } from './invented.ts';

function meeting(number: number, organization: string | null, folder: string, town = folder.split('/')[0]) {
  const record = inventedRecord({
    name: `${folder} ${number}`,
    language: 'en',
    organization,
    body: 'Council',
    date: new Date(Date.UTC(2010, number, 5)).toISOString().slice(0, 10),
    attendance: ['Ada', 'Bert', 'Cora', 'Dean'].map((given, at) => person(at + 1, `${given} ${town}${given}`)),
  });
  return { ...record, file: { ...record.file, path: `${folder}/${number}.pdf` } };
}

const series = (organization: string, folder: string, first = 0, town?: string) =>
  Array.from({ length: 24 }, (_, at) => meeting(first + at, organization, folder, town));

const [elm, oakridge] = [series('Town of Elm', 'Elm/Council'), series('Town of Oakridge', 'Oakridge/Council')];

it.each([
  ['two towns in their folders', [], [24, 24]],
  ['a nameless file in the folder of one', [meeting(30, null, 'Elm/Other')], [24, 25]],
  ['a nameless file beside both', [meeting(30, null, 'Other')], [49]],
  ['the name of one in the folder of the other', [meeting(30, 'Town of Elm', 'Oakridge/Council')], [49]],
  ['another name with the members of one', series('Rowing Club of Ashby', 'Ashby', 0, 'Elm'), [24, 48]],
  ['a nameless copy in the folder of the other', [meeting(3, null, 'Oakridge/Copies', 'Elm')], [49]],
  ['a later series, which may be either under a new name', series('Town of Ashby', 'Ashby', 40), [72]],
])('divides %s', async (_, more, sizes) => {
  const file = await catalogueOf(...elm, ...oakridge, ...more);
  const domains = reading(file, (db) => domainsOf(readSignatures(db)));
  expect(domains.map(({ length }) => length).sort()).toEqual(sizes);
});

it('gives what a rebuild gives while domains grow and join', async () => {
  const [store, file] = [await storeOf(...elm, ...oakridge), path.join(testFolder(), 'grown.sqlite')];
  await updated(store, file);
  const added = [meeting(30, 'Town of Elm', 'Elm/Council'), meeting(31, null, 'Oakridge/Council')];
  for (const record of [...added, meeting(32, null, 'Other', 'Elm')]) {
    await keep(store, record);
    await updated(store, file);
    expect(dumped(file)).toEqual(dumped((await updated(store, `${file}.fresh`, { rebuild: true })).file));
  }
  expect(rowsOf(file, 'SELECT scope, count(*) AS count FROM meetings GROUP BY 1')).toEqual([
    { scope: 'town-of-elm', count: 26 },
    { scope: 'town-of-oakridge', count: 25 },
  ]);
});
