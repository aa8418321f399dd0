// Search beyond titles and sections: text outside the items, operative text, suggestions, date order and compounds.
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { itemRows } from '#catalogue/browse/item-table.ts';
import { matchingItems } from '#catalogue/browse/matching-items.ts';
import { resultsOf, resultsQuery } from '#catalogue/browse/results.ts';
import { searchResults } from '#catalogue/citations/lists.ts';
import { type SearchOptions, search } from '#catalogue/search/search.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentOf } from '../extractors/typeset.ts';
import { assumeProtected } from '../protected.ts';
import { catalogueOf, dumped, reading, testFolder } from './archive.ts';
import { decision, inventedRecord, inventedVersion, item, keep, on, section, sha256, storeOf } from './invented.ts';

const found = (file: string, query: string, options: SearchOptions = {}) =>
  reading(file, (db) => search(db, query, options, 10));

async function imported(...pages: (readonly string[])[]) {
  const { record, text } = await extractPages(documentOf(...pages), {
    sha256: sha256(pages.join()),
    name: 'a.pdf',
    size: 1,
  });
  const store = await storeOf(record);
  await store.putIfAbsent(keys.text(record.id, inventedVersion), Buffer.from(text));
  return { store, record, text, full: await built(store, false), open: await built(store, true) };
}

async function built(store: Store, isPublic: boolean): Promise<string> {
  const checked = isPublic ? (await assumeProtected(store)).checked : undefined;
  return (await updateCatalogue({ store, file: path.join(testFolder(), 'catalogue.sqlite'), public: checked })).file;
}

const minutes = (opening: readonly string[], third = '3. Ny hjemmeside'): string[] =>
  [
    '!Grundejerforeningen Klitten',
    '!Referat af bestyrelsesmøde den 4. marts 2024',
    ...opening,
    '!1. Godkendelse af dagsorden',
    'Dagsordenen blev godkendt.',
    '!2. Legeplads',
    'Det blev vedtaget at købe en gynge.',
    `!${third}`,
    'Forslaget om Valdemar blev vedtaget.',
  ].flatMap((line) => [line, '']);

describe('text outside the items', () => {
  it('is found with its place, also in public, and is downloaded but not listed', async () => {
    const { full, open, text, record } = await imported(minutes(['Der var gjort plads til flugtveje i salen.']));
    for (const file of [full, open]) {
      const [{ item: id, snippet } = {}, ...more] = reading(file, (db) =>
        resultsOf(db, resultsQuery.parse({ q: 'flugtvej' })),
      ).results;
      expect([id, snippet?.page, more]).toEqual([`${record.id}.text`, 1, []]);
      expect(text.slice(snippet?.start ?? 0, snippet?.end ?? 0)).toBe('flugtveje');
    }
    reading(full, (db) => {
      expect(itemRows(db, matchingItems(db, { q: 'flugtvej' }, -1))).toHaveLength(1);
      expect(matchingItems(db, { q: '' }, -1)).toHaveLength(record.items.length);
    });
  });

  it('has pages in MCP, also where the exact one is unknown', async () => {
    const { full } = await imported(['Kære naboer, vi har fået en ny container.'], ['Den er kun til haveaffald.']);
    const [, result] = reading(full, (db) => [...searchResults(db, { query: 'haveaffald' })]);
    expect(result).toMatchObject({ item: expect.stringMatching(/\.text$/), match: { page: 1, page_end: 2 } });
  });

  it('is all of a document without items, and goes with the document', async () => {
    const { store, record, full } = await imported([
      'Kære naboer, vi har fået en ny container til haveaffald, og den står ved søen.',
    ]);
    expect(record.items).toEqual([]);
    expect(found(full, 'haveaffald').total).toBe(1);
    for (const key of [keys.record(record.id, inventedVersion), keys.original(record.id)]) await store.delete(key);
    await updateCatalogue({ store, file: full });
    expect(dumped(full)).toEqual(dumped(await catalogueOf()));
  });

  it('does not repeat the titles of a printed agenda, or the text of a superseded copy', async () => {
    const agenda = ['Dagsorden:', '1. Godkendelse af dagsorden', '2. Legeplads', '3. Ny hjemmeside'];
    const { store, record, text } = await imported(minutes(['Mødet fandt sted i skuret.', ...agenda]));
    const copy = { ...record, id: sha256('copy') };
    await keep(store, copy);
    await store.putIfAbsent(keys.text(copy.id, inventedVersion), Buffer.from(text));
    const file = await built(store, false);
    expect([
      found(file, 'hjemmeside').total,
      found(file, 'skuret').total,
      found(file, 'skuret', { allVersions: true }).total,
    ]).toEqual([1, 1, 2]);
  });

  it.each([
    [
      'names a closed item in other words',
      minutes(['Vi skal tale om Tusindfryds restance.'], '3. Personsag (lukket punkt)'),
    ],
    ['belongs to a closed document', minutes(['Fortroligt referat', 'Vi skal tale om Tusindfryds restance.'])],
    [
      'has no items, and closes the doors',
      ['Vi talte om hækken. Mødet fortsatte for lukkede døre.', '', 'Vi talte om Tusindfryds restance.'],
    ],
  ])('is neither found nor suggested in public if it %s', async (_, page) => {
    const { full, open } = await imported(page);
    expect([found(full, 'restance').total, found(full, 'restanse').suggestion]).toEqual([1, 'restance']);
    for (const query of ['restance', 'restanse', 'tusindfrid'])
      expect(found(open, query)).toEqual({ hits: [], total: 0 });
    const nearest = (word: string) => JSON.stringify(found(open, `gynge ${word}`)).replaceAll(word, '');
    expect(nearest('restance')).toBe(nearest('zeppelin'));
    expect(dumped(open).join()).not.toMatch(/tusindfryd|restance/i);
  });

  it('has identity numbers masked in public, also where they are repeated without a label', async () => {
    const { full, open } = await imported(
      minutes(['Fuldmagt fra cpr-nr. 3213901234 er modtaget.', 'Kvittering til 321390 1234.']),
    );
    expect(found(full, '3213901234').total).toBe(1);
    expect(found(open, 'fuldmagt').hits[0]?.snippet?.text).toContain('██████████');
    expect(dumped(open).join()).not.toContain('321390');
  });
});

it('finds a decision by its operative text, and shows both', async () => {
  const operative = [{ text: 'at molen forlænges mod nord og syd', evidence: on(2, 40, 74) }];
  const items = [
    item(1, 'Havnen', {
      sections: [section('at molen forlænges')],
      decisions: [decision(1, 'Godkendt.', { operative })],
    }),
  ];
  const file = await catalogueOf(inventedRecord({ name: 'one', items }));
  expect(reading(file, (db) => resultsOf(db, resultsQuery.parse({ q: 'molen' }))).results[0]?.snippet).toMatchObject({
    text: 'Godkendt. → at molen forlænges mod nord og syd',
    fact: '/items/0/decisions/0',
    page: 2,
  });
});

const titled = (language: string, titles: readonly string[], date: string | null = '2024-01-10') =>
  inventedRecord({
    name: `${language} ${date}`,
    language,
    date,
    items: titles.map((title, at) => item(at + 1, title)),
  });

it('suggests the printed spelling of the nearest word, if that has matches', async () => {
  const file = await catalogueOf(titled('da', ['Kontingentet for 2024', 'Børnehave i Sønderbæk', 'Generalforsamling']));
  const suggestions = {
    kontigent: 'kontingentet',
    'bønrehave  Søndrbæk': 'børnehave  Sønderbæk',
    'gennerallforsamling -budget': 'generalforsamling -budget',
    'kontigent børnehave': undefined,
    '"kontigent"': undefined,
    flyveplads: undefined,
    2025: undefined,
  };
  for (const [query, suggestion] of Object.entries(suggestions))
    expect(found(file, query).suggestion, query).toBe(suggestion);
  expect(found(file, 'kontigent', { to: '2020' }).suggestion).toBeUndefined();
});

it('sorts by date, with undated meetings last', async () => {
  const file = await catalogueOf(
    titled('da', ['Kloak'], '2022-01-10'),
    titled('da', ['Kloak'], null),
    titled('da', ['Kloakering'], '2023-01-10'),
    titled('da', ['Kloak'], '2021-01-10'),
  );
  const years = (sort: 'newest' | 'oldest') =>
    found(file, 'kloak', { sort }).hits.map(({ date, byCompound }) => `${date?.slice(0, 4)}${byCompound ? '+' : ''}`);
  expect(years('newest')).toEqual(['2023+', '2022', '2021', 'undefined']);
  expect(years('oldest')).toEqual(['2021', '2022', '2023+', 'undefined']);
});

it('finds German compounds whose other part is no word of the archive', async () => {
  const compounds = {
    Brücke: ['Ottilienbrücke', 'Brückenbau'],
    Weg: ['Radwege'],
    Halle: ['Turnhalle'],
    Kosten: ['Heizkosten'],
    Sport: [],
  };
  const file = await catalogueOf(
    titled('de', [...Object.values(compounds).flat(), 'Schultransport', 'Verkosten', 'Bewegung']),
  );
  for (const [word, titles] of Object.entries(compounds))
    expect(
      found(file, word)
        .hits.map(({ title }) => title.text)
        .sort(),
      word,
    ).toEqual(titles.toSorted());
});
