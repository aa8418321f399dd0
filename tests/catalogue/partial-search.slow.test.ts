// The nearest results: items that have only some of the words of a search.
import { describe, expect, it } from 'vitest';
import { facetsOf } from '#catalogue/browse/facets.ts';
import { itemsQuery, matchingItems } from '#catalogue/browse/matching-items.ts';
import { resultsOf, resultsQuery } from '#catalogue/browse/results.ts';
import { hitsOf } from '#catalogue/news/timeline.ts';
import { searchLimits } from '#catalogue/search/limits.ts';
import { markedByCapitals, soughtWords } from '#catalogue/search/partial-rules.ts';
import { parseQuery } from '#catalogue/search/query-syntax.ts';
import { type SearchOptions, search, strictSearch } from '#catalogue/search/search.ts';
import { catalogueOf, reading } from './archive.ts';
import { inventedRecord, item, section } from './invented.ts';

const record = (language: string, titles: readonly string[], date = '2024-03-04') =>
  inventedRecord({ name: language + date, language, date, items: titles.map((title, at) => item(at + 1, title)) });

/** The title of each partial match, followed by the words that it lacks. */
const nearest = (file: string, query: string, options: SearchOptions = {}, limit = 10) =>
  reading(file, (db) => search(db, query, options, limit)).partial?.map(({ title, missing }) => [
    title.text,
    ...missing,
  ]);

const village = () =>
  catalogueOf(
    record('en', ['Pond fence', 'Pond dredging', 'Fence repairs', 'Fence paint', 'School fence', 'The council']),
    record('en', ['War memorial', 'Memorial bench', 'Clerk salary'], '2020-05-04'),
  );

describe('a question', () => {
  it.each([
    ['en', "Why didn't they repair the clerk's roof?", 'Clerk: roof', 'Why they did it', ['repair']],
    ['da', 'Hvornår blev der besluttet noget om skolens tag?', 'Tag på skolen', 'Hvornår der blev noget', []],
    ['de', 'Wann wurde über das Dach der Schule entschieden?', 'Schule: Dach', 'Wann das wurde', []],
    ['fr', "Qu'a-t-on décidé pour l’école, et combien coûte le toit ?", 'École : toit', 'Combien et pour', ['coûte']],
    ['es', '¿Cuándo se decidió el tejado de la escuela?', 'Escuela: tejado', 'Cuándo se decidió', []],
    ['pt', 'Quanto custou o telhado da escola, e porquê?', 'Escola: telhado', 'Quanto e o da', ['custou']],
    ['nl', 'Wanneer is er besloten over het dak van de school?', 'School: dak', 'Wanneer is het', []],
    ['sv', 'När beslutades det om skolans tak, och varför?', 'Skolans tak', 'När och varför', []],
    ['no', 'Hva ble vedtatt om taket på skolen?', 'Skolen: taket', 'Hva ble det', []],
    ['fi', 'Milloin päätettiin koulun katosta?', 'Koulun katosta', 'Milloin se on', []],
  ])('in %s finds its subject: %s', async (language, question, subject, other, missing) => {
    const file = await catalogueOf(record(language, [other, subject]));
    expect(nearest(file, question)).toEqual([[subject, ...missing]]);
  });

  it.each([
    ['When was the school pond fence repaired?', [1, 2]],
    ['Who will pay for dredging the pond at the mill?', [3]],
    ['Who will pay for the new skate park fence?', []],
  ])('keeps only its good hits when it is followed: %s', async (q, numbers) => {
    const good = ['School pond fence', 'Repairs to the school pond', 'Pond dredging'];
    const minutes = record('en', [
      ...good,
      'Pond life',
      'Fence repairs',
      'Fence paint',
      'School meals',
      'Road repairs',
    ]);
    const hits = reading(await catalogueOf(minutes), (db) => hitsOf(db, itemsQuery.parse({ q })));
    expect(hits).toEqual(numbers.map((number) => `${minutes.id}.i${number}`));
  });

  it('loses the stop words of its own language, but not those of others', async () => {
    const file = await village();
    expect(nearest(file, 'Hvad skete der med pond dredging?')?.[0]).toEqual(['Pond dredging']);
    expect(nearest(file, 'war graves')).toEqual([['War memorial', 'graves']]);
  });

  it.each([
    ['bench plan B', ['plan', 'B']],
    ['IT bench', ['IT']],
    ['A bench that I saw', ['saw']],
    ['WHERE IS A BENCH', []],
    ['May bench', ['May']],
    ['May Bench', ['May']],
    ['MAY BENCH', ['MAY']],
    ["Will's bench", ['Will']],
    ['Where is the May Bench?', ['May']],
    ['Did Will carve the bench?', ['Will', 'carve']],
    ['Will the bench be oiled', ['oiled']],
    ['May benches be oiled?', ['oiled']],
    ['Who oiled benches', ['oiled']],
    ['Is There A Bench That I Can Oil?', ['Oil']],
    ['When Was the Bench of the Hall Oiled?', ['Hall', 'Oiled']],
    ['Bench And Table', ['Table']],
    ['WHERE IS THE 2nd BENCH', ['2nd']],
    ['I oiled the bench. A leg broke. Can I see it?', ['oiled', 'leg', 'broke', 'see']],
    ['BENCH PLAN B', ['PLAN', 'B']],
    ['B bench', ['B']],
    ['bench phase I', ['phase', 'I']],
    ['bench from A&E or the U.S.', ['A&E', 'U.S']],
  ])('keeps the names, abbreviations and labels in capitals of "%s"', async (query, missing) => {
    expect(nearest(await village(), query)).toEqual([['Memorial bench', ...missing]]);
  });

  it.each([
    ['de', 'Wann wurde der Weg am Teich saniert?', 'Teich', ['Weg', 'saniert']],
    ['de', 'Was haben Sie am Teich saniert?', 'Teich', ['saniert']],
    ['de', 'WAS IST MIT DER STRAßE AM TEICH', 'Teich', ['STRAßE']],
    ['da', 'Hvad byggede I ved skolen?', 'Skolen', ['byggede']],
    ['da', 'I skolen', 'Skolen', []],
    ['da', 'Kloak I Skolen', 'Skolen', ['Kloak']],
    ['da', 'Hans skole', 'Skolen', ['Hans']],
    ['es', 'Plaza Mayor', 'Plaza', ['Mayor']],
    ['fi', 'Milloin koulu rakennettiin', 'Koulu', ['rakennettiin']],
  ])('reads the capitals in %s: %s', async (language, query, title, missing) => {
    expect(nearest(await catalogueOf(record(language, [title])), query)).toEqual([[title, ...missing]]);
  });

  it('ranks by a stop word in capitals, which is no result by itself', async () => {
    const file = await catalogueOf(record('en', ['Autumn fair', 'May fair', 'It may rain', 'The council']));
    expect(nearest(file, 'May fair parking')).toEqual([
      ['May fair', 'parking'],
      ['Autumn fair', 'May', 'parking'],
    ]);
    expect(nearest(file, 'IT zeppelin')).toBeUndefined();
    expect(nearest(file, 'The motion')).toBeUndefined();
    expect(nearest(file, 'What about May?')?.flat().sort()).toEqual(['It may rain', 'May fair']);
  });

  it('is shortened only to what can be parsed again', () => {
    const typedIn = (query: string) => {
      try {
        return parseQuery(query).typed;
      } catch {
        return [];
      }
    };
    const pieces = ['', ...'l OR Will s pond ab 1 ½ - * . \u0301'.split(' '), "'"];
    const pairs = pieces.flatMap((one) => pieces.map((other) => one + other));
    const lists = { en: { ignored: ['will', 'or'], questions: [], common: [] } };
    const shortened = pairs
      .flatMap((one) => pairs.map((other) => typedIn(`${one}'${other}`)))
      .flatMap((typed) => soughtWords(typed, 'en', lists, String, markedByCapitals))
      .filter(({ isShortened }) => isShortened);
    const texts = [...new Set(shortened.map(({ text }) => text.toLowerCase()))];
    expect(texts.length).toBeGreaterThan(50);
    expect(texts.filter((text) => typedIn(text).length === 0)).toEqual([]);
  });

  it('may end in an apostrophe and a star', async () => {
    expect(nearest(await village(), "bench Will'*")).toEqual([['Memorial bench', "Will'*"]]);
  });

  it('does not take a hyphen after an apostrophe for an exclusion', async () => {
    expect(nearest(await village(), "bench will-o'-the-wisp")).toEqual([['Memorial bench', 'the-wisp']]);
  });

  it.each(['What was it?', 'zeppelin hangar', 'zeppelin', 'What about the council zeppelin?', "l'OR d'AND"])(
    'has no nearest results without a subject that an item has: %s',
    async (query) => expect(nearest(await village(), query)).toBeUndefined(),
  );
});

describe('the nearest results', () => {
  it('follow the hits, with rare words first, and change nothing else', async () => {
    const file = await village();
    expect(nearest(file, 'pond fence', {}, 3)).toEqual([
      ['Pond dredging', 'fence'],
      [expect.stringMatching(/fence/i), 'pond'],
    ]);
    reading(file, (db) => {
      const { partial, ...found } = search(db, 'pond fence', {}, 10);
      expect(found).toEqual(strictSearch(db, 'pond fence', {}, 10));
      expect([found.total, partial?.length, matchingItems(db, { q: 'pond fence' }, -1).length]).toEqual([1, 4, 1]);
      expect(Object.keys(partial?.[0] ?? {})).toEqual([...Object.keys(found.hits[0] ?? {}), 'missing']);
      expect(search(db, 'pond dredgign', {}, 10)).toMatchObject({ suggestion: 'pond dredging', partial: [{}, {}] });
    });
  });

  it('keep phrases, exclusions and filters', async () => {
    const file = await village();
    expect(nearest(file, '"fence paint" pond')).toEqual([['Fence paint', 'pond']]);
    expect(nearest(file, '"paint fence" pond')).toBeUndefined();
    expect(nearest(file, 'pond zeppelin -fences')).toEqual([['Pond dredging', 'zeppelin']]);
    expect(nearest(file, 'pond bench', { to: '2020' })).toEqual([['Memorial bench', 'pond']]);
    expect(nearest(file, 'pond bench', { language: 'da' })).toBeUndefined();
  });

  it('name alternatives, prefixes and numbers as typed, and each word once', async () => {
    expect(nearest(await village(), 'bench, lake OR river zepp* £4,500 (Oak) oak')).toEqual([
      ['Memorial bench', 'lake OR river', 'zepp*', '4,500', 'Oak'],
    ]);
  });

  it('are left out when enough items have all the words', async () => {
    const file = await catalogueOf(record('en', ['Pond', ...Array(searchLimits.fewHits).fill('Pond fence')]));
    expect(nearest(file, 'pond fence', {}, 50)).toBeUndefined();
  });

  it('prefer titles among very many equal matches', async () => {
    const texts = Array.from({ length: searchLimits.partialRanked + 1 }, (_, at) =>
      item(at + 1, 'Grounds', { sections: [section('The pond is low.')] }),
    );
    const file = await catalogueOf(inventedRecord({ name: 'a', language: 'en', items: [...texts, item(999, 'Pond')] }));
    expect(nearest(file, 'pond zeppelin', {}, 1)).toEqual([['Pond', 'zeppelin']]);
  });

  it('give the values of the filters if no item has all the words, apart from the counts', async () => {
    reading(await village(), (db) => {
      const years = (query: object) =>
        facetsOf(db, { q: 'pond bench', ...query }).partial?.year.map(({ value }) => value);
      expect(facetsOf(db, { q: 'pond bench' })).toMatchObject({ total: 0, body: [], year: [] });
      expect([years({}), years({ year: '2020' })]).toEqual([['2024', '2020'], ['2020']]);
      expect([years({ q: 'pond fence' }), years({ q: 'zeppelin hangar' })]).toEqual([undefined, undefined]);
    });
  });

  it('fill the last page of the HTTP API', async () => {
    const file = await catalogueOf(record('en', ['Pond', 'Fence', ...Array(3).fill('Pond fence')]));
    const page = (cursor: number) =>
      reading(file, (db) => resultsOf(db, resultsQuery.parse({ q: 'pond fence', limit: 2, cursor })));
    expect([page(0).partial, page(0).next, page(4).partial]).toEqual([undefined, '2', undefined]);
    expect(page(2)).toMatchObject({ results: [{}], next: null, partial: [{ missing: [expect.any(String)] }] });
  });
});
