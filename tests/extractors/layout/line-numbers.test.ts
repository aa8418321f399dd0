// Numbers that count the lines of a page in its margin.
import { describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { documentOf } from '../typeset.ts';

const bodyOf = ({ text, bodyEnd }: Layout) => text.slice(0, bodyEnd);
const prose = ['Sak 1 The minutes', 'They were approved.', '', 'Sak 2 The budget', 'It was put off.', ''];
const more = ['Sak 5 The harbour', 'The report was noted.'];
const long = [...prose, ...prose, ...prose, 'The meeting was closed.'];

/** Each line behind its number, the text always at the same place. */
function numbered(lines: readonly string[], from = 1, step = 1): string[] {
  return lines.map((line, i) => {
    const number = (from + i) % step === 0 ? String(from + i) : '';
    return line === '' ? number : `${number.padEnd(6)}${line}`;
  });
}

describe('numbers of lines', () => {
  it('are margins, not text, and run on over the pages', () => {
    const layout = layOut(documentOf(numbered(long), numbered(more, long.length + 1)));
    expect(bodyOf(layout)).toBe(bodyOf(layOut(documentOf(long, more))));
    expect(layout.furniture.map(({ kind }) => kind)).toEqual(['margin', 'margin']);
  });

  it('may stand at every fifth line only', () => {
    expect(bodyOf(layOut(documentOf(numbered(long, 1, 5))))).toBe(bodyOf(layOut(documentOf(long))));
  });

  it('are told without an empty line by the text that wraps, however far apart its paragraphs stand', () => {
    const wrapped = [
      'The members heard of',
      'the works in the harbour',
      '',
      '',
      'and were told that',
      'it will be done.',
      '',
    ];
    const lines = [...wrapped, ...wrapped, ...wrapped, ...wrapped, ...wrapped];
    let count = 0;
    const counted = lines.map((line) => (line === '' ? '' : `${String(++count).padEnd(6)}${line}`));
    expect(bodyOf(layOut(documentOf(counted)))).not.toMatch(/\d/u);
  });

  it('are those of items where text begins left of their titles or lies between them', () => {
    const items = [
      '1     The minutes',
      '      They were approved.',
      '',
      '',
      '2     The budget',
      '      It was put off.',
    ];
    expect(bodyOf(layOut(documentOf([...items, '', '', '3     The harbour'])))).toContain('2 The budget');
    const list = long.filter((line) => line !== '');
    expect(bodyOf(layOut(documentOf(numbered(list))))).toContain('3 Sak 2');
  });
});
