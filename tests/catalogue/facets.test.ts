import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { keywordsOf } from '#catalogue/facets/keywords.ts';
import { mentionsOf } from '#catalogue/facets/mentions.ts';
import { similarItems } from '#catalogue/facets/similar.ts';
import { findItem } from '#catalogue/lookup.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { searchDocument } from '#exports/search/item-document.ts';
import { assumeProtected } from '../protected.ts';
import { catalogueOf, dumped, reading, rowsOf, testFolder } from './archive.ts';
import { inventedRecord, item, person, section, storeOf } from './invented.ts';

const paving = item(1, 'Approval of paving', {
  sections: [
    section(
      'Mr. Tom Reed of Acme Asphalt Inc. will fill potholes on Mill Road in Chicago. Finch found a pothole. Finch moved.',
    ),
  ],
});
const record = inventedRecord({
  name: 'a',
  language: 'en',
  attendance: [person(1, 'Ada Finch')],
  items: [
    paving,
    item(2, 'Library constructor', {
      sections: [section('The City Manager wrote to Elmshire County Council in May.')],
    }),
    item(3, 'Potholes and paving'),
    item(4, 'Paving lawsuit', { public: false, sections: [section('Susan Quill sued over paving potholes.')] }),
  ],
});

describe('facets', () => {
  it('have subject words as keywords, without procedure or participants', () => {
    expect(keywordsOf(record).slice(0, 2)).toEqual([
      ['paving', 'pothole'],
      ['library', 'constructor'],
    ]);
  });

  it('rank a word that all items share last', () => {
    const items = ['Anlæg af cykelsti', 'Anlæg af havn', 'Anlæg af park'].map((title, at) => item(at + 1, title));
    expect(keywordsOf(inventedRecord({ name: 'a', items }))[0]).toEqual(['cykelsti', 'anlæg']);
  });

  it('have mentions in English only', () => {
    expect(record.items.slice(0, 2).map((one) => mentionsOf(one, 'en'))).toEqual([
      { people: ['Tom Reed'], organizations: ['Acme Asphalt Inc'], places: ['Mill Road', 'Chicago'] },
      { people: [], organizations: ['Elmshire County Council'], places: [] },
    ]);
    expect(mentionsOf(paving, 'da')).toEqual({ people: [], organizations: [], places: [] });
  });

  it.each([
    ['people', 'Senator Zabrisk'],
    ['people', 'Rose Zabrisk'],
    ['people', 'Susan Q. Zabrisk'],
    ['organizations', 'Zabrisk Holdings'],
    ['organizations', 'Elmshire Building Team'],
    ['places', 'Zabrisk Road'],
    ['places', 'Los Angeles'],
  ] as const)('have among the %s "%s", whose other words are unknown', (kind, name) => {
    const mentions = mentionsOf(item(1, 'A letter', { sections: [section(`It was from ${name}, who wrote.`)] }), 'en');
    expect(mentions).toEqual({ people: [], organizations: [], places: [], [kind]: [name] });
  });

  it('have a person whose surname is known only by its ending', () => {
    const letter = item(1, 'A letter', { sections: [section('It was from Resident Quorra Zabrenko.')] });
    expect(mentionsOf(letter, 'en').people).toEqual(['Quorra Zabrenko']);
  });

  it('do not offer the approved version as similar to its draft', async () => {
    const file = await catalogueOf(record, { ...record, id: 'b'.repeat(64), approvalStatus: 'approved' });
    expect(reading(file, (db) => similarItems(db, `${record.id}.i1`, 5))).toEqual([]);
  });

  it('in a feed do not depend on the rest of the record', () => {
    const sent = searchDocument(record, paving);
    expect(sent).toMatchObject({ mentionedPeople: ['Tom Reed'], keywords: expect.arrayContaining(['paving']) });
    expect(searchDocument({ ...record, attendance: [], items: [paving] }, paving)).toEqual(sent);
  });

  it('and similar items leave out closed business in the public catalogue', async () => {
    const similar = (file: string) =>
      reading(file, (db) =>
        similarItems(db, findItem(db, 'a.pdf', 'i3'), 5)
          .map(({ title }) => title)
          .sort(),
      );
    const full = await catalogueOf(record);
    expect(similar(full)).toEqual(['Approval of paving', 'Paving lawsuit']);
    expect(rowsOf(full, 'SELECT kind, value FROM item_facets')).toContainEqual({
      kind: 'person',
      value: 'Susan Quill',
    });
    const file = path.join(testFolder(), 'public.sqlite');
    const open = record.items.slice(0, 3);
    const closed = record.items
      .slice(3)
      .map((one) => ({ ...one, evidence: [], sections: one.sections.map((part) => ({ ...part, evidence: [] })) }));
    const store = await assumeProtected(await storeOf({ ...record, items: [...open, ...closed] }));
    await updateCatalogue({ store, file, public: store.checked });
    expect(similar(file)).toEqual(['Approval of paving']);
    expect(dumped(file).join()).not.toMatch(/quill|lawsuit/i);
  });
});
