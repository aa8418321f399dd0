import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { parseFilter } from '#catalogue/filter.ts';
import { catalogueFileOf } from '#catalogue/location.ts';
import { search } from '#catalogue/search/search.ts';
import { matchesInCatalogue } from '#exports/selection/filter.ts';
import { catalogueOf, reading, testFolder } from './archive.ts';
import { inventedRecord, item, storeOf } from './invented.ts';

describe('search input', () => {
  it.each([
    ['da', 'kloak', ['Kloakering', 'Separatkloakeringen', 'Kloakledning', 'Kloakken'], ['Klokken']],
    ['da', 'kloak', ['Separatkloakering'], []],
    ['da', 'sport', ['Sporten'], ['Transportering', 'Persontransport']],
    ['de', 'Kanal', ['Kanalisation', 'Trennkanalisation'], ['Kanzlei']],
    ['sv', 'asfalt', ['Asfaltering'], []],
    ['en', 'sewer', ['Sewerage'], ['Sewing']],
    ['da', '250000', ['250.000 kr.', 'kr. 250.000,00', '250 000', '250000', '250.000kr'], ['1.250.000', '250']],
    ['en', '250.000', ['$250,000', '250000'], ['250,000,000']],
    ['sv', '250 000', ['250 000 kr', '250.000'], ['1 250 000 kr']],
    ['da', '"250000 i 2024"', ['250 000 i 2024', '250.000 i 2024'], ['250.000 i 2025']],
    ['da', '05.04.123', ['Sag 05.04.123'], ['Sag 05.04.124']],
    ['da', 'skole AND budget', ['Skolens budget'], ['Skole']],
    ['da', 'skole AND NOT budget', ['Skole'], ['Skolens budget']],
    ['da', 'NOT "nyt budget" skole', ['Skolens budget'], ['Skole, nyt budget']],
    ['en', 'email', ['An e-mail', 'E\u2011mails', 'Emails'], ['Mail', 'Plan E: mail']],
    ['en', 'e-mail', ['An e-mail', 'Emails'], ['Mail']],
    ['en', 'hall -wi-fi', ['Hall'], ['Hall wifi', 'Hall Wi-Fi']],
    ['da', 'wifi', ['Wi-Fi-dækning'], []],
    ['en', 'covid19', ['COVID-19'], ['Covid']],
    ['en', '1234', ['1234'], ['12-34', '12.34']],
    ['en', 'RDC', ['The R.D.C.', 'The R. D. C. wrote', "RDC's"], ['R.D.', 'D.C.']],
    ['en', 'R. D. C.', ['The R.D.C.', 'RDC'], ['C. R. D.']],
    ['da', 'feks', ['f.eks.'], []],
    ['en', 'obrien', ["O'Brien"], []],
    ['en', 'well', ['Well'], ["We'll"]],
    ['de', 'Bürger*innen', ['Bürger*innen', 'Bürger:innen', 'BürgerInnen', 'Bürger/-innen'], ['Innen']],
    ['de', 'Bürgerinnen', ['Bürger*innen', 'Bürger_innen', 'Bürgerin'], []],
    ['en', '"solar-powered lamp"', ['A solarpowered lamp', 'A solar-powered lamp'], ['A solar lamp']],
    ['en', 'solar powered', ['A solarpowered lamp'], ['A solarium']],
    ['en', 'dog', ['A dogfriendly park'], ['A dogmatic view']],
    ['en', 'time', ['Parttime clerk'], ['Maritime']],
    ['en', 'field', ['Field'], ['Ann Brookfield']],
    ['en', 'nation', ['Nations'], ['A nomination', 'The destinations']],
    ['en', 'bus', ['Buses', 'Busses'], ['Business', 'Busy']],
    ['en', 'buses', ['Bus'], []],
    ['en', 'child', ['Children'], []],
    ['da', 'cykel', ['Cykler', 'Cyklerne', 'Cyklen'], ['Cyklus']],
    ['da', 'cyklerne', ['Cykel'], []],
    ['da', 'center', ['Centre', 'Centret'], ['Central']],
    ['da', 'museer', ['Museum'], []],
    ['no', 'sykkel', ['Sykler'], []],
    ['sv', 'cyklar', ['Cykel'], []],
    ['de', 'Bus', ['Busse'], []],
    ['nl', 'huis', ['Huizen'], []],
    ['de', 'Dach\u00ADsanie\u200Brung', ['Dachsanierung'], ['Dach']],
    ['en', 'oﬃce', ['Office', 'Oﬃces'], []],
  ])('in %s, %s finds %j and not %j', async (language, typed, wanted, others) => {
    const items = [...wanted, ...others].map((title, index) => item(index + 1, title));
    const file = await catalogueOf(inventedRecord({ name: 'a', language, items }));
    const { hits } = reading(file, (db) => search(db, typed, {}, 10));
    expect(hits.map(({ title }) => title.text).sort()).toEqual(wanted.toSorted());
    for (const { title } of hits) expect(title.highlights).not.toEqual([]);
  });
});

describe('filters', () => {
  const record = inventedRecord({ name: 'a', body: 'Klithede Byråd', date: '2020-02-29', items: [item(1, 'Skole')] });

  it('select the same in search and export', async () => {
    const file = await catalogueOf(record);
    const including = [
      ...['byrådet', 'BYRAAD', 'byrad', 'råd'].map((body) => ({ body })),
      ...['DA', 'da_DK', 'dan', 'Dansk', 'danish'].map((language) => ({ language })),
      ...['2020', '2020-2', '29.2.2020', '2020/02/29'].map((date) => ({ from: date, to: date })),
      { organization: 'klithede' },
    ];
    for (const [filters, total] of [
      [including, 1],
      [[{ from: '2020-03' }, { to: '2019' }, { language: 'NB' }], 0],
    ] as const)
      for (const filter of filters) {
        expect(
          reading(file, (db) => search(db, 'skolen', filter, 1).total),
          JSON.stringify(filter),
        ).toBe(total);
        expect(
          reading(file, (db) => matchesInCatalogue(db, parseFilter(filter)).get(record.id)),
          JSON.stringify(filter),
        ).toBe(total === 1);
      }
  });

  it.each([{ from: '2020-13' }, { to: '3/4/2020' }, { language: 'Elvish' }])('refuse %j', (filter) => {
    expect(() => parseFilter(filter)).toThrow(/is not a (date|language); use/);
  });
});

it('keeps the catalogue of a store without a folder in the cache', async () => {
  const [cache, store] = [testFolder(), await storeOf()];
  vi.stubEnv('XDG_CACHE_HOME', cache);
  const files = [true, false].map((update) => catalogueFileOf(store, null, { update }));
  vi.unstubAllEnvs();
  expect([...new Set(files)].map((file) => path.dirname(file))).toEqual([path.join(cache, 'minutebook')]);
});
