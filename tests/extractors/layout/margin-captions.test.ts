import { describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { documentOf } from '../typeset.ts';

const blocksOf = (lines: readonly string[]) => {
  const { text, bodyEnd } = layOut(documentOf(lines));
  return text.slice(0, bodyEnd).split('\n');
};

/** Two lines of text and a blank one, the words of the heading in the margin beside them. */
const item = (text: readonly [string, string], [first, second = '']: readonly string[]) => [
  `${text[0].padEnd(62)}${first}`,
  `${text[1].padEnd(62)}${second}`,
  ...more,
  '',
];

const more = ['There was much to be said of it, and when all who wished to', 'had spoken the board went on.'];

const texts: readonly (readonly [string, string])[] = [
  [
    'The chair opened the meeting at seven in the evening and',
    'told of the works on the pier and of those on the sea wall.',
  ],
  [
    'Moved by Ames, seconded by Foss, to approve the minutes of',
    'the last meeting of the board, which had been sent to all.',
  ],
  [
    'The clerk read the list of bills that had come in over the',
    'summer, and the treasurer said which of them were paid now.',
  ],
  [
    'Mr. Holm asked why the lamps at the harbour had been out',
    'since the storm in September, and who was to mend them now.',
  ],
];

describe('headings in the margin at the right of the text', () => {
  it('are read before the text beside them, each as one', () => {
    const captions = [['CALL TO ORDER'], ['APPROVAL OF', 'MINUTES'], ['BILLS'], ['PUBLIC', 'QUESTIONS']];
    expect(blocksOf(texts.flatMap((text, i) => item(text, captions[i] ?? [])))).toEqual(
      texts.flatMap((text, i) => [(captions[i] ?? []).join(' '), [...text, ...more].join(' ')]),
    );
  });

  it('are none where they are not set apart', () => {
    const names = [['Ann Holm'], ['Bo Ek'], ['Carl Lund'], ['Dora Dam']];
    expect(blocksOf(texts.flatMap((text, i) => item(text, names[i] ?? [])))[0]).not.toBe('Ann Holm');
  });
});

describe('headings in the margin at the left of the text', () => {
  const beside = (captions: readonly (readonly string[])[]) =>
    texts.flatMap((text, i) => [
      ...[...text, ...more].map((line, row) => `${(captions[i]?.[row] ?? '').padEnd(24)}${line}`),
      '',
    ]);

  it('are read before the text beside them, each as one, though it takes several lines', () => {
    const captions = [
      ['CALL TO ORDER'],
      ['MINUTES', 'of September 20'],
      ['BILLS'],
      ['OLD BUSINESS', 'Lamps at the', 'harbour'],
    ];
    expect(blocksOf(beside(captions))).toEqual(
      texts.flatMap((text, i) => [(captions[i] ?? []).join(' '), [...text, ...more].join(' ')]),
    );
  });

  it('may be numbers with plain titles below them', () => {
    const captions = [
      ['§ 1', 'Opening'],
      ['§ 2', 'Minutes', 'of September'],
      ['§ 3', 'Bills'],
      ['§ 4', 'Lamps at the', 'harbour'],
    ];
    expect(blocksOf(beside(captions))).toEqual(
      texts.flatMap((text, i) => [(captions[i] ?? []).join(' '), [...text, ...more].join(' ')]),
    );
  });

  it('need not stand out where a capital opens each of them', () => {
    const captions = [['Opening'], ['Minutes of', 'September 20'], ['Bills'], ['Lamps at the', 'harbour']];
    expect(blocksOf(beside(captions))).toEqual(
      texts.flatMap((text, i) => [(captions[i] ?? []).join(' '), [...text, ...more].join(' ')]),
    );
  });

  it('are none where the same labels come again', () => {
    const labels = [
      ['PROPOSAL', 'of the board'],
      ['DECISION', 'of the board'],
      ['PROPOSAL', 'of the board'],
      ['DECISION'],
    ];
    expect(blocksOf(beside(labels))).not.toContain('PROPOSAL of the board');
  });

  it('are none where the text beside them is parted into columns', () => {
    const rows = texts.flatMap(([first, second], i) => [
      `${`POINT ${'ABCD'[i]}`.padEnd(24)}${first.slice(0, 28).padEnd(34)}${second.slice(0, 26)}`,
      `${'of the day'.padEnd(24)}${more[0]?.slice(0, 28).padEnd(34)}${second.slice(26, 50)}`,
      '',
    ]);
    expect(blocksOf(rows)).not.toContain('POINT A of the day');
  });

  it('are none where the margin is itself parted into columns', () => {
    const captions = [
      ['Item 1      Told', 'Opening'],
      ['Item 2      Vote', 'Minutes', 'of September'],
      ['Item 3      Vote', 'Bills'],
      ['Item 4      Told', 'Lamps at the', 'harbour'],
    ];
    expect(blocksOf(beside(captions))).not.toContain('Item 1 Told Opening');
  });
});
