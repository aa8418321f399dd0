import { describe, expect, it } from 'vitest';
import { content, onePage } from '#fixtures/hostile/raw-pdf.ts';
import { symbolTable, symbolText } from '#pipeline/readers/pdf/text/symbol-fonts.ts';
import { type Printed, run, wordsPrinted } from '../pdf/printed.ts';
import { extractDrawn, type Pdf, put, read, rotate, useReader, write } from './drawing.ts';

useReader();

const drawn = (lines: string[], more?: (pdf: Pdf) => void) =>
  extractDrawn((pdf) => {
    write(pdf.addPage(), lines);
    more?.(pdf);
  });

describe('superscripts', () => {
  it.each([
    ['Carried 5-1^3^.', 'Carried 5-1.'],
    ['Carried 5-1³.', 'Carried 5-1.'],
    ['Carried 10-1^15^.', 'Carried 10-1.'],
    ['Carried 5-1.^12^ Next', 'Carried 5-1. Next'],
    ['Carried 4-2^a^ today', 'Carried 4-2 today'],
    ['45.000^2)^ kr.', '45.000 kr.'],
    ['Anna Holm^2^, Bo Ek^1, 4^ and Ida Lund ^[3]^', 'Anna Holm, Bo Ek and Ida Lund'],
    ['Anna Holm^b^ and Bo Ek^†^', 'Anna Holm and Bo Ek'],
    ['4 March 2019^1^ at 7 pm^2^', '4 March 2019 at 7 pm'],
    ['40 m^2^ and 9 m³', '40 m2 and 9 m³'],
    ['the 14^th^, le 2^e^, M^me^ Roy', 'the 14th, le 2e, Mme Roy'],
    ['kl. 19^30^', 'kl. 1930'],
  ])('%s reads as %s', async (line, body) => {
    expect((await drawn([line])).body).toBe(body);
  });

  it('are found when painted after the text, and their notes become furniture', async () => {
    const { body, text } = await drawn(['Carried 5-1', 'Closed.'], (pdf) => {
      put(pdf, '7', 60 + pdf.widthOfString('Carried 5-1'), 76, 6);
      put(pdf, '7 An earlier motion failed.', 60, 720, 8);
    });
    expect(body).toBe('Carried 5-1\nClosed.');
    expect(text).toContain('An earlier motion failed.');
  });
});

describe('struck-through text', () => {
  it.each([
    ['Pay $~52,000~25,000 now', 'Pay $25,000 now', 0],
    ['It was ~approved by all members~ refused.', 'It was refused.', 90],
    ['Carried ~4~5-1', 'Carried 5-1', 180],
    ['~Godkendt.~ Udsat.', 'Udsat.', 270],
  ])('%s reads as %s at %i°', async (line, expected, turn) => {
    const { body, record } = await drawn([line], (pdf) => rotate(pdf, turn));
    expect(body).toBe(expected);
    expect(record.issues.map(({ code }) => code)).toContain('TEXT_STRUCK');
  });

  it('may be marked by an annotation', async () => {
    const { body } = await drawn(['Carried Failed'], (pdf) => pdf.strike(60, 71, 34, 11));
    expect(body).toBe('Failed');
  });

  it('leaves a list of names whole', async () => {
    const { record } = await drawn([
      'Minutes of the meeting of the board',
      '',
      'Present: ~Ida Lund~, Vera Mellor, ~Amos Farrow~, Cecil Danforth',
    ]);
    expect(record.attendance.map(({ name }) => name)).toEqual(['Vera Mellor', 'Cecil Danforth']);
  });

  it.each([
    ['an underline', 60, 81, 33],
    ['a table border', 30, 77, 500],
  ])('is not confused with %s', async (_, x, y, width) => {
    expect((await drawn(['Carried'], (pdf) => pdf.rect(x, y, width, 0.5).fill())).body).toBe('Carried');
  });
});

describe('separately drawn accents', () => {
  const high = run({ across: 97.5 });
  it.each<[string, Printed[]]>([
    [
      'i Ås',
      [
        ['i', 0, 3],
        [' ', 3, 6],
        ['˚', 8, 11, high],
        ['A', 6, 13],
        ['s', 13, 18],
      ],
    ],
    [
      'Été',
      [
        ['E', 0, 7],
        ['t', 7, 10],
        ['e', 10, 15],
        ['´', 2, 5, high],
        ['´', 11, 14],
      ],
    ],
    [
      'ça',
      [
        ['¸', 1, 4, run({ across: 102 })],
        ['c', 0, 5],
        ['a', 5, 10],
      ],
    ],
    [
      'sí',
      [
        ['s', 0, 5],
        ['´', 4, 9],
        ['ı', 5, 8],
      ],
    ],
    [
      'öl',
      [
        ['o', 0, 5],
        ['l', 5, 8],
        ['\u0308', 5, 5],
      ],
    ],
    [
      'o´s',
      [
        ['o', 0, 5],
        ['´', 5, 8],
        ['s', 8, 13],
      ],
    ],
  ])('give %s', (expected, glyphs) => {
    expect(
      wordsPrinted(glyphs)
        .map(({ text }) => text)
        .join(' '),
    ).toBe(expected);
  });
});

describe('symbol fonts', () => {
  it.each([
    ['Symbol', '267'],
    ['ZapfDingbats', '165'],
    ['ZapfDingbats', '342'],
    ['Wingdings', '247'],
    ['Wingdings-Regular', '330'],
    ['Wingdings /Encoding /WinAnsiEncoding', '247'],
  ])('%s prints a bullet for octal %s', async (font, code) => {
    const text = content(`BT /F2 10 Tf 60 700 Td (\\${code}) Tj /F1 10 Tf (Vera) Tj ET`);
    const { pages } = await read(
      onePage(text, [`<< /Type /Font /Subtype /Type1 /BaseFont /${font} >>`], {
        resources: '/Font << /F1 4 0 R /F2 6 0 R >>',
      }),
    );
    expect(pages[0]?.words.map((word) => word.text)).toEqual(['•', 'Vera']);
  });

  it.each([
    ['Wingdings', '\uf0fe', '☑'],
    ['Wingdings', '\uf0a8', '☐'],
    ['F3', '\uf0d8', '•'],
    ['Arial', '§', undefined],
  ])('%s %j is %s', (font, code, text) => {
    expect(symbolText(code, symbolTable(font))).toBe(text);
  });
});
