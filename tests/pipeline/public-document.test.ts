// What the public gets outside the items, what an approval covers of it, and the contact details that it points out.
import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { startOfFile } from '#extractors/meetings/position.ts';
import { matchesIn, searchable } from '#extractors/privacy/masks/matches.ts';
import { withheldForRemark } from '#extractors/privacy/publication/closed-remarks.ts';
import { seenInOtherFile, seenPages } from '#extractors/privacy/publication/seen-words.ts';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { maskSuggestions } from '#pipeline/jobs/review/corrections/mask-suggestions.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicDocumentOf } from '#pipeline/public/document.ts';
import { previewOf } from '#pipeline/public/preview.ts';
import { publicView } from '#pipeline/public/view.ts';
import { type Change, correction, correctionVersion } from '#schemas/edits/correction.ts';
import { documentOf } from '../extractors/typeset.ts';

const same = { added: [], removed: [] };

const head = ['!Hollis Gap Select Board', '!Minutes of March 12, 2024', 'Present: Alma Quill (Chair), Bruno Marlow'];
const roads = ['!1. Roads', 'Marlow moved to repair the road. Motion carried 2-0.'];
const pond = ['!2. Pond', 'The motion to dredge the pond carried.'];

/** Each string is a paragraph. */
async function read(pages: string[][], ...changes: Change[]) {
  const typeset = documentOf(...pages.map((page) => page.flatMap((paragraph) => [...paragraph.split('\n'), ''])));
  const inputs = changes.map((change, at) => ({
    ...{ number: at + 1, kind: 'correction' as const, at: null },
    data: correction.parse({ formatVersion: correctionVersion, author: 'Zelda', time: '', changes: [change] }),
  }));
  const { record, text } = await extractPages(typeset, undefined, undefined, undefined, inputs);
  const layout = layOut(typeset);
  const document = publicDocumentOf(record, publicView(record, text), text);
  const newText = record.review?.newText?.map(({ start, end }) => text.slice(start, end)).join(' ');
  const shown =
    document && previewOf(document, document.onPages(layout), same).paragraphs.map((paragraph) => paragraph.text);
  return { record, text, layout, document, shown, newText, clearance: record.review?.clearance };
}

it.each([
  'Called to order at 7:00 pm. A closed session came first, at which a bill\nfrom Oakes was read. The Board returned to open session.',
  'The Board met in closed session first. A bill from Oakes was read. The Board returned to open session at 7:00 pm.',
  'The Board met in closed session first.\n\nOakes was called to order at 7:00 pm.\n\nThe Board returned to open session.',
])('keeps a closed session above the items off the pages, and says so: %j', async (opening) => {
  const { record, text, document, shown } = await read([[...head, opening, ...roads, ...pond]]);
  expect(JSON.stringify(document?.record)).toContain('dredge');
  expect(shown).toEqual(expect.arrayContaining([null, head[2], pond[1]]));
  expect(shown?.join()).not.toContain('Oakes');
  expect(withheldForRemark(record, text)).toContain('closed session');
});

it('previews the closing time below a closed item, and withholds one that was not approved', async () => {
  const closed = [...head, ...roads, ...pond, 'This item was taken in closed session.'];
  const draft = await read([[...closed, 'The meeting adjourned at 8:45 pm.']]);
  expect(draft.document?.record.meeting.endTime).toBe('20:45');
  expect(draft.document && previewOf(draft.document, draft.document.onPages(draft.layout), same).values).toContain(
    '20:45',
  );
  const seen = seenInOtherFile(seenPages(draft.record, draft.layout));
  const approval = { op: 'clear', from: startOfFile, to: null, seen } as const;
  const { record, document, clearance } = await read([[...closed, 'The meeting adjourned at 9:05 pm.']], approval);
  expect([clearance, record.meeting.endTime, document?.record.meeting.endTime]).toEqual(['cleared', '21:05', null]);
});

it('judges an approval against a revised file, whose pages break elsewhere', async () => {
  const page = (number: number, paragraphs: string[]) => [
    ...paragraphs,
    ...Array(30 - paragraphs.length).fill(''),
    `Page ${number}`,
  ];
  const draft = await read([page(1, [...head, ...roads, 'Dexter Oakes thanked the Board.', ...pond])]);
  const seen = seenInOtherFile(seenPages(draft.record, draft.layout));
  const revised = (...more: string[]) =>
    read([page(1, [...head, ...roads, ...more]), page(2, pond)], { op: 'clear', from: startOfFile, to: null, seen });
  expect((await revised()).clearance).toBe('cleared');
  expect(await revised('Edith Pryor thanked the Board.')).toMatchObject({
    clearance: 'lapsed',
    newText: 'Edith Pryor',
  });
});

it('covers withheld text outside the items neither against change nor for publication', async () => {
  const pages = (name: string) => [
    [
      ...head.slice(0, 2),
      `Everyone admired the flowers that ${name} of the mill had brought along.`,
      ...head.slice(2),
      ...roads,
      ...pond,
      'This item was taken in closed session.',
    ],
  ];
  const before = await read(pages('Edith Pryor'));
  expect(before.shown?.join()).not.toContain('Edith');
  const [approval, opening] = [{ op: 'clear' }, { op: 'open', fact: 'i2' }].map((edit) =>
    anchorEdits(before, [edit as never], null),
  );
  expect((await read(pages('Dexter Oakes'), ...(approval ?? []))).clearance).toBe('cleared');
  const opened = await read(pages('Edith Pryor'), ...(approval ?? []), ...(opening ?? []));
  expect([opened.clearance, opened.newText]).toEqual(['lapsed', expect.stringContaining('Edith Pryor of the mill')]);
});

it.each([
  ['Mrs Hester Quince of 14 Orchard Row said that she is away every weekend.', ['14 Orchard Row']],
  ['Dee Ure, 17 Elm Street, can be reached at 555-0144.', ['17 Elm Street', '555-0144']],
  ['The drain at 14 Orchard Row is blocked, and 500-1000 leaflets were printed for case 214-2024.', []],
  ['Replies go to dee.ure@hollis-\nGap.example.org soon.', [expect.stringMatching(/^dee\.ure@.*\.org$/su)]],
  ['Replies go to dee.ure@hollis.\nexample.org soon.', [expect.stringMatching(/^dee\.ure@.*\.org$/su)]],
])('suggests masks in %j', async (sentence, expected) => {
  const source = await read([[...head, ...roads, sentence, ...pond]]);
  expect(maskSuggestions(source).map(({ text }) => text)).toEqual(expected);
});

it.each([
  ['en', '14 Orchard Road', '14 Orchard Rd', true],
  ['en', '14 Elm St.', '14 Elm Street', true],
  ['de', 'Hauptstraße 5', 'Hauptstr. 5', true],
  ['fr', '3 avenue des Lilas', '3 av. des Lilas', true],
  ['en', '14 Orchard Road', '14 Orchard Row', false],
  ['en', '14 Orchard Road', '15 Orchard Rd', false],
])('in %s, a mask on %s hides %s: %s', (language, quote, printed, hides) => {
  const text = `Dee Ure, ${printed}, spoke.`;
  const hidden = matchesIn(searchable(text), quote, language).filter(({ isHidden }) => isHidden);
  expect([...new Set(hidden.map(({ start, end }) => text.slice(start, end)))]).toEqual(hides ? [printed] : []);
});
