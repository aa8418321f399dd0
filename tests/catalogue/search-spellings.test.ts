import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { search } from '#catalogue/search/search.ts';
import { reading, updated } from './archive.ts';
import { inventedRecord, item, storeOf } from './invented.ts';

const pairs = {
  da: [
    ['Beskjæftigelse', 'Beskæftigelse'],
    ['Fattighuus', 'Fattighus'],
    ['Veien', 'Vejen'],
    ['Skolecommission', 'Skolekommission'],
    ['Kjøbmandsregning', 'Købmandsregning'],
  ],
  de: [
    ['Gemeinderath', 'Gemeinderat'],
    ['Concession', 'Konzession'],
  ],
  sv: [['hvarjehanda', 'varjehanda']],
  nl: [['vryheid', 'vrijheid']],
};
const others = ['Te', 'Tee'];
const folder = mkdtempSync(path.join(os.tmpdir(), 'minutebook-'));
const file = path.join(folder, 'catalogue.sqlite');

beforeAll(async () => {
  const records = Object.entries(pairs).map(([language, words]) =>
    inventedRecord({
      name: language,
      language,
      items: [...words.flat(), ...others].map((text, at) => item(at + 1, text)),
    }),
  );
  await updated(await storeOf(...records), file);
  return () => rmSync(folder, { recursive: true });
});

const titlesFor = (query: string, language?: string) =>
  reading(file, (db) => search(db, query, language ? { language } : {}, 50).hits.map(({ title }) => title.text)).sort();

it.each(Object.values(pairs).flat())('%s and %s find each other', (old, modern) => {
  for (const word of [old, modern]) expect(titlesFor(word)).toEqual([old, modern].sort());
});

it('finds an inflected form in the other spelling, and keeps short words apart', () => {
  expect(titlesFor('beskæftigelsen')).toEqual(['Beskjæftigelse', 'Beskæftigelse']);
  expect(titlesFor('te', 'da')).toEqual(['Te']);
});
