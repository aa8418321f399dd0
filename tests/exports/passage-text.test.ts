// The text and headings of passages where a record or a page is irregular.
import { describe, expect, it } from 'vitest';
import { passageDocuments } from '#exports/passages/passage-document.ts';
import { writeCanonical } from '#extractors/layout/canonical.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { blackOut } from '#extractors/privacy/masks/black-out.ts';
import { lettersOf, occurrencesIn } from '#extractors/privacy/masks/occurrences.ts';
import type { Item } from '#schemas/record.ts';
import { inventedRecord, item, on, section } from '../catalogue/invented.ts';
import { documentOf } from '../extractors/typeset.ts';

function passagesOf(items: Item[], text: string, released: string | null = text, layout: Layout | null = null) {
  const record = inventedRecord({ name: 'a', language: 'en', items });
  return passageDocuments({ shown: record, stored: record, text, layout, released });
}

describe('every word is in one passage', () => {
  const text = 'Parish minutes\nAll were present.\n4 Pond fence\nIt was painted.\nAppendix';
  const at = (words: string) => on(1, text.indexOf(words), text.indexOf(words) + words.length);
  const body = (words: string) => section(words, { heading: null, evidence: at(words) });
  const fence = (...sections: string[]) =>
    item(2, 'Pond fence', { number: '4', evidence: at('4 Pond fence'), sections: sections.map(body) });
  const sorted = (words: string) => words.match(/\w+/g)?.sort();

  it.each([
    ['a section before its title', [fence('All were present.', 'It was painted.')]],
    ['a section around its title', [fence('All were present.\n4 Pond fence\nIt was painted.')]],
    [
      'two items with one heading',
      [
        item(1, 'Pond', { number: '4', evidence: at('4 Pond'), sections: [] }),
        fence('All were present.', 'It was painted.'),
      ],
    ],
    [
      'an item within another',
      [
        item(1, 'All were present.', {
          number: null,
          evidence: at('All were present.'),
          sections: [body('4 Pond fence\nIt was painted.')],
        }),
        fence(),
      ],
    ],
  ])('with %s', (_, items) => {
    const [whole, itemsOnly] = [passagesOf(items, text), passagesOf(items, text, null)];
    expect(sorted(whole.map((each) => each.text).join(' '))).toEqual(sorted(text));
    expect(sorted(itemsOnly.map((each) => each.text).join(' '))).toEqual(sorted(text.slice(15, -8)));
    expect(new Set(whole.flatMap((each) => each.item ?? [])).size).toBe(items.length);
  });
});

it.each([
  ['S. Budget 2025', '5', 'Budget 2025'],
  ['2025 budget', '2', '2025 budget'],
])('keeps the title of "%s" whole with the corrected number %s', (text, number, title) => {
  const items = [item(1, title, { number, evidence: on(1, 0, text.length), sections: [] })];
  expect(passagesOf(items, text, null).map((each) => each.text)).toEqual([`${number} ${title}`]);
});

describe('notes', () => {
  it.each(['footnote', 'margin', 'translation'] as const)('of the kind %s are joined like other text', (kind) => {
    const main = layOut(documentOf(['The well-known pond was discussed.']));
    const notes = [
      'The well-',
      'known foot-',
      'bridge of Dex-',
      'ter Oakes needs sand-',
      'and gravel for re=',
      '=pairs.',
    ];
    const furniture = notes.flatMap((note) => layOut(documentOf([note])).lines.map((line) => ({ kind, line })));
    const layout = { ...main, furniture, ...writeCanonical(main.blocks, furniture) };
    const before = JSON.stringify(layout);
    const noteIn = (released: string) => passagesOf([], layout.text, released, layout).at(-1)?.text;
    const expected = 'The well-known footbridge of Dexter Oakes needs sand- and gravel for repairs.';
    expect(noteIn(layout.text)).toBe(expected);
    const masked = blackOut(layout.text, occurrencesIn(lettersOf(layout.text), 'Dexter Oakes', 'en'));
    expect(noteIn(masked)).toBe(expected.replace('Dexter Oakes', '█'.repeat(12)));
    expect(JSON.stringify(layout)).toBe(before);
  });

  it('have no line numbers', () => {
    const lines = Array.from(
      { length: 41 },
      (_, at) => `${String(at + 1).padEnd(6)}${at % 3 ? 'and the pond was dredged' : 'The fence was painted'}`,
    );
    const layout = layOut(documentOf(lines.slice(0, 40), lines.slice(40)));
    expect(layout.text.slice(layout.bodyEnd)).toMatch(/1 2 3/);
    const passages = passagesOf([], layout.text, layout.text, layout);
    expect(passages.map(({ text }) => text).join(' ')).toMatch(/^The fence\D{500,}$/);
  });
});

it.each(['Pond fence ', '😀', 'a😀'])('keeps the last four headings, and cuts a long one of "%s"', (unit) => {
  const long = unit.repeat(101).trim();
  const items = ['One', 'Two', 'Three', 'Four', long].map((title, at) =>
    item(at + 1, title, { parent: at === 0 ? null : `i${at}`, sections: [] }),
  );
  const passages = passagesOf(items, '').filter((each) => each.item === 'i5');
  const title = passages[0]?.title ?? '';
  expect(passages[0]?.headings).toEqual(['Two', 'Three', 'Four', title]);
  expect([title.length <= 200, title.isWellFormed(), title.at(-1)]).toEqual([true, true, '…']);
  expect(long.slice(0, title.length - 1)).toBe(title.slice(0, -1));
  expect(passages.map(({ text }) => text).join(' ')).toContain(long);
});
