import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { documentsQuery, listDocumentPage } from '#catalogue/browse/documents.ts';
import { meetingOf } from '#catalogue/browse/meeting.ts';
import { isNamedDraft } from '#catalogue/links/papers/names.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, dumped, reading, rowsOf, testFolder, updated } from './archive.ts';
import { decision, inventedRecord, item, keep, person, type Said, section, storeOf } from './invented.ts';

const prose = (seed: string, length = 40) => Array.from({ length }, (_, at) => `${seed}x${at}`).join(' ');
const titles = { 2: 'Kloakering', 9: 'Skolebus', 10: 'Havnen' };
const numbers = [2, 9, 10] as const;

const decided = (at: number, number: keyof typeof titles, more: Partial<Item> = {}) =>
  item(at, titles[number], {
    number: String(number),
    sections: [section(prose(titles[number]))],
    decisions: [decision(at, 'Godkendt.')],
    ...more,
  });
const extract = (number: keyof typeof titles, more: Partial<Item> = {}, said: Partial<Said> = {}) =>
  inventedRecord({ name: `extract-${number}`, items: [decided(1, number, more)], ...said });
const minutesOf = (items: Item[]) => inventedRecord({ name: 'minutes', items, attendance: [person(1, 'Anna Holm')] });
const minutes = minutesOf(numbers.map((number, at) => decided(at + 1, number)));
const extracts = numbers.map((number) => extract(number));

const meetingsIn = (file: string) => rowsOf(file, 'SELECT parts, items, decisions FROM held_meetings');
const documentsIn = (file: string) =>
  rowsOf(
    file,
    `SELECT concat_ws(' ', name, part, (SELECT title FROM items WHERE id = extract_of)) AS line FROM meeting_documents
      ORDER BY part NULLS LAST, name`,
  ).map(({ line }) => line);

describe('the extracts of one body and day', () => {
  it('are one meeting, in the order of their numbers', async () => {
    const file = await catalogueOf(...extracts);
    expect(meetingsIn(file)).toEqual([{ parts: 3, items: 3, decisions: 3 }]);
    expect(documentsIn(file)).toEqual(['extract-2.pdf 1', 'extract-9.pdf 2', 'extract-10.pdf 3']);
    const outline = reading(file, (db) => meetingOf(db, { id: extract(10).id }));
    expect(outline).toMatchObject({ id: extract(2).id, items: numbers.map((number) => ({ title: titles[number] })) });
  });

  it('stay one meeting if each prints a number of its own in its heading', async () => {
    const numbered = extracts.map((each, at) => ({ ...each, meeting: { ...each.meeting, number: String(at) } }));
    expect(meetingsIn(await catalogueOf(...numbered))).toHaveLength(1);
  });

  it('do not include a special meeting with one item, nor the extract of another body', async () => {
    const at = (record: MinutesRecord, startTime: string) => ({ ...record, meeting: { ...record.meeting, startTime } });
    const special = inventedRecord({ name: 'special', items: [item(1, 'Budget', { number: '18-662' })] });
    const file = await catalogueOf(
      at(minutes, '19:00'),
      at(special, '17:00'),
      extract(9, {}, { body: 'Teknisk Udvalg' }),
    );
    expect(meetingsIn(file)).toHaveLength(3);
  });

  it('have one row in the list, unless it is filtered by file', async () => {
    const list = (query: object) => (db: Parameters<typeof listDocumentPage>[0]) =>
      listDocumentPage(db, documentsQuery.parse(query)).documents;
    const file = await catalogueOf(...extracts);
    expect(reading(file, list({}))).toHaveLength(3);
    expect(reading(file, list({ extracts: 'nested', q: 'extract-9' }))).toHaveLength(1);
    expect(reading(file, list({ extracts: 'nested' }))).toMatchObject([
      { meeting: { items: 3, extracts: extracts.map(({ id }) => ({ id })) } },
    ]);
  });
});

describe('extracts beside the whole minutes', () => {
  it('count once, and belong to their items', async () => {
    const file = await catalogueOf(minutes, ...extracts);
    expect(meetingsIn(file)).toEqual([{ parts: 1, items: 3, decisions: 3 }]);
    expect(documentsIn(file)).toEqual([
      'minutes.pdf 1',
      'extract-10.pdf Havnen',
      'extract-2.pdf Kloakering',
      'extract-9.pdf Skolebus',
    ]);
  });

  it.each<[string, Partial<Item>]>([
    ['more text', { sections: [section(prose('Skolebus', 400))] }],
    ['a misread title', { title: 'Bilag' }],
    ['another numbering', { number: '§ 114' }],
    ['no number', { number: null }],
  ])('count once with %s', async (_, more) => {
    const file = await catalogueOf(minutes, extract(9, more));
    expect(documentsIn(file)).toEqual(['minutes.pdf 1', 'extract-9.pdf Skolebus']);
  });

  it('count if the minutes only name the item', async () => {
    const open = minutesOf([decided(1, 2), decided(2, 9, { sections: [], decisions: [] })]);
    const file = await catalogueOf(open, extract(9), extract(10));
    expect(meetingsIn(file)).toEqual([{ parts: 3, items: 4, decisions: 3 }]);
    expect(documentsIn(file)).toEqual(['minutes.pdf 1', 'extract-9.pdf 2 Skolebus', 'extract-10.pdf 3']);
  });

  it('belong to a closed item of which the minutes give only the number', async () => {
    const closed = decided(2, 9, { title: 'Lukket punkt', public: false, sections: [], decisions: [] });
    const file = await catalogueOf(minutesOf([decided(1, 2), closed]), extract(9));
    expect(documentsIn(file)).toEqual(['minutes.pdf 1', 'extract-9.pdf 2 Lukket punkt']);
  });

  it('are linked after each update as in a rebuild', async () => {
    const [store, folder] = [await storeOf(), testFolder()];
    const grown = path.join(folder, 'grown.sqlite');
    const shorter = minutesOf([decided(1, 9), decided(2, 10)]);
    for (const [step, record] of [extract(10), extract(9), minutes, extract(2), shorter].entries()) {
      await keep(store, record, `0.1.${step}-00000000-00000000`);
      await updated(store, grown);
      expect(dumped(grown)).toEqual(dumped((await updated(store, path.join(folder, `${step}.sqlite`))).file));
    }
    expect(meetingsIn(grown)).toEqual([{ parts: 2, items: 3, decisions: 3 }]);
  });
});

describe('a draft', () => {
  it.each([
    'Referatudkast.pdf',
    'mødereferatudkast2.docx',
    'conceptnotulen.pdf',
    'Pöytäkirjaluonnos.pdf',
    'Vorläufiges Protokoll.pdf',
    'Drafts/March.pdf',
    'DRAFTminutes.pdf',
    'PCDraft0312.pdf',
    'minutes not approved.pdf',
  ])('is named %s', (name) => expect(isNamedDraft(name)).toBe(true));

  it.each([
    'Minutes approved (overdraft).pdf',
    'Drafting committee.pdf',
    'Draftsmen/March.pdf',
    'Conceptual plan.pdf',
    'Referat lokalplanudkast.pdf',
  ])('is not named %s', (name) => expect(isNamedDraft(name)).toBe(false));
});
