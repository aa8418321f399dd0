// The marks of transcribers are not text.
import { describe, expect, it } from 'vitest';
import { textLayerOf } from '#pipeline/public/text-layer.ts';
import { bodyOf, layoutOf, prose } from './placed.ts';

const read = (...lines: string[]) => bodyOf([...prose, ...lines]).slice(1);

describe('supplied and raised letters', () => {
  it.each([
    ['on 9 Mar[ch] 18[9]6 for £1[4].', 'on 9 March 1896 for £14.'],
    ['[T]he claim of Gar[b]utt[?] was ref[use]d.', 'The claim of Garbutt was refused.'],
    ['Mʳ Ek came on the 9ᵗʰ, W^m Ek on the 2^nd^.', 'Mr Ek came on the 9th, Wm Ek on the 2nd.'],
    ['Im Maͤrz u\u0364bernom\u0304en, OͤDE', 'Im März übernommen, ÖDE'],
    ['It was <ins>not</ins> _duly granted_ today.', 'It was not duly granted today.'],
  ])('reads %s', (written, meant) => {
    expect(read(written)).toEqual([meant]);
  });

  it.each([
    'Write to clerk[at]town.example or see plan[new].pdf now.',
    'Mr Gar[illegible] and Mrs [Ellen] Ek paid 20 m² in 1896[3].',
    'Rule 48[f], report[2] of file_name and [7] others ~~~ stands.',
  ])('leaves %s', (text) => {
    expect(read(text)).toEqual([text]);
  });

  it('does not take a reference to a footnote for a digit', () => {
    expect(read('It cost £50[1] in all.', '', '[1] Without tax.')[0]).toBe('It cost £50[1] in all.');
  });

  it('shows the words on the page as transcribed', () => {
    const words = textLayerOf(layoutOf(['Held in Mar[ch].']), null).wordsOn(1)?.lines[0];
    expect(words?.at(-1)).toMatchObject({ text: 'Mar[ch].', start: 8, end: 14 });
  });
});

describe('struck words', () => {
  it.each([
    '⟦not now⟧',
    '〚not now〛',
    '<del rend="overstrike">not now</del>',
    '<S>not now</S>',
    '<strike> not now </strike>',
    '~~not now~~',
    '[struck: not now]',
    '[gestrichen: not now]',
    '[[strikethrough]]not now[[/strikethrough]]',
    'n̶o̶t̶ n̶o̶w̶',
  ])('are furniture in %s', (struck) => {
    const { text, bodyEnd, furniture } = layoutOf([`It was ${struck} granted.`]);
    expect(text.slice(0, bodyEnd)).toBe('It was granted.');
    expect(furniture).toMatchObject([{ kind: 'struck', line: { text: expect.stringContaining('not now') } }]);
  });

  it('may be part of a word', () => {
    expect(read('A sum of £<s>19</s>14 was ⟦dis⟧allowed.')).toEqual(['A sum of £14 was allowed.']);
  });

  it('may run over pages, but need their closing mark', () => {
    expect(bodyOf(['It was ⟦refused and'], ['returned⟧ granted.']).join(' ')).toBe('It was granted.');
    expect(read('It was <del>refused.')).toEqual(['It was <del>refused.']);
  });
});

describe('a page mark', () => {
  it.each(['[119]', '[page 2]', '[fol. 12v]', '{7}', '<pb n="3"/>', '----- Element 2 (scan 2.png) -----'])(
    '%s does not end a sentence',
    (mark) => {
      expect(read('The request was', '', mark, '', 'refused.')).toEqual(['The request was refused.']);
      expect(read('The request was', mark, 'refused.')).toEqual(['The request was refused.']);
      expect(read('It was refused.', mark, 'New lamps')).toEqual(['It was refused.', 'New lamps']);
    },
  );

  it('with a label may stand within a line', () => {
    expect(read('Das Gesuch wird [Seite 4] abgelehnt.')).toEqual(['Das Gesuch wird abgelehnt.']);
  });
});

describe('a broken word', () => {
  it.each([
    ['ab¬', 'gelehnt'],
    ['ab ¬', 'gelehnt'],
    ['ab„', 'gelehnt'],
    ['ab„', '„gelehnt'],
    ['ab_', 'gelehnt'],
    ['ab_', '_gelehnt'],
    ['a[b] ⸗', 'gelehnt'],
  ])('is joined from %s and %s, however short its line', (head, tail) => {
    expect(read(`Es wird ${head}`, `${tail}.`)).toEqual(['Es wird abgelehnt.']);
  });

  it('is not a ditto mark or a line to write on', () => {
    expect(read('Lampen „', 'für Öl').join(' ')).toBe('Lampen „ für Öl');
    expect(read('Name_', 'Datum').join(' ')).toBe('Name_ Datum');
  });
});
