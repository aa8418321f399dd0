// Passages hold all the public text of a document, in bounded pieces that know their place.
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { passageSpans } from '#exports/passages/cuts.ts';
import { passageDocuments } from '#exports/passages/passage-document.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { chanceOf } from '#fixtures/chance.ts';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicDocumentOf } from '#pipeline/public/document.ts';
import { publicView } from '#pipeline/public/view.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { correctionVersion, type Edit } from '#schemas/edits/correction.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import { minutesRecord } from '#schemas/record.ts';
import { documentOf } from '../extractors/typeset.ts';
import { type Exported, exported, removeFolders } from './exporting.ts';
import { idOf, inventedRecord, item, keep, storeOf, version } from './invented.ts';

afterAll(removeFolders);

const linesOf = ({ text }: Exported, name = 'passages.ndjson') =>
  Array.from(text(name).matchAll(/.+/g), ([line]) => JSON.parse(line));
const wordsOf = (text: string): string[] => text.match(/[\p{L}\p{N}]+/gu) ?? [];
const invented = (text: string): string[] => text.match(/\bmar[a-z]{8}\b/g) ?? [];
const linesPerPage = 56;
/** Words that nobody could pronounce make a page garbled, and a mask then withholds it. */
const syllables = ['la', 'ne', 'ti', 'ro', 'sa', 'de', 'li', 'ta', 're', 'na'];

/** Each invented word occurs once. A name is masked in two of three documents, and an item closed in one of three. */
async function randomMinutes(seed: number) {
  const chance = chanceOf(seed);
  let count = 0;
  const word = () => `mar${String(1000 + count++).replaceAll(/\d/g, (digit) => syllables[Number(digit)] ?? '')}`;
  const many = <Value>(min: number, max: number, make: () => Value) =>
    Array.from({ length: chance.int(min, max) }, make);
  const sentence = () => `The ${many(2, 6, word).join(' and the ')} were discussed.`;
  const paragraph = (start = '') => [
    ...(`${start}${many(1, 22, sentence).join(' ')}`.match(/\S.{0,79}(?= |$)/g) ?? []),
    '',
  ];
  const items = ['Footpaths', 'Village pond', 'Notice board', 'Allotments'].map((title, index) => [
    ...[`!${index + 1}. ${title} ${word()}`, '', `Case number: 24/${101 + index}`, ''],
    ...paragraph(index === 0 ? 'A letter had come from Dexter Oakes. ' : ''),
    ...many(0, 2, () => [`!${chance.int(0, 1) ? 'Background' : 'Recommendation'}`, '', ...paragraph()]).flat(),
    ...[`Resolved that the ${word()} be repaired.`, ''],
  ]);
  const lines = [
    ...['Minutes of the Hollowbrook Parish Council', '', 'Date: 12 March 2024', ''],
    ...['Present: Alma Quill (Chair), Bruno Marlow, Cora Tennant', '', ...paragraph('Dexter Oakes was welcomed. ')],
    ...items.flat(),
    ...['The meeting closed at 9.15 pm.', '', '!Appendix A', '', ...paragraph()],
  ];
  const pages = [...Map.groupBy(lines, (_, index) => Math.floor(index / linesPerPage)).values()];
  const document = documentOf(...pages);
  const layout = layOut(document);
  const extract = async (inputs: DocumentInput[] = []) =>
    minutesRecord.parse((await extractPages(document, undefined, undefined, undefined, inputs)).record);
  const original = await extract();
  const closed = seed % 3 === 2 ? chance.int(1, 3) : null;
  const fact = original.items.find(({ number }) => closed !== null && number === `${closed + 1}`)?.id;
  const edits: Edit[] = [
    { op: 'mask', selection: { quote: 'Dexter Oakes' }, everywhere: true },
    ...(closed ? [{ op: 'close', fact: fact ?? '' } as const] : []),
  ];
  const inputs = edits.map((edit, index): DocumentInput => {
    const changes = anchorEdits({ record: original, layout }, [edit], null);
    const data = { formatVersion: correctionVersion, author: 'Zelda', time: '2024-04-01T10:00:00Z', changes };
    return { number: index + 1, kind: 'correction', at: null, data };
  });
  const record = seed % 3 === 0 ? original : await extract(inputs);
  const masked = seed % 3 === 0 ? [] : ['Dexter', 'Oakes'];
  const hidden = [...masked, ...(closed ? invented(items[closed]?.join(' ') ?? '') : [])];
  return { record, layout, document, hidden, hasClosed: closed !== null };
}

it.each([1, 2, 3, 4, 5, 6])('holds every public word and no hidden one, with seed %i', async (seed) => {
  const { record, layout, document, hidden, hasClosed } = await randomMinutes(seed);
  const store = await storeOf([record]);
  await store.putIfAbsent(keys.text(record.id, version), Buffer.from(layout.text));
  const view = publicView(record, layout.text);
  const body = layout.text.slice(0, layout.bodyEnd);
  // With closed business, nothing outside the open items is public.
  const openItems = view.record?.items.flatMap(({ title, sections }) => [title, ...sections.map(({ text }) => text)]);
  const open = hasClosed ? wordsOf(openItems?.join(' ') ?? '') : wordsOf(body).filter((word) => !hidden.includes(word));
  expect(open.length).toBeGreaterThan(100);
  // The store has no original, so only these passages are placed by the layout.
  const placed = passageDocuments({
    ...{ shown: minutesRecord.parse(view.record), stored: record, text: layout.text, layout },
    released: publicDocumentOf(record, view, layout.text)?.text ?? null,
  });
  const stored = linesOf(await exported(store, 'ndjson', { passages: true, onlyPublic: true }));
  for (const passages of [placed, stored]) {
    const text = passages.map((passage) => passage.text).join('\n');
    if (hasClosed) expect(invented(text)).toEqual(invented(open.join(' ')));
    else expect(wordsOf(text)).toEqual(open);
    expect(new Set(open).difference(new Set(wordsOf(text)))).toEqual(new Set());
    expect(new Set(wordsOf(JSON.stringify(passages))).intersection(new Set(hidden))).toEqual(new Set());
    expect(new Set(passages.map(({ id }) => id)).size).toBe(passages.length);
    for (const passage of passages) {
      expect(passage.text.length).toBeLessThanOrEqual(1200);
      expect(passage.text).not.toMatch(/(?:\bthe|\band|were)$/i);
    }
  }
  for (const { text, pageStart, pageEnd, box } of placed) {
    const own = new Set(invented(text));
    const printed = document.pages.flatMap(({ number, words }) =>
      words.flatMap((word) => (own.has(word.text) ? { number, box: word.box } : [])),
    );
    expect(printed.filter(({ number }) => number < pageStart || number > pageEnd)).toEqual([]);
    const [, top, , height] = box ?? [0, 0, 0, 0];
    const isOutside = ([, y = 0]: readonly number[]) => y < top || y > top + height;
    expect(printed.filter((word) => word.number === pageStart && isOutside(word.box))).toEqual([]);
  }
  const all = linesOf(await exported(store, 'ndjson', { passages: true }));
  expect(wordsOf(all.map(({ text }) => text).join('\n'))).toEqual(wordsOf(body));
});

describe('cutting', () => {
  const cut = (text: string, sections: number[] = []) =>
    passageSpans(text, sections, 'en').map(({ start, end }) => text.slice(start, end));
  const sentences = (count: number) => Array(count).fill('Mr. Oakes paid 1.50 for the bench on 3 May.').join(' ');

  it('prefers a section to a paragraph, and that to a sentence', () => {
    const [one, other] = [sentences(10), sentences(12)];
    const text = [one, one, other].join('\n');
    expect(cut(text, [one.length])).toEqual([one, `${one}\n${other}`]);
    expect(cut(text)).toEqual([`${one}\n${one}`, other]);
    expect(cut(sentences(28))).toEqual([sentences(21), sentences(7)]);
  });

  it('loses no character of any text, and splits none', async () => {
    const piece = fc.tuple(fc.constantFrom('a', '😀', 'Word ', ' ', '\n', '\t', 'It ends. ', '█'), fc.nat(900));
    const property = fc.property(fc.array(piece), (pieces) => {
      const text = pieces.map(([unit, count]) => unit.repeat(count)).join('');
      const passages = cut(text);
      expect(passages.join('').replaceAll(/\s/g, '')).toBe(text.replaceAll(/\s/g, ''));
      expect(passages.filter((each) => each === '' || each.length > 1200 || !each.isWellFormed())).toEqual([]);
    });
    await fc.assert(property, { seed: 1, numRuns: 60 });
  });
});

describe('an export of passages', () => {
  const plain = { issues: [], attendanceChanges: [] };

  it('gives the meeting, headings and outcomes, and marks a paper', async () => {
    const store = await storeOf([inventedRecord('a'), inventedRecord('b', { documentKind: 'agenda' })]);
    const result = await exported(store, 'ndjson', { passages: true, onlyPublic: true });
    const passage = (id: string) => linesOf(result).find((each) => each.id === id);
    expect(result.summary.passages).toBe(6);
    const { body, date } = inventedRecord('a').meeting;
    expect(passage(`${idOf('a')}_i2_p1`)).toMatchObject({
      body,
      date,
      paper: false,
      outcomes: ['adopted-amended', 'adopted'],
      position: 2,
    });
    expect(passage(`${idOf('a')}_i3_p1`).headings.slice(0, 2)).toEqual(['A new path', 'Its lamps']);
    expect(passage(`${idOf('b')}_i2_p1`)).toMatchObject({ paper: true, kind: 'agenda', outcomes: [] });
  });

  it('replaces the passages of changed and removed documents since a cursor', async () => {
    const store = await storeOf(['a', 'b', 'c'].map((name) => inventedRecord(name)));
    const { cursor: since } = (await exported(store, 'ndjson', { passages: true })).summary;
    await keep(store, inventedRecord('a', { ...plain, items: [item('i1', 'Roads')] }), '0.0.1-later');
    await store.delete(keys.record(idOf('b'), version));
    const changes = await exported(store, 'ndjson', { passages: true, since });
    const [{ id, revision }, ...others] = linesOf(changes);
    expect([id, others]).toEqual([`${idOf('a')}_i1_p1`, []]);
    expect(new Set(linesOf(changes, 'replaced.ndjson'))).toEqual(
      new Set([
        { document: idOf('a'), revision },
        { document: idOf('b'), revision: null },
      ]),
    );
    const filters = (await exported(store, 'typesense', { passages: true, since })).text('delete-filters.txt');
    expect(filters.trim().split('\n').sort()).toEqual(
      [`document:=${idOf('a')} && revision:!=${revision}`, `document:=${idOf('b')}`].sort(),
    );
  });

  it('is refused in a format that has none', async () => {
    await expect(exported(await storeOf([]), 'csv', { passages: true })).rejects.toThrow(/Passages need the format/);
  });
});
