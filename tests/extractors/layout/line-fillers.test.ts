// Strokes that fill the lines of a text up.
import { describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { documentOf } from '../typeset.ts';

const bodyOf = (lines: readonly string[]) => {
  const { text, bodyEnd } = layOut(documentOf(lines));
  return text.slice(0, bodyEnd);
};

describe('strokes that fill lines up', () => {
  it('end and begin paragraphs and are no text', () => {
    const body = bodyOf([
      '----Item 2 - Report of the chair on the works of the year.-----',
      '----The chair told of the pier, which is to be mended before the',
      'summer, and of the lamps.--------------------------------------',
      '----Bo Ek asked about the school.------------------------------',
    ]);
    expect(body.split('\n')).toEqual([
      'Item 2 - Report of the chair on the works of the year.',
      'The chair told of the pier, which is to be mended before the summer, and of the lamps.',
      'Bo Ek asked about the school.',
    ]);
  });

  it('stay where they are a line to sign on', () => {
    expect(bodyOf(['The meeting was closed.', '', '____________________'])).toContain('____________________');
  });
});
