// Headings in bold inside one long paragraph.
import { describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { documentOf } from '../typeset.ts';

/** Blocks of a text in which `*` stands before each word in bold. */
function blocksOf(lines: readonly string[]): string[] {
  const { pages, ...document } = documentOf(lines);
  const inked = pages.map((page) => ({
    ...page,
    words: page.words.map((word) =>
      word.text.startsWith('*') ? { ...word, text: word.text.slice(1), style: 1 } : word,
    ),
  }));
  const { text, bodyEnd } = layOut({ ...document, pages: inked });
  return text.slice(0, bodyEnd).split('\n');
}

describe('headings in bold inside a paragraph', () => {
  it('keep a number in plain type that stands before them', () => {
    const [first] = blocksOf([
      '1. *Letter *12/20: Sends the accounts of the year to all.',
      'They were noted. *Letter *13/20: Asks for a second lamp by',
      'the pier. *Letter *14/20: Asks for a ladder at the old quay',
      'and a rope. *Letter *15/20: Asks for a bridge and for a new',
      'road to it. *Motion *8/20: Asks for a bench. Rejected.',
    ]);
    expect(first).toBe('1. Letter 12/20: Sends the accounts of the year to all. They were noted.');
  });

  it('begin a block each, also where they fill a line or stand behind the name of a part', () => {
    expect(
      blocksOf([
        'The chair opened the meeting and thanked all who came.',
        '*REPORTS. *Letter *12/20: Sends the accounts of the year.',
        'They were noted. *Letter *13/20: Asks for a second lamp by',
        'the pier. The letter goes to the works committee at once.',
        '*Motion *7/20, *of *the *member *Ann *Holm *and *others: Asks',
        'for a bridge over the brook. The motion was approved. The',
        'day was named. *Motion *8/20: Asks for a bench. Rejected.',
      ]),
    ).toEqual([
      'The chair opened the meeting and thanked all who came.',
      'REPORTS.',
      'Letter 12/20: Sends the accounts of the year. They were noted.',
      'Letter 13/20: Asks for a second lamp by the pier. The letter goes to the works committee at once.',
      'Motion 7/20, of the member Ann Holm and others: Asks for a bridge over the brook. The motion was approved. The day was named.',
      'Motion 8/20: Asks for a bench. Rejected.',
    ]);
  });

  it('are none where words in bold only stand out', () => {
    const lines = [
      'The chair opened the meeting. *Ann *Holm was thanked by all',
      'who came, and *the *pier was spoken of. The works begin in',
      'May, said the clerk. *No *cars may stand there in the summer',
      'and none in the spring. The lamps are lit at eight, and they',
      'are to be lit later. *Bo *Ek will see to it, and to the rest',
      'of what was asked of the works committee by the two schools.',
    ];
    expect(blocksOf(lines)).toHaveLength(1);
  });
});

describe('numbered headings inside a paragraph', () => {
  it('begin a block each, also directly after their parent', () => {
    expect(
      blocksOf([
        'The chair opened the meeting and thanked all who had come to',
        'the hall. *1. *News: There was none to report from the harbour',
        'or from the school. *2. *Works: *2.1. *Bridge: The plan for the',
        'bridge was approved.',
      ]).slice(1),
    ).toEqual([
      '1. News: There was none to report from the harbour or from the school.',
      '2. Works:',
      '2.1. Bridge: The plan for the bridge was approved.',
    ]);
  });
});
