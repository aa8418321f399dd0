// Headers and footers that are tall, or that no other page repeats.
import { describe, expect, it } from 'vitest';
import type { PageModel } from '#schemas/pages.ts';
import { type Lines, layoutOf, pageOf, prose } from './placed.ts';

const furnitureOf = (...pages: (Lines | PageModel)[]): string[] =>
  layoutOf(...pages).furniture.map(({ line }) => line.text);
const second = (...lines: Lines): string[] => furnitureOf(prose, [...prose, ...lines]);

describe('a footer on one page only', () => {
  it.each(['2 | Page', '2 | P a g e', 'Page 2', 'Sivu 2', 'Sida 2 (2)', '2 (2)', '- 2 -', 'Harbour Board – Seite 2'])(
    'is known by its page number: %s',
    (text) => {
      expect(second({ text, y: 780 })).toEqual([text]);
    },
  );

  it('includes the lines below the page number', () => {
    expect(second({ text: '2 | Page', y: 770 }, 'Harbour Board, 4 May')).toEqual(['2 | Page', 'Harbour Board, 4 May']);
  });

  it.each(['Item 2', 'Page 7', 'The figures are on page 2'])('is not %s', (text) => {
    expect(second({ text, y: 780 })).toEqual([]);
  });

  it.each(['www.harbour.example', 'Quay 1, post@harbour.example', 'Tel. +47 22 00 00 00'])(
    'is small print with %s',
    (text) => {
      expect(furnitureOf([...prose, { text, y: 790, size: 8 }])).toEqual([text]);
    },
  );

  it('is not an address in the text, or a decision in small print', () => {
    expect(furnitureOf([...prose, { text: 'See www.harbour.example', y: 790 }])).toEqual([]);
    expect(furnitureOf([...prose, { text: 'The motion was carried.', y: 790, size: 8 }])).toEqual([]);
  });
});

describe('a header', () => {
  it('on the second of two pages is known by its page number', () => {
    expect(second({ text: 'Minutes continued', y: 50 }, { text: 'Page 2', x: 300, y: 50 })).toEqual([
      'Minutes continued',
      'Page 2',
    ]);
  });

  it('may reach far down the page', () => {
    const header = (n: number): Lines => [
      { text: 'Harbour Board', y: 115 },
      'Open minutes',
      'Date: 4 May',
      `Sheet ${n}`,
    ];
    expect(furnitureOf(...[1, 2, 3].map((n) => [...header(n), { text: `Item ${n}`, y: 200 }]))).toEqual(
      [1, 2, 3].flatMap((n) => ['Harbour Board', 'Open minutes', 'Date: 4 May', `Sheet ${n}`]),
    );
  });
});

describe('a line that restates the title', () => {
  const title = (y: number): Lines => [{ text: 'HARBOUR BOARD', y }, 'Minutes of the meeting on 4 May 2021', ...prose];
  const onSecondPage = (y: number, ...lines: Lines): string[] =>
    furnitureOf(title(y), [...lines, { text: 'All in favour.', y: 90 }, ...prose]);
  const text = 'Harbour Board, 4 May 2021';

  it.each([8, 10])('is the header of the second of two pages, in size %i', (size) => {
    expect(onSecondPage(90, { text, y: 45, size })).toEqual([text]);
  });

  it('may have several rows, and a word of its own', () => {
    expect(onSecondPage(90, { text, y: 45 }, 'Minutes continued')).toEqual([text, 'Minutes continued']);
  });

  it('is a footer in small print', () => {
    expect(furnitureOf([...title(90), { text, y: 810, size: 8 }])).toEqual([text]);
  });

  it.each([
    ['a larger heading', 90, { text, y: 45, size: 14 }],
    ['a sentence', 90, { text: 'The Harbour Board meeting on 4 May.', y: 45 }],
    ['other words', 90, { text: 'Repairs of the harbour pier', y: 45, size: 8 }],
    ['the heading of an appendix', 90, { text: `Annex: ${text}`, y: 45, size: 8 }],
    ['text below the margin', 90, { text, y: 65, size: 8 }],
    ['text of a document with narrow margins', 45, { text: 'Board meeting, 4 May 2021', y: 45 }],
  ])('is not %s', (_, y, line) => {
    expect(onSecondPage(y, line)).toEqual([]);
  });

  it('is not a signature at the foot', () => {
    expect(furnitureOf([...title(90), { text, y: 810 }])).toEqual([]);
  });
});

it('a footer is also found on a landscape page', () => {
  const landscape = { ...pageOf([...prose, { text: 'Harbour Board', y: 535 }], 2), width: 842, height: 595 };
  expect(furnitureOf([...prose, { text: 'Harbour Board', y: 782 }], landscape)).toEqual([
    'Harbour Board',
    'Harbour Board',
  ]);
});
